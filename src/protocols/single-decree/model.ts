import { committee, family } from "../core/family.ts";
import {
  compareBallots,
  majority,
  nodes,
  type Ballot,
  type NodeId,
  type QuorumSystem,
} from "../core/index.ts";
import type { ClientRequest, Model, Sometimes } from "../core/model.ts";
import { acceptorRole, type AcceptorRole, type AcceptorTransition } from "./acceptor.ts";
import { singleDecree } from "./node.ts";
import { singleDecreePhrases } from "./phrases.ts";
import { singleDecreeSafety } from "./observers.ts";
import type { Roles, SingleDecree } from "./vocabulary.ts";

export const singleDecreeFamily = family({
  name: "single-decree",
  title: "Single-decree Paxos, with separate nodes for each role",
  knobs: [
    { name: "nodes", meaning: "acceptors", byDefault: 3, min: 1, max: 5 },
    { name: "proposers", meaning: "proposers, each with a different value", byDefault: 2, min: 1, max: 4 },
    { name: "ballots", meaning: "number of ballots", byDefault: 3, min: 1, max: 9 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 0, min: 0, max: 3 },
    { name: "loss", meaning: "messages that may be lost", byDefault: 0, min: 0, max: 99 },
    { name: "duplicate", meaning: "messages that may be duplicated", byDefault: 0, min: 0, max: 9 },
  ],
  model({ nodes: acceptors, ...bounds }) {
    // A crash during a broadcast breaks the symmetry, because only some acceptors receive the message.
    const acceptorsAre = acceptors > 1 && bounds.crashes === 0 ? "alike" : "told apart";
    return {
      ...separateRoles({ ...bounds, acceptors, nacks: "unsaid", acceptorsAre }),
      phrases: singleDecreePhrases,
    };
  },
});

type V = SingleDecree<string>;

/** The bounds of `singleDecreeModel`. */
export interface SingleDecreeBounds {
  /** The number of acceptors, from 3 to 5. Each is also a learner. */
  readonly nodes: number;
  /** The number of proposers, each of which proposes a different value. */
  readonly proposers: number;
  /**
   * The number of ballots, counted from the lowest that the proposers can use. With two proposers, the first three are
   * 1:0, 1:1 and 2:0.
   */
  readonly ballots: number;
  readonly crashes?: number;
  readonly loss?: number;
  readonly duplicate?: number;
  /**
   * Adds a dedicated learner, the only node to which acceptors report. By default every acceptor is a learner, which
   * takes many more states without revealing any other way to choose two values.
   */
  readonly clerk?: boolean;
}

/**
 * A model of single-decree Paxos within the given bounds.
 *
 * @param roles replacements for the standard roles, such as one with a planted bug.
 */
