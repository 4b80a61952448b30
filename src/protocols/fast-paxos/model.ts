import { committee, family } from "../core/family.ts";
import { nodes, type Effect, type NodeId, type Protocol } from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { fastPaxos, roundsOf } from "./node.ts";
import { fastPaxosPhrases } from "./phrases.ts";
import { fastPaxosQuorums, type FastQuorums } from "./quorums.ts";
import { fastPaxosSafety } from "./observers.ts";
import { isFast, type Message } from "./messages.ts";
import type { Configuration, FastPaxos } from "./vocabulary.ts";

export const fastPaxosFamily = family({
  name: "fast-paxos",
  title: "Fast Paxos with coordinated recovery: a fast round, the classic one after it, and so on",
  knobs: [
    { name: "nodes", meaning: "acceptors", usual: 4, least: 1, most: 5 },
    { name: "proposers", meaning: "nodes that propose, each something else", usual: 2, least: 1, most: 3 },
    {
      name: "ballots",
      meaning: "how many rounds there are; 1, 3 and 5 are fast",
      usual: 2,
      least: 1,
      most: 6,
    },
    { name: "crashes", meaning: "crashes in a run, each with a restart", usual: 0, least: 0, most: 3 },
  ],
  model({ nodes: acceptors, proposers, ballots: rounds, crashes }) {
    const quorums = fastPaxosQuorums(nodes(acceptors));
    return { ...fastPaxosModel({ quorums, proposers, rounds, crashes }), phrases: fastPaxosPhrases };
  },
});

type V = FastPaxos<string>;

export interface FastBounds {
  /** The correct quorums. With `configuration`, the nodes can use others. */
  readonly quorums: FastQuorums;
  readonly configuration?: Partial<Configuration<string>>;
  /** The last round of the search. The first is 1. */
  readonly rounds: number;
  /** The number of proposers, each with a value of its own. By default 2. */
  readonly proposers?: number;
  readonly crashes?: number;
}

/** The proposed values, by proposer. */
export const fastPlans = ["drains", "roads", "lights"] as const;

/** Of up to five acceptors, the coordinator, the proposers and the learner. */
const proposerNames = ["Desai", "Patil", "Kulkarni"] as const;

/**
 * Fast Paxos with separate nodes for acceptors, a coordinator, proposers and one learner, and all events up to
 * some round.
 *
 * Three things are left out, since every violation with them also happens without them:
 *
 * - A delayed *any* message in round 1: the proposals may be delayed instead.
 * - Refusals: they only make a coordinator continue sooner.
 * - The proposers' timers: they only repeat a proposal.
 */
export function fastPaxosModel({
  quorums,
  configuration = {},
  rounds,
  proposers = 2,
  crashes = 0,
}: FastBounds): Model<V> {
  const acceptors = quorums.acceptors.length;
  const coordinator = acceptors;
  const learner = acceptors + proposers + 1;
  const whole = { quorums, coordinators: [coordinator], learners: [learner], ...configuration };
  return {
    protocol: withoutDetours(whole, coordinator),
    nodes: [
      ...quorums.acceptors.map((node) => committee[node] ?? `acceptor ${node}`),
      "the Mayor",
      ...proposerNames.slice(0, proposers),
      "the clerk",
    ],
    listeners: [learner],
    requests: nodes(proposers).map((nth) => ({
      node: coordinator + 1 + nth,
      request: { kind: "propose", value: fastPlans[nth]! },
    })),
    properties: fastPaxosSafety(quorums, roundsOf(whole)),
    sometimes: expected(rounds),
    crashes: { most: crashes },
    // A crash during a broadcast makes acceptors different, because only some of them get the message.
    ...(crashes === 0 && acceptors > 1
      ? { symmetry: { nodes: quorums.acceptors, idsUnder: ["nodes", "voters"] } }
      : {}),
    within: {
      name: `${rounds === 1 ? "round 1" : `rounds 1 to ${rounds}`}, refusals unsaid`,
      message: (message) => roundOf(message) <= rounds,
    },
  };
}

function expected(rounds: number): readonly Sometimes<V>[] {
  const first: Sometimes<V> = {
    name: "round 1 chooses",
    event: (_, event) => event.kind === "decide" && event.decision.round === 1,
  };
  const later: Sometimes<V> = {
    name: "a later round chooses",
    event: (_, event) => event.kind === "decide" && event.decision.round > 1,
  };
  return rounds === 1 ? [first] : [first, later];
}

function roundOf(message: Message<string>): number {
  return "round" in message ? message.round : 0;
}

function withoutDetours(configuration: Configuration<string>, coordinator: NodeId): Protocol<V> {
  const protocol = fastPaxos(configuration);
  const isOpen = isFast(roundsOf(configuration), 1);
  const isKept = (effect: Effect<V>, self: NodeId): boolean => {
    if (effect.kind === "set-timer") return self === coordinator;
    // The other effects of a step that refuses remain. The refusal itself may be in flight for ever.
    if (effect.kind === "send" && effect.message.kind === "nack") return false;
    if (effect.kind !== "send" || effect.message.kind !== "2a") return true;
    return effect.message.round > 1 || effect.message.ask.kind !== "any";
  };
  return {
    ...protocol,
    initial(self) {
      const state = protocol.initial(self);
      if (!isOpen || !configuration.quorums.acceptors.includes(self)) return state;
      return { ...state, acceptor: { ...state.acceptor, rnd: 1, anyIn: 1 } };
    },
    step(state, input, context) {
      const { state: next, effects } = protocol.step(state, input, context);
      return { state: next, effects: effects.filter((effect) => isKept(effect, context.self)) };
    },
  };
}
