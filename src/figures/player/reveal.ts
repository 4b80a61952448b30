/** Finds the moment that explains the outcome of the learner's answer, and says who knew what. */
import { endOfStep, isEffect, type Run, type StepTaken, type Trace } from "../../engine/sim/index.ts";
import {
  phrasebook,
  sameData,
  type NodeId,
  type Phrasebook,
  type Property,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { capitalise, formatList } from "../../text/index.ts";
import type { Reveal } from "../playback/data.ts";
import { carriedValue, kindOf } from "../words.ts";
import type { KeyMoment } from "../scene/index.ts";
import {
  choicesIn,
  eventsOf,
  happenedBefore,
  heardFrom,
  inputOf,
  type Choice,
  type Indexed,
} from "./knowledge.ts";
import type { Step } from "./steps.ts";
import { baseForm, conjugate, participle } from "./verbs.ts";

/** A run that follows from the learner's last answer. */
export interface AnsweredRun<V extends ProtocolTypes> {
  readonly run: Run<V>;
  /** The learner's step, as it was taken in this run. */
  readonly answer: StepTaken<V>;
  readonly isRule: boolean;
  readonly properties: readonly Property<V>[];
  readonly phrases: Partial<Phrasebook<V>>;
}

/**
 * The moment that mattered, or undefined if the run has nothing to add to its ending.
 *
 * Invariant: a sentence states only events of the trace, their order, and which messages had arrived. It claims that a node
 * “had not heard of” an event only if no chain of messages leads from that event to the node.
 *
 * @param steps - The steps that the player shows, from the start of the run.
 * @param lanes - The nodes that it draws.
 * @param keyMoment - The author's own explanation, which is used only if the trace yields none.
 */
export function revealOf<V extends ProtocolTypes>(
  run: AnsweredRun<V>,
  steps: readonly Step[],
  lanes: readonly NodeId[],
  keyMoment?: KeyMoment,
): Reveal | undefined {
  const moment = new Explainer(run).explain();
  if (moment === undefined) return keyMoment && authoredReveal(keyMoment, steps);
  const { event, node, label, text } = moment;
  const lane = lanes.indexOf(node);
  // An event without a step of its own, such as a vote for the node's own proposal, belongs to the node's previous step.
  const step = steps.findLastIndex(
    (shown) => shown.event <= event && (lane === -1 || shown.move.lane === lane),
  );
  return step === -1
    ? keyMoment && authoredReveal(keyMoment, steps)
    : { step, lane: lane === -1 ? null : lane, label, text: capitalise(text) };
}

/** Locates the moment that the author of a game has named. */
function authoredReveal({ step: words, label, text }: KeyMoment, steps: readonly Step[]): Reveal | undefined {
  const step = steps.findIndex(({ move }) => move.text.includes(words));
  return step === -1 ? undefined : { step, lane: steps[step]!.move.lane, label, text };
}

interface Moment {
  readonly event: number;
  readonly node: NodeId;
  readonly label: string;
  readonly text: string;
}

/** Something that nodes did. Its text is a clause: `Bandra had already decided “drains”`. */
interface Fact extends Moment {
  /** The events that a node must have heard of in order to know the fact. */
  readonly evidence: readonly { readonly node: NodeId; readonly index: number }[];
}

type Deed<V extends ProtocolTypes> = Indexed<V, "send"> | Indexed<V, "decide">;

class Explainer<V extends ProtocolTypes> {
  readonly #run: AnsweredRun<V>;
  readonly #trace: Trace<V>;
  readonly #phrases: Phrasebook<V>;
  readonly #you: NodeId;
  readonly #sends: readonly Indexed<V, "send">[];
  readonly #decisions: readonly Indexed<V, "decide">[];
  readonly #choices: readonly Choice[];

  constructor(answered: AnsweredRun<V>) {
    const { run, phrases, answer, properties } = answered;
    this.#run = answered;
    this.#trace = run.trace;
    this.#phrases = phrasebook(phrases);
    this.#you = answer.node;
    this.#sends = eventsOf(run.trace, "send");
    this.#decisions = eventsOf(run.trace, "decide");
    this.#choices = choicesIn(run.trace, properties);
  }

  /** Tries the explanations from the most specific to the most general. */
  explain(): Moment | undefined {
    const { run, answer, isRule } = this.#run;
    const isBroken = run.violation !== null;
    const isWaiting = !isRule && this.#deedsIn(answer.event).length === 0;
    return (
      this.#interruptedStep() ??
      (isBroken ? this.#conflict() : isWaiting ? this.#crash() : undefined) ??
      this.#hiddenFromYou(this.#outcomeBefore(answer.event, this.#you)) ??
      this.#hiddenFromYou(this.#rivalProposal()) ??
      this.#lostMessage() ??
      (isBroken ? undefined : this.#crash())
    );
  }

  /** The learner's node crashed in the middle of its answer. */
  #interruptedStep(): Moment | undefined {
    const { event, transition } = this.#run.answer;
    const end = endOfStep(this.#trace.events, event);
    const crash = this.#trace.events[end];
    if (crash?.kind !== "crash" || crash.node !== this.#you) return undefined;
    const done = this.#trace.events
      .slice(event + 1, end)
      .filter(isEffect)
      .map(({ kind }) => kind);
    const left = transition.effects.slice(done.length).map(({ kind }) => kind);
    const text = done.includes("send")
      ? left.includes("persist") &&
        "you crashed between sending and writing, so your message said something that your disk did not record."
      : left.includes("send") &&
        "you crashed before your message went out, so nobody heard anything that your disk did not record.";
    return text ? { event: end, node: this.#you, label: "you crash", text } : undefined;
  }

  /** The node that caused the violation acted without knowing of an earlier outcome. */
  #conflict(): Moment | undefined {
    const deed = this.#fatalDeed();
    const fact = deed && this.#outcomeBefore(inputOf(this.#trace, deed.index), deed.node);
    if (deed === undefined || fact === undefined) return undefined;
    if (deed.node === this.#you && fact.event < this.#run.answer.event) return this.#hiddenFromYou(fact);
    if (!this.#isUnaware(fact, deed.node, inputOf(this.#trace, deed.index))) return undefined;
    const text = `${fact.text}, but ${this.#name(deed.node)} did not know that and went on to ${this.#describe(deed, baseForm)}.`;
    return { ...fact, text };
  }

  /** The decision that ends a broken run or, if a second value is chosen, the proposal of that value. */
  #fatalDeed(): Deed<V> | undefined {
    const { events } = this.#trace;
    const last = inputOf(this.#trace, events.length - 1);
    const input = events[last]!;
    if (this.#choices.length > 1 && input.kind === "deliver")
      return this.#sends.find(({ id }) => id === input.id);
    return this.#decisions.findLast(({ index }) => index > last);
  }

  /**
   * The outcome that best sums up the run before an event: a chosen value, the latest response to a client, the
   * learner's own decision, or the first one. The observer's decisions do not count.
   */
  #outcomeBefore(event: number, observer: NodeId): Fact | undefined {
    const decisions = this.#decisions.filter(({ index, node }) => index < event && node !== observer);
    const yours = this.#deedsIn(this.#run.answer.event).map(({ index }) => index);
    const decision =
      decisions.findLast((one) => kindOf(one.decision) === "answered") ??
      decisions.find(({ index }) => yours.includes(index)) ??
      decisions[0];
    const chosen = this.#choices[0] && this.#chosen(this.#choices[0]);
    // A decision that precedes the choice of a value is itself the mistake.
    if (chosen && chosen.event < Math.min(event, decision?.index ?? event)) return chosen;
    return decision && this.#factOf(decision);
  }

  #chosen({ value, votes }: Choice): Fact {
    const { index: event, node } = votes.at(-1)!;
    const text = `the value “${value}” was already chosen, with votes from ${this.#list(votes.map((vote) => vote.node))}`;
    return { event, node, label: `“${value}” is chosen`, text, evidence: votes };
  }

  /** Another node's proposal of a value other than the one that the learner was asked about. */
  #rivalProposal(): Fact | undefined {
    const { event, input } = this.#run.answer;
    const asked = input.kind === "message" ? carriedValue(input.message) : undefined;
    const proposal = this.#sends.findLast(({ index, node, message }) => {
      const isOther = node !== this.#you && carriedValue(message) !== asked;
      return index < event && isOther && kindOf(message) === "accept";
    });
    return asked === undefined || proposal === undefined ? undefined : this.#factOf(proposal);
  }

  #hiddenFromYou(fact: Fact | undefined): Moment | undefined {
    const { event } = this.#run.answer;
    if (fact === undefined || !this.#isUnaware(fact, this.#you, event)) return undefined;
    return { ...fact, text: `${fact.text}, but you did not know that.` };
  }

  /** Whether a node did not know a fact at the input `until`; false if it may well have known. */
  #isUnaware({ event, evidence }: Fact, node: NodeId, until: number): boolean {
    const isTold = evidence.every(({ index }) => happenedBefore(this.#trace, index, until));
    const heard = heardFrom(this.#trace, node, event, until);
    const silent = evidence.map((one) => one.node).filter((one) => one !== node && !heard.includes(one));
    const hasDecided = this.#decisions.some(
      (one) => one.node === node && one.index > event && one.index < until,
    );
    return !isTold || (!hasDecided && silent.length > 0);
  }

  /** A node that had been active was down when the learner answered, or crashed while the learner waited. */
  #crash(): Moment | undefined {
    const { event } = this.#run.answer;
    const starts = eventsOf(this.#trace, "start");
    const crash = eventsOf(this.#trace, "crash").find(
      ({ node, index }) =>
        node !== this.#you &&
        (index < event || this.#deedsIn(event).length === 0) &&
        this.#sends.some((send) => send.node === node && send.index < Math.min(index, event)) &&
        !starts.some((start) => start.node === node && start.index > index && start.index < event),
    );
    if (crash === undefined) return undefined;
    const name = this.#name(crash.node);
    const when = crash.index < event ? "had crashed before you answered" : "crashed after you had answered";
    const text = `${name} ${when}, but to you a crashed node looks just like a slow one.`;
    return { event: crash.index, node: crash.node, label: `${name} crashes`, text };
  }

  /** The learner's input was part of a broadcast that missed a node, which the learner then informed or which came to harm. */
  #lostMessage(): Moment | undefined {
    const { events } = this.#trace;
    const { run, answer } = this.#run;
    const [input, last] = [events[answer.event]!, events.at(-1)!];
    const sent = input.kind === "deliver" ? this.#sends.find(({ id }) => id === input.id) : undefined;
    if (sent === undefined || sent.node === this.#you) return undefined;
    const isAffected = (node: NodeId): boolean =>
      run.violation === null
        ? this.#deedsIn(answer.event).some(
            (deed) => deed.kind === "send" && deed.to === node && sameData(deed.message, sent.message),
          )
        : "node" in last && last.node === node && heardFrom(this.#trace, node, 0, events.length).length === 0;
    const lost = eventsOf(this.#trace, "drop").find(
      ({ node, to, message }) => node === sent.node && sameData(message, sent.message) && isAffected(to),
    );
    if (lost === undefined) return undefined;
    const [from, to] = [this.#name(lost.node), this.#name(lost.to)];
    const text = `the message from ${from} reached you, but the one to ${to} was lost, and neither you nor ${from} could see that.`;
    return { event: sent.index, node: sent.node, label: `the message to ${to} is lost`, text };
  }

  /** The sends and decisions of the step that an input starts. */
  #deedsIn(input: number): readonly Deed<V>[] {
    const end = endOfStep(this.#trace.events, input);
    return [...this.#sends, ...this.#decisions].filter(({ index }) => index > input && index < end);
  }

  #factOf(deed: Deed<V>): Fact {
    const { node, index } = deed;
    const label = `${this.#name(node)} ${this.#describe(deed, node === this.#you ? baseForm : (verb) => verb)}`;
    const text = `${this.#name(node)} had already ${this.#describe(deed, participle)}`;
    return { event: index, node, label, text, evidence: [deed] };
  }

  #describe(deed: Deed<V>, form: (verb: string) => string): string {
    const name = (node: NodeId): string => this.#trace.names[node] ?? `node ${node}`;
    const phrase =
      deed.kind === "send"
        ? this.#phrases.act(deed.message, name)
        : this.#phrases.decision(deed.decision, name);
    return conjugate(deed.node === this.#you ? phrase.replace(/\bits\b/, "your") : phrase, form);
  }

  #name(node: NodeId): string {
    return node === this.#you ? "you" : (this.#trace.names[node] ?? `node ${node}`);
  }

  #list(nodes: readonly NodeId[]): string {
    return formatList(
      nodes
        .toSorted((a, b) => Number(a === this.#you) - Number(b === this.#you))
        .map((node) => this.#name(node)),
    );
  }
}
