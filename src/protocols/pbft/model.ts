import { committee, family, SettingError } from "../core/family.ts";
import {
  milliseconds,
  nodes as nodesOf,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
  type StateMachine,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { byzantineGroup, sayingAll, withFaulty, type Envelope } from "../byzantine/index.ts";
import { among, appliedInOrder, logAgreement } from "../properties/index.ts";
import { logEventIn } from "./observers.ts";
import { pbft } from "./node.ts";
import type { NewView, SequenceNumber } from "./messages.ts";
import type { Pbft, Rules } from "./vocabulary.ts";
import { echoesTo, emptyViewChange, messagesOf, prePreparesFor } from "./lies.ts";
import { phrasesKnowing, requests } from "./phrases.ts";
import { pictureKnowing } from "./picture.ts";

/** The operations that clients request. */
const plans = ["drains", "pumps", "lights"] as const;

export const pbftFamily = family({
  name: "pbft",
  title: "PBFT in a single view, with a primary that may equivocate",
  knobs: [
    { name: "nodes", meaning: "replicas; the first is the primary", byDefault: 4, min: 3, max: 5 },
    {
      name: "faulty",
      meaning: "faulty replicas, starting with the primary; 4 nodes tolerate one, 3 none",
      byDefault: 1,
      min: 1,
      max: 2,
    },
    { name: "values", meaning: "requests, each in a separate batch", byDefault: 2, min: 1, max: 3 },
    { name: "slots", meaning: "sequence numbers", byDefault: 1, min: 1, max: 2 },
  ],
  model({ nodes, faulty, values, slots }) {
    if (nodes - faulty < 2) {
      throw new SettingError(
        `--nodes ${nodes} with --faulty ${faulty} leaves fewer than two correct replicas, so agreement cannot be checked.`,
      );
    }
    return pbftModel({
      names: committee.slice(0, nodes),
      liars: faulty,
      plans: plans.slice(0, values),
      numbers: slots,
    });
  },
});

/** A state machine that numbers the resolutions that it receives, as in the course's story. */
export const resolutionBook: StateMachine<readonly string[], string, string> = markPure({
  name: "book of resolutions",
  initial: [],
  apply: (book, plan) => ({ state: [...book, plan], result: `resolution ${book.length + 1}: ${plan}` }),
});

export type ResolutionPbft = Pbft<readonly string[], string, string>;

/** A model of PBFT in view 0 with faulty nodes, in which each operation must be able to execute first. */
export function pbftModel(bounds: AmongLiars): Model<ResolutionPbft> {
  const model = pbftAmongLiars(bounds);
  return { ...model, sometimes: bounds.plans.map((plan) => executed(plan, model.correct[0]!)) };
}

/** The goal that this operation is executed first, which the primary's choice of order should make reachable. */
const executed = (plan: string, at: number): Sometimes<ResolutionPbft> => ({
  name: `“${plan}” is executed first`,
  event: (node, event) =>
    node === at &&
    event.kind === "decide" &&
    event.decision.kind === "executed" &&
    event.decision.sequence === 1 &&
    event.decision.executed.some(({ command }) => command === plan),
});

export interface AmongLiars {
  /** The names of the replicas; the first is the primary. */
  readonly names: readonly string[];
  /** The number of faulty replicas. They are the primary and then those with the highest ids. */
  readonly liars: number;
  /** The operations that clients request. */
  readonly plans: readonly string[];
  /** The number of sequence numbers. */
  readonly numbers: number;
  /**
   * With 1, the default, only view 0 is explored. With 2, the timers of correct replicas may fire at any moment, and the
   * model ends when view 1 begins.
   */
  readonly views?: 1 | 2;
  /** The replicas whose timers may fire; by default all. */
  readonly impatient?: readonly NodeId[];
  readonly rules?: Partial<Rules<string>>;
  /** Whether faulty replicas also replay each replica's own prepares to it. By default they do not. */
  readonly echoes?: boolean;
  /** Filters the messages that faulty replicas may send. By default all are allowed. */
  readonly said?: (envelope: Envelope<ResolutionPbft["message"]>) => boolean;
  /** Filters the messages between correct replicas; those that it rejects are lost. By default all arrive. */
  readonly arrives?: (envelope: Envelope<ResolutionPbft["message"]>) => boolean;
}

interface Correct {
  readonly correct: readonly NodeId[];
}

/**
 * A model of PBFT whose faulty primary may send any message about the clients' requests to any replica, with the support of the
 * other faulty replicas.
 *
 * For one view the model is complete, since the faulty replicas' messages arrive in any order or not at all. For two views,
 * faulty replicas claim that nothing has prepared, and never present the certificates of others.
 */
export function pbftAmongLiars({
  names,
  liars: count,
  plans,
  numbers,
  views = 1,
  rules = {},
  echoes = false,
  said = () => true,
  arrives = () => true,
  impatient = nodesOf(names.length),
}: AmongLiars): Model<ResolutionPbft> & {
  readonly nodes: readonly string[];
  readonly correct: readonly NodeId[];
} {
  const everybody = nodesOf(names.length);
  const liars = [0, ...everybody.slice(names.length - count + 1)].slice(0, count);
  const correct = everybody.filter((node) => !liars.includes(node));
  const subjects = { plans, sequences: nodesOf(numbers).map((index) => index + 1) };
  const messagesFrom = (liar: NodeId) =>
    correct.flatMap((to) => [
      ...messagesOf(liar, to, subjects),
      ...(echoes ? echoesTo(to, subjects) : []),
      ...(views === 1 ? [] : [emptyViewChange(liar, to)]),
    ]);
  const protocol = pbft<readonly string[], string, string>({
    group: byzantineGroup(names.length),
    service: resolutionBook,
    rules,
  });
  const faulty = Object.fromEntries(
    liars.map((liar) => [liar, sayingAll<ResolutionPbft>(messagesFrom(liar).filter(said))]),
  );
  const known = prePreparesFor(subjects);
  const phrases = { ...phrasesKnowing(known), ...pictureKnowing(known, protocol.phrases) };
  const relevant = withoutIrrelevantMessages(protocol, { correct, views, arrives, impatient });
  return {
    protocol: withFaulty<ResolutionPbft>({ ...relevant, phrases }, faulty),
    nodes: names,
    correct,
    properties: [
      among(correct, logAgreement<ResolutionPbft>(logEventIn)),
      among(correct, appliedInOrder<ResolutionPbft>(logEventIn)),
      ...(views === 1 ? [] : [among(correct, carriedOver)]),
    ],
    timers: views === 1 ? "off" : "any moment",
    within: {
      name: views === 1 ? "view 0" : "view 0, and the beginning of view 1",
      message: (message) => !("view" in message) || message.view === 0 || isBeginning(message, views),
    },
  };
}

function isBeginning({ kind, view }: Placed, views: number): boolean {
  return view < views && (kind === "view-change" || kind === "new-view");
}

type Placed = Extract<ResolutionPbft["message"], { readonly view: number }>;

/**
 * Drops the messages to faulty replicas and the replies to clients, neither of which can affect a property. With two views, it
 * also lets the view-change timers of the `impatient` replicas fire at any moment.
 */
function withoutIrrelevantMessages(
  protocol: Protocol<ResolutionPbft>,
  {
    correct,
    views,
    arrives,
    impatient,
  }: Required<Pick<AmongLiars, "views" | "arrives" | "impatient">> & Correct,
): Protocol<ResolutionPbft> {
  const isKept = (effect: Effect<ResolutionPbft>): boolean => {
    if (effect.kind !== "send") return effect.kind === "decide" || effect.kind === "persist";
    return correct.includes(effect.to) && effect.message.kind !== "reply" && arrives(effect);
  };
  const viewChangeTimer: Effect<ResolutionPbft> = {
    kind: "set-timer",
    timer: "view change",
    after: { min: milliseconds(200), max: milliseconds(250) },
  };
  return {
    ...protocol,
    step(state, input, context) {
      const { state: next, effects } = protocol.step(state, input, context);
      const kept = effects.filter(isKept);
      const wakes = input.kind === "start" && views > 1 && impatient.includes(context.self);
      return { state: next, effects: wakes ? [...kept, viewChangeTimer] : kept };
    },
  };
}

interface Memory {
  /** What was executed at each sequence number. */
  readonly executed: Readonly<Record<SequenceNumber, { readonly digest: string; readonly plan: string }>>;
  readonly newViews: readonly NewView<string>[];
}

/**
 * A new view keeps every executed request at its sequence number (section 4.5.1). The property inspects the new-view
 * message itself, so no replica has to continue in that view. It assumes that there are no stable checkpoints.
 */
const carriedOver: Property<ResolutionPbft, Memory> = {
  name: "new views carry over what is executed",
  initial: { executed: {}, newViews: [] },
  watches: ["decide", "send"],
  observe(memory, _node, event) {
    if (event.kind === "decide" && event.decision.kind === "executed") {
      const { sequence, digest, executed } = event.decision;
      const plan = executed.map(({ command }) => `“${command}”`).join(", ") || "nothing";
      return { ...memory, executed: { ...memory.executed, [sequence]: { digest, plan } } };
    }
    if (event.kind !== "send" || event.message.kind !== "new-view") return memory;
    const { view } = event.message;
    const isKnown = memory.newViews.some((known) => known.view === view);
    return isKnown ? memory : { ...memory, newViews: [...memory.newViews, event.message] };
  },
  violation({ executed, newViews }) {
    for (const { view, prePrepares } of newViews) {
      for (const [sequence, { digest, plan }] of Object.entries(executed)) {
        const ordered = prePrepares.find((prePrepare) => prePrepare.sequence === Number(sequence));
        if (ordered?.digest === digest) continue;
        const instead = ordered === undefined ? "nothing" : requests(ordered.batch);
        return `view ${view} orders ${instead} at sequence number ${sequence}, where ${plan} has been executed`;
      }
    }
    return null;
  },
};
