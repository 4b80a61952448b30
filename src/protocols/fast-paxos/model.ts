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
  title: "Fast Paxos with coordinated recovery: fast and classic rounds alternate",
  knobs: [
    { name: "nodes", meaning: "acceptors", byDefault: 4, min: 1, max: 5 },
    { name: "proposers", meaning: "proposers, each with a different value", byDefault: 2, min: 1, max: 3 },
    {
      name: "ballots",
      meaning: "number of rounds; rounds 1, 3 and 5 are fast",
      byDefault: 2,
      min: 1,
      max: 6,
    },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 0, min: 0, max: 3 },
  ],
  model({ nodes: acceptors, proposers, ballots: rounds, crashes }) {
    const quorums = fastPaxosQuorums(nodes(acceptors));
    return { ...fastPaxosModel({ quorums, proposers, rounds, crashes }), phrases: fastPaxosPhrases };
  },
});

type V = FastPaxos<string>;

/** The bounds of `fastPaxosModel`. */
export interface FastBounds {
  /** The quorums that the properties assume. `configuration` can make the nodes use different ones. */
  readonly quorums: FastQuorums;
  readonly configuration?: Partial<Configuration<string>>;
  /** The highest round that the search explores. */
  readonly rounds: number;
  /** The number of proposers, each with a different value. By default 2. */
  readonly proposers?: number;
  readonly crashes?: number;
  /**
   * Makes the *any* of round 1 a message that may arrive late. By default, acceptors have it from the start. That saves states, but
   * hides the bugs of an acceptor that votes without an *any*, or heeds one after it has promised a later round.
   */
  readonly lateAny?: boolean;
}

/** The value of each proposer. */
export const fastPlans = ["drains", "roads", "lights"] as const;

const proposerNames = ["Desai", "Patil", "Kulkarni"] as const;

/**
 * A model of Fast Paxos up to a given round, with separate nodes for the acceptors, the coordinator, the proposers and
 * one learner.
 *
 * It omits two things, neither of which can hide a violation:
 *
 * - Nacks, which only let a coordinator move on sooner.
 * - The proposers' timers, which only repeat a proposal.
 */
export function fastPaxosModel({
  quorums,
  configuration = {},
  rounds,
  proposers = 2,
  crashes = 0,
  lateAny = false,
}: FastBounds): Model<FastPaxos<string>> {
  const acceptors = quorums.acceptors.length;
  const coordinator = acceptors;
  const learner = acceptors + proposers + 1;
  const whole = { quorums, coordinators: [coordinator], learners: [learner], ...configuration };
  return {
    protocol: reduceFastPaxos(whole, coordinator, lateAny),
    nodes: [
      ...quorums.acceptors.map((node) => committee[node] ?? `acceptor ${node}`),
      "the Mayor",
      ...proposerNames.slice(0, proposers),
      "the clerk",
    ],
    listeners: [learner],
    requests: nodes(proposers).map((index) => ({
      node: coordinator + 1 + index,
      request: { kind: "propose", value: fastPlans[index]! },
    })),
    properties: fastPaxosSafety(quorums, roundsOf(whole)),
    sometimes: goals(rounds),
    crashes: { most: crashes },
    // A crash during a broadcast breaks the symmetry, because only some acceptors receive the message.
    ...(crashes === 0 && acceptors > 1
      ? { symmetry: { nodes: quorums.acceptors, idsUnder: ["nodes", "voters"] } }
      : {}),
    within: {
      name: `${rounds === 1 ? "round 1" : `rounds 1 to ${rounds}`}, refusals unsaid`,
      message: (message) => roundOf(message) <= rounds,
    },
  };
}

function goals(rounds: number): readonly Sometimes<V>[] {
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

function reduceFastPaxos(
  configuration: Configuration<string>,
  coordinator: NodeId,
  lateAny: boolean,
): Protocol<V> {
  const protocol = fastPaxos(configuration);
  const isOpen = !lateAny && isFast(roundsOf(configuration), 1);
  const isKept = (effect: Effect<V>, self: NodeId): boolean => {
    if (effect.kind === "set-timer") return self === coordinator;
    // Dropping only the nack is safe, because it could have stayed in flight forever.
    if (effect.kind === "send" && effect.message.kind === "nack") return false;
    if (effect.kind !== "send" || effect.message.kind !== "2a") return true;
    return lateAny || effect.message.round > 1 || effect.message.ask.kind !== "any";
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
