/** The models in which the listings of lessons 02 and 03 are checked. */
import type { Model, Sometimes, SystemState } from "../../engine/check/index.ts";
import {
  committee,
  formatBallot,
  majority,
  markPure,
  nodes,
  sameData,
  type Ballot,
  type NamedPredicate,
  type NodeId,
  type Property,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { singleDecreeSafety } from "../../protocols/single-decree/index.ts";
import type { Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { noRival } from "./no-rival.ts";
import { paxosProtocol, type ListedPaxos } from "./paxos-protocol.ts";

type V = ProtocolTypes;
type Request = NonNullable<Model<V>["requests"]>[number];

export const asks = (node: NodeId, value: string): Request => ({ node, request: { kind: "propose", value } });

export const decides = (name: string, isMeant: (ballot: Ballot) => boolean): Sometimes<V> => ({
  name,
  event: (_, event) => event.kind === "decide" && isMeant((event.decision as ListedPaxos["decision"]).ballot),
});

export function modelOf(Class: ProcessClass, n: number, requests: readonly Request[], crashes = 0): Model<V> {
  return {
    protocol: paxosProtocol(Class, n, Class.name),
    nodes: committee.slice(0, n),
    requests,
    requestOrder: "listed",
    properties: singleDecreeSafety(majority(nodes(n))).map((property) => markPure(property)),
    sometimes: [decides("a value is decided", () => true)],
    network: { kind: "set" },
    crashes: { most: crashes },
  } as unknown as Model<V>;
}

const twoBallots = [asks(0, "drains"), asks(1, "pumps")];
const threeBallots = [...twoBallots, asks(0, "roads")];

type Vote = ListedPaxos["decision"];

/**
 * Starts a model after each acceptor has cast the given vote.
 * @param witness the node that is sent those votes, from which the properties and the sheet learn of them.
 */
export function afterVotes(votes: readonly Vote[], witness: NodeId, model: Model<V>): Model<V> {
  const { protocol, properties = [] } = model;
  const round = Math.max(...votes.map(({ ballot }) => ballot.round));
  return {
    ...model,
    protocol: {
      ...protocol,
      initial(node) {
        const vote = votes[node];
        return {
          ...(protocol.initial(node) as object),
          round,
          ...(vote && { promised: vote.ballot, accepted: vote }),
        };
      },
      step(state, input, context) {
        const vote = votes[context.self];
        if (input.kind !== "start" || vote === undefined) return protocol.step(state, input, context);
        return { state, effects: [{ kind: "send", to: witness, message: { kind: "accepted", ...vote } }] };
      },
    },
    properties: properties.filter(({ name }) => name !== "validity"),
  };
}

/** Some bugs need unusual data: rounds that sort differently as strings, and a value that is falsy. */
export const oddVotes: readonly Vote[] = [9, 10, 10].map((round) => ({
  ballot: { round, node: 1 },
  value: round === 9 ? "pumps" : "",
}));

/** A model for random runs, which also checks the invariant of the proof. */
function randomModelOf(Class: ProcessClass, n: number, requests: readonly Request[], crashes = 0): Model<V> {
  const model = modelOf(Class, n, requests, crashes);
  const invariant = noRival(n, {
    isChosenBy: (voters) => 2 * voters.length > n,
    ballotInWords: (ballot) => `ballot ${formatBallot(ballot)}`,
  });
  return { ...model, properties: [...model.properties!, invariant as unknown as Property<V>] };
}

const hasUnsavedVote = ({ state, disk }: SystemState<ListedPaxos>["nodes"][number]): boolean =>
  state !== null && !sameData(state.accepted, disk?.accepted ?? null);

/** A missing write may take many ballots to do harm, so this looks for it directly. */
const votesAreSaved: NamedPredicate<ListedPaxos> = {
  name: "every vote is on stable storage",
  holds: (system) => !system.nodes.some(hasUnsavedVote),
  explain: (system) =>
    `node ${system.nodes.findIndex(hasUnsavedVote)}'s vote in memory differs from what it would read after a crash`,
};

const rivals = [0, 1, 2, 0, 1].map((node) => asks(node, ["drains", "pumps", "roads"][node]!));

export const paxosStages = (Class: ProcessClass): readonly Stage<V>[] => [
  { name: "three nodes and two ballots", model: modelOf(Class, 3, twoBallots) },
  { name: "three nodes and three ballots", model: modelOf(Class, 3, threeBallots) },
  {
    name: "round 11, after a vote in round 9 and an empty value chosen in round 10",
    model: afterVotes(oddVotes, 0, modelOf(Class, 3, [asks(0, "roads")])),
  },
  { name: "five nodes and five ballots", model: randomModelOf(Class, 5, rivals), runs: 1_000 },
];

export const durablePaxosStages = (Class: ProcessClass): readonly Stage<V>[] => [
  { name: "three nodes, two proposers and a crash", model: modelOf(Class, 3, twoBallots, 1) },
  {
    name: "three nodes, two ballots of one proposer, and a crash",
    model: modelOf(Class, 3, [asks(0, "drains"), asks(0, "pumps")], 1),
  },
  { name: "three nodes and three ballots", model: modelOf(Class, 3, threeBallots) },
  {
    name: "three nodes, five ballots and three crashes",
    model: {
      ...randomModelOf(Class, 3, rivals, 3),
      invariants: [votesAreSaved as unknown as NamedPredicate<V>],
    },
    runs: 500,
  },
];
