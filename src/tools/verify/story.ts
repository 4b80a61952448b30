import { namesOf, type Model, type Outcome, muted } from "../../engine/check/index.ts";
import {
  formatData,
  isStartCrash,
  type Phrasebook,
  type ScriptAction,
  type ProtocolTypes,
  type Name,
  type NodeId,
} from "../../protocols/core/index.ts";
import {
  describeTrace,
  type TraceEvent,
  originOf,
  type Sentence,
  type StepTaken,
  type Trace,
} from "../../engine/sim/index.ts";
import { cardOf, type NodeSnapshot, describeChange, formatCard } from "../../figures/index.ts";
import { storyLines, type Lap } from "./drawn-run.ts";

/** The phrasebook of a model, falling back to that of its protocol. */
export const phrasesOf = <V extends ProtocolTypes>({
  phrases,
  protocol,
}: Model<V>): Partial<Phrasebook<V>> | undefined =>
  phrases ?? (protocol.phrases as Partial<Phrasebook<V>> | undefined);

/** One action and the reaction of its node, as a sentence. */
export function sentenceFor<V extends ProtocolTypes>(
  model: Model<V>,
  action: ScriptAction<V>,
  { seen, choice }: Outcome<V>,
  phrases: Partial<Phrasebook<V>> | undefined = phrasesOf(model),
): string {
  const chose = choice && { chose: choice.chosen.map(formatData) };
  const step = seen.map((one, index) => ({ ...asTraceEvent<V>(one), ...(index === 0 && chose) }));
  const events = [...leadingEvents(action), ...step, ...trailingEvents(action)];
  const trace = { protocol: model.protocol.name, seed: null, names: namesOf(model), events };
  const narrated = describeTrace(trace, phrases).map(({ text }) => text);
  const extra = action.kind === "duplicate" ? "A duplicate stays in flight: " : "";
  // The trace of a restart begins with a crash, so that it is narrated as a restart. Skip the sentence for that crash.
  return extra + narrated.slice(action.kind === "restart" ? 1 : 0).join(" ");
}

const now = { at: 0 } as const;

function leadingEvents<V extends ProtocolTypes>(action: ScriptAction<V>): readonly TraceEvent<V>[] {
  switch (action.kind) {
    case "crash":
    case "restart":
      if (isStartCrash(action)) return [];
      return [{ ...now, kind: "crash", node: action.node }];
    case "drop": {
      const { from: node, to, message } = action;
      return [{ ...now, kind: "drop", node, id: 0, to, message, why: "loss" }];
    }
    case "deliver":
    case "duplicate":
    case "timer":
    case "request":
      return [];
  }
}

function trailingEvents<V extends ProtocolTypes>(action: ScriptAction<V>): readonly TraceEvent<V>[] {
  if (isStartCrash(action)) return [{ ...now, kind: "crash", node: action.node }];
  if (!("crashAfter" in action) || action.crashAfter === undefined) return [];
  const node = action.kind === "deliver" || action.kind === "duplicate" ? action.to : action.node;
  return [{ ...now, kind: "crash", node }];
}

function asTraceEvent<V extends ProtocolTypes>({ node, event }: Outcome<V>["seen"][number]): TraceEvent<V> {
  switch (event.kind) {
    case "message":
      return { ...now, kind: "deliver", node, id: 0, from: event.from, message: event.message };
    case "send":
      return { ...now, kind: "send", node, id: 0, to: event.to, message: event.message };
    case "set-timer":
      return { ...now, kind: "set-timer", node, timer: event.timer, after: event.after.min };
    case "start":
    case "timer":
    case "request":
    case "persist":
    case "cancel-timer":
    case "decide":
      return { ...now, node, ...event };
  }
}

/** The nodes' states during a run, in words. Empty if the run cannot be repeated, as when it was read from a file. */
interface States {
  /** For each sentence of the narration, the fields that its step changed, or null. */
  readonly changes: readonly (string | null)[];
  /** The lines with the final states. */
  readonly ending: readonly string[];
}

/** Numbers a narration for a terminal, with each step's changes under that step, and the final states at the end. */
export function runLines(
  story: readonly string[],
  { changes, ending }: States,
  cycle?: Lap,
): readonly string[] {
  const indent = " ".repeat(`${story.length}. `.length);
  const margin = (index: number): string =>
    cycle === undefined ? "" : index >= cycle.sentence && index < story.length - 1 ? "│  " : "   ";
  const steps = storyLines(story, cycle).flatMap((line, index) =>
    changes[index] ? [line, `${margin(index)}${indent}↳ ${changes[index]}`] : [line],
  );
  return [...steps, ...ending];
}

export function statesIn<V extends ProtocolTypes>(
  trace: Trace<V>,
  story: readonly Sentence[],
  phrases: Partial<Phrasebook<V>> = {},
): States {
  const steps = new Map<number, StepTaken<V>>();
  muted(() => originOf(trace)?.repeat({ onStep: (step) => steps.set(step.event, step) }));
  if (steps.size === 0) return { changes: [], ending: [] };
  const name: Name = (node) => trace.names[node] ?? `node ${node}`;
  const taken = [...steps.values()];
  const starts = trace.names.map((_, node) => taken.find((step) => step.node === node));
  const seen = starts.map((start): NodeSnapshot<V> => ({
    isUp: true,
    state: start?.before ?? null,
    disk: null,
  }));
  const cardAt = (node: NodeId) => cardOf(seen[node]!, phrases, name, node);
  /** The index of the next event that `follow` will apply. */
  let next = 0;
  const follow = (until: number): void => {
    for (; next < until; next++) {
      const event = trace.events[next]!;
      if (!("node" in event)) continue;
      const { node } = event;
      const step = steps.get(next);
      if (step !== undefined) seen[node] = { ...seen[node]!, isUp: true, state: step.transition.state };
      if (event.kind === "persist") seen[node] = { ...seen[node]!, disk: event.value };
      if (event.kind === "start") seen[node] = { ...seen[node]!, disk: event.persisted };
      if (event.kind === "crash") seen[node] = { ...seen[node]!, isUp: false, state: null };
    }
  };
  const changes = story.map(({ from, to }) => {
    follow(from);
    const event = trace.events[from];
    if (event === undefined || !("node" in event)) return null;
    const before = cardAt(event.node);
    follow(to);
    return describeChange(name(event.node), before, cardAt(event.node));
  });
  // The nodes start before the first sentence, so a run without any has not been followed yet.
  if (story.length === 0) follow(trace.events.length);
  // A property that fails on one node's start ends the run before the others have started.
  const endOf = (node: NodeId): string =>
    starts[node] === undefined ? "has not started" : formatCard(cardAt(node)) || "unchanged";
  const finalStates = trace.names.map((_, node) => `   ${name(node)}: ${endOf(node)}`);
  return { changes, ending: ["", "At the end:", ...finalStates] };
}
