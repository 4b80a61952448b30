import {
  formatData,
  phrasebook,
  type Effect,
  type Name,
  type NodeId,
  type Phrasebook,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { capitalise, formatList } from "../../text/index.ts";
import type { EffectEvent, FaultEvent, InputEvent, Trace, TraceEvent } from "./trace.ts";

/**
 * The level of detail of a narration. `brief` is for views that already show the disks: it omits the messages that a node sends
 * to itself, and disk writes unless they follow a send.
 */
export type Detail = "full" | "brief";

/** An event and everything that its node did in response, as a sentence. */
export interface Sentence {
  readonly at: Time;
  readonly text: string;
  /** Which events of the trace it covers, from `from` up to but not including `to`. */
  readonly from: number;
  readonly to: number;
}

/**
 * Narrates a run, with one sentence for each step of a node and for each fault. It omits the setting of timers and
 * initial starts without effects. If the run made no progress, a final sentence explains why.
 *
 * @param phrases how to describe the protocol's messages; by default they are printed as data.
 * @example
 * for (const { text } of describeTrace(run.trace)) console.log(text);
 */
export function describeTrace<V extends ProtocolTypes>(
  trace: Trace<V>,
  phrases?: Partial<Phrasebook<V>>,
  detail: Detail = "full",
): readonly Sentence[] {
  const { events, names } = trace;
  const narrator = new Narrator((node) => names[node] ?? `node ${node}`, phrasebook(phrases), detail);
  const sentences: Sentence[] = [];
  for (let from = 0, to; from < events.length; from = to) {
    to = endOfStep(events, from);
    const first = events[from]!;
    const text = narrator.sentence(first, events.slice(from + 1, to));
    // A name such as "the Mayor" is capitalised at the start of a sentence, but one such as "n1" is left alone.
    if (text !== null) sentences.push({ at: first.at, text: text.replace(/^the /, "The "), from, to });
    for (let next = from + 1; next < to; next++) {
      const event = events[next]!;
      if (event.kind === "drop")
        sentences.push({ at: event.at, text: narrator.fault(event), from: next, to: next + 1 });
    }
  }
  if (trace.explanation !== undefined) {
    const [from, at] = [events.length, events.at(-1)?.at ?? 0];
    sentences.push({ at, text: trace.explanation.text, from, to: from });
  }
  return sentences;
}

/** Describes each effect of a step as a verb phrase, such as "promises ballot 1:0 → Bandra". */
export function deedsOf<V extends ProtocolTypes>(
  node: NodeId,
  effects: readonly Effect<V>[],
  name: Name,
  phrases?: Partial<Phrasebook<V>>,
): readonly string[] {
  return new Narrator(name, phrasebook(phrases), "brief").actions(
    effects.flatMap((effect): readonly EffectEvent<V>[] => {
      if (effect.kind === "set-timer" || effect.kind === "cancel-timer") return [];
      return [{ at: 0, node, ...(effect.kind === "send" && { id: 0 }), ...effect } as EffectEvent<V>];
    }),
  );
}

/**
 * The end index of the step that starts at `from`. A step includes its effects and the immediate loss of messages that
 * it sends.
 */
export function endOfStep<V extends ProtocolTypes>(events: readonly TraceEvent<V>[], from: number): number {
  const first = events[from]!;
  const node = "node" in first ? first.node : null;
  const sent = new Set<number>();
  let end = from + 1;
  for (; end < events.length; end++) {
    const event = events[end]!;
    const belongs = event.kind === "drop" ? sent.has(event.id) : isEffect(event) && event.node === node;
    if (!belongs || event.at !== first.at) break;
    if (event.kind === "send") sent.add(event.id);
  }
  return end;
}

class Narrator<V extends ProtocolTypes> {
  readonly #name: Name;
  readonly #phrases: Phrasebook<V>;
  readonly #crashed = new Set<NodeId>();
  /** The nodes that are known to have had something on disk. */
  readonly #hadData = new Set<NodeId>();
  readonly #detail: Detail;

  constructor(name: Name, phrases: Phrasebook<V>, detail: Detail = "full") {
    this.#detail = detail;
    this.#name = name;
    this.#phrases = phrases;
  }

  sentence(event: TraceEvent<V>, effects: readonly TraceEvent<V>[]): string | null {
    const text = this.#describe(event, effects);
    for (const one of [event, ...effects]) {
      if (one.kind === "persist" || (one.kind === "start" && one.persisted !== null))
        this.#hadData.add(one.node);
    }
    return text;
  }

  #describe(event: TraceEvent<V>, effects: readonly TraceEvent<V>[]): string | null {
    const choices = "chose" in event ? [`chooses ${event.chose?.join(" then ")}`] : [];
    const actions = [...choices, ...this.actions(effects.filter((effect) => isEffect(effect)))];
    const did = actions.length === 0 ? "" : `; it ${formatList(actions)}`;
    switch (event.kind) {
      case "deliver": {
        const { node, from, message } = event;
        const sender = from === node ? "itself" : this.#name(from);
        // A custom phrasebook may return nothing for a kind of message that it does not know.
        const letter = this.#phrases.letter(message, this.#name) ?? formatData(message);
        return `${this.#name(node)} receives ${withSender(letter, sender, this.#name(from))}${did}.`;
      }
      case "request": {
        const name = this.#name(event.node);
        const about = actions.length === 0 ? "" : `; ${name} ${formatList(actions)}`;
        const { kind } = Object(event.request) as { readonly kind?: unknown };
        const occasion = this.#phrases.occasion?.(kind, name);
        return `${occasion ?? `A client asks ${name} ${this.#phrases.wish(event.request, this.#name)}`}${about}.`;
      }
      case "timer":
        return `${possessive(this.#name(event.node))} ${timerName(event.timer)} fires${did}.`;
      case "start":
        return this.#start(event, actions);
      default:
        return isEffect(event) ? null : this.fault(event);
    }
  }

  #start({ node, persisted }: InputEvent<V> & { kind: "start" }, actions: readonly string[]): string | null {
    const name = this.#name(node);
    if (this.#crashed.has(node)) {
      const empty = this.#hadData.has(node) ? "finds its disk empty" : "has no saved state to recover";
      const disk = persisted === null ? empty : "reads its disk";
      return `${name} restarts: it ${formatList([disk, ...actions])}.`;
    }
    return actions.length === 0 ? null : `${name} starts and ${formatList(actions)}.`;
  }

  fault(event: FaultEvent<V>): string {
    const list = (members: readonly NodeId[]): string => formatList(members.map(this.#name));
    switch (event.kind) {
      case "crash":
        this.#crashed.add(event.node);
        return `${this.#name(event.node)} crashes.`;
      case "drop": {
        const message = this.#phrases.letter(event.message, this.#name);
        const route = `from ${this.#name(event.node)} to ${this.#name(event.to)}`;
        const subject = endsInClause(message)
          ? `A message ${route}, ${message},`
          : `${capitalise(message)} ${route}`;
        return `${subject} is lost${dropCauses[event.why]}.`;
      }
      case "pause":
        return `${this.#name(event.node)} pauses.`;
      case "resume":
        return `${this.#name(event.node)} resumes.`;
      case "partition":
        return `The network is partitioned (${event.label}): ${event.groups.map(list).join(" | ")}.`;
      case "cut":
        return `Messages from ${list(event.from)} no longer reach ${list(event.to)} (${event.label}).`;
      case "heal":
        return `The network heals (${event.label}).`;
    }
  }

  /** Describes the effects of a step in order, merging a broadcast or consecutive writes into one phrase. */
  actions(effects: readonly EffectEvent<V>[]): readonly string[] {
    const actions: { readonly act: string; readonly to: string[] }[] = [];
    for (const effect of this.#detail === "brief" ? withoutDetails(effects) : effects) {
      switch (effect.kind) {
        case "send": {
          const act = this.#phrases.act(effect.message, this.#name);
          const receiver = effect.to === effect.node ? "itself" : this.#name(effect.to);
          const last = actions.at(-1);
          if (last?.act === act) last.to.push(receiver);
          else actions.push({ act, to: [receiver] });
          break;
        }
        case "persist":
          if (actions.at(-1)?.act !== "writes to disk") actions.push({ act: "writes to disk", to: [] });
          break;
        case "decide":
          actions.push({ act: this.#phrases.decision(effect.decision, this.#name), to: [] });
          break;
        case "set-timer":
        case "cancel-timer":
          break;
      }
    }
    return actions.map(({ act, to }) => (to.length === 0 ? act : `${act} → ${receivers(to)}`));
  }
}

/** Names the sender of a message once, and where it cannot be misread as part of the message. */
function withSender(message: string, sender: string, name: string): string {
  const author = `${name}’s `;
  if (message.startsWith(author))
    return sender === name ? message : `its own ${message.slice(author.length)}`;
  return endsInClause(message) ? `from ${sender} ${message}` : `${message} from ${sender}`;
}

/** Whether "from Bandra" would attach to the wrong words, as after "the announcement that “drains” is chosen". */
const endsInClause = (message: string): boolean => /^the [^(“]*(?: that | from |[,:] ).*[^,]$/.test(message);

function withoutDetails<V extends ProtocolTypes>(
  effects: readonly EffectEvent<V>[],
): readonly EffectEvent<V>[] {
  const firstSend = effects.findIndex(({ kind }) => kind === "send");
  return effects.filter((effect, index) => {
    if (effect.kind === "persist") return firstSend !== -1 && index > firstSend;
    return effect.kind !== "send" || effect.to !== effect.node;
  });
}

/** Lists the receivers, abbreviating long lists and counting repeats. */
function receivers(names: readonly string[]): string {
  if (names.length > 9) return `${names.slice(0, 3).join(", ")} and ${names.length - 3} more`;
  const labels = [...new Set(names)].map((name) => {
    const times = names.filter((other) => other === name).length;
    return times === 1 ? name : `${name} (${times === 2 ? "twice" : `${times} times`})`;
  });
  return labels.join(", ");
}

export function isEffect<V extends ProtocolTypes>(event: TraceEvent<V>): event is EffectEvent<V> {
  return ["persist", "send", "set-timer", "cancel-timer", "decide"].includes(event.kind);
}

const dropCauses: Record<Extract<FaultEvent, { kind: "drop" }>["why"], string> = {
  loss: "",
  partition: ": the network is partitioned",
  crashed: ": the receiver is down",
};

/** Avoids "timeout timer". */
const timerName = (timer: string): string => (/\btime(out|r)$/.test(timer) ? timer : `${timer} timer`);

const possessive = (name: string): string => (name.endsWith("s") ? `${name}’` : `${name}’s`);