export function singleDecreeModel(
  bounds: SingleDecreeBounds,
  roles: Partial<Roles<string>> = {},
): Model<SingleDecree<string>> {
  const { proposers, ballots, crashes = 0, loss = 0, duplicate = 0 } = bounds;
  const everybody = nodes(bounds.nodes);
  const learnerNode: NodeId | null = bounds.clerk === true ? bounds.nodes : null;
  const quorums = majority(everybody);
  return {
    protocol: singleDecree<string>({
      quorums,
      roles,
      learners: learnerNode === null ? everybody : [learnerNode],
    }),
    nodes: [...committee.slice(0, bounds.nodes), ...(learnerNode === null ? [] : ["Clerk"])],
    ...(learnerNode === null ? {} : { listeners: [learnerNode] }),
    requests: everybody.slice(0, proposers).map((node): ClientRequest<V> => ({
      node,
      request: { kind: "propose", value: `${committee[node]}'s plan` },
    })),
    properties: singleDecreeSafety(quorums),
    sometimes: goals(bounds),
    network: { kind: "unordered", loss, duplication: duplicate },
    crashes: { most: crashes },
    within: lowestBallots(ballots, everybody.slice(0, proposers)),
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals({ ballots, proposers, crashes = 0 }: SingleDecreeBounds): readonly Sometimes<V>[] {
  const decided: Sometimes<V> = {
    name: "a value is decided",
    event: (_, event) => event.kind === "decide",
  };
  const adopted: Sometimes<V> = {
    name: "a proposer adopts another’s value",
    event: (node, event) =>
      event.kind === "send" &&
      event.message.kind === "accept" &&
      event.message.value !== `${committee[node]}'s plan`,
  };
  const restarted: Sometimes<V> = {
    name: "an acceptor restarts with a promise on its disk",
    event: (_, event) =>
      event.kind === "start" && event.persisted !== null && event.persisted.acceptor.promised !== null,
  };
  return [decided, ...(ballots > 1 && proposers > 1 ? [adopted] : []), ...(crashes > 0 ? [restarted] : [])];
}

/**
 * Limits a search to the lowest `count` ballots of these proposers. For proposers 0 and 1, the lowest three are 1:0, 1:1
 * and 2:0.
 */
export function lowestBallots(
  count: number,
  proposers: readonly NodeId[],
): { readonly name: string; readonly message: (message: { readonly ballot: Ballot }) => boolean } {
  const highest: Ballot = {
    round: Math.ceil(count / proposers.length),
    node: proposers[(count - 1) % proposers.length]!,
  };
  return {
    name: `${count} ${count === 1 ? "ballot" : "ballots"}`,
    message: ({ ballot }) => compareBallots(ballot, highest) <= 0,
  };
}

const andheri = 2;

/** The smallest instance of Paxos: Andheri is the only acceptor and learner, and the other two nodes may propose. */
export function oneAcceptorModel(
  bounds: Omit<SingleDecreeBounds, "nodes" | "clerk">,
  roles: Partial<Roles<string>> = {},
): Model<V> {
  const quorums = majority([andheri]);
  return {
    ...singleDecreeModel({ nodes: 3, ...bounds }),
    protocol: singleDecree<string>({ quorums, learners: [andheri], roles }),
    properties: singleDecreeSafety<string>(quorums),
  };
}

export interface SeparateRoles {
  readonly acceptors: number;
  /** The number of proposers, each of which proposes a different value. */
  readonly proposers: number;
  /** The number of ballots, counted from the lowest that the proposers can use. */
  readonly ballots: number;
  readonly crashes?: number;
  /** The maximum number of lost messages. By default 0. */
  readonly loss?: number;
  /** The maximum number of duplicated messages. By default 0. */
  readonly duplicate?: number;
  /**
   * `unsaid` suppresses the acceptors' nacks, while keeping the other effects of those steps, and gives far fewer states.
   *
   * This hides no safety violation, because a nack may stay in flight forever, but it leaves the nack handler untested.
   */
  readonly nacks?: "said" | "unsaid";
  /**
   * `alike` applies symmetry reduction to the acceptors, whose code must then not depend on their ids. It cannot be
   * combined with crashes, because a crash during a broadcast breaks the symmetry.
   */
  readonly acceptorsAre?: "told apart" | "alike";
  /** By default, majorities. */
  readonly quorums?: QuorumSystem;
}

/** Single-decree Paxos with separate nodes for each role and one learner, for large searches. */
export function separateRoles(
  {
    acceptors,
    proposers,
    ballots,
    crashes = 0,
    loss = 0,
    duplicate = 0,
    nacks = "said",
    acceptorsAre = "told apart",
    quorums = majority(nodes(acceptors)),
  }: SeparateRoles,
  roles: Partial<Roles<string>> = {},
): Model<V> {
  const names = nodes(acceptors + proposers + 1);
  const leaders = names.slice(acceptors, -1);
  const learner = names.length - 1;
  const valueOf = (node: NodeId): string => `plan ${node}`;
  const lowest = lowestBallots(ballots, leaders);
  const acceptor = roles.acceptor ?? acceptorRole<string>();
  return {
    protocol: singleDecree({
      quorums,
      learners: [learner],
      roles: { ...roles, acceptor: nacks === "said" ? acceptor : withoutNacks(acceptor) },
    }),
    // A proposer is named after its id, because that appears in its ballots.
    nodes: names.map((node) => {
      if (node < acceptors) return committee[node] ?? `acceptor ${node}`;
      return node === learner ? "the clerk" : `proposer ${node}`;
    }),
    requests: leaders.map((node) => ({ node, request: { kind: "propose", value: valueOf(node) } })),
    properties: singleDecreeSafety(quorums),
    sometimes: [
      { name: "a value is learned", event: (_, event) => event.kind === "decide" },
      {
        name: "a proposer adopts another’s value",
        event: (node, event) =>
          event.kind === "send" && event.message.kind === "accept" && event.message.value !== valueOf(node),
      },
    ],
    network: { kind: "unordered", loss, duplication: duplicate },
    crashes: { most: crashes },
    listeners: [learner],
    ...(acceptorsAre === "alike"
      ? { symmetry: { nodes: nodes(acceptors), idsUnder: ["promises", "acceptors", "voters"] } }
      : {}),
    within: {
      name: nacks === "said" ? lowest.name : `${lowest.name}, refusals unsaid`,
      // The bound applies only to the messages of proposers, since only they start ballots. An acceptor's response must never put
      // a step out of bounds.
      message: (message, from) => from < acceptors || lowest.message(message),
    },
  };
}

function withoutNacks(acceptor: AcceptorRole<string>): AcceptorRole<string> {
  const mute = ({ state, effects }: AcceptorTransition<string>): AcceptorTransition<string> => ({
    state,
    effects: effects.filter((effect) => effect.kind !== "send" || effect.message.kind !== "nack"),
  });
  return {
    initial: acceptor.initial,
    onPrepare: (...question) => mute(acceptor.onPrepare(...question)),
    onAccept: (...question) => mute(acceptor.onAccept(...question)),
  };
}
