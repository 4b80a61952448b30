// Plainly written Paxos, Multi-Paxos and Raft, with no declarations that help the checker.
import {
  agreement,
  appliedInOrder,
  atMostOnce,
  logAgreement,
  validity,
} from "../../../../src/api/properties.ts";
import type { AnyModel } from "../../../../src/tools/verify/index.ts";
import { invariantsOf } from "../../../../src/protocols/core/index.ts";
import { listing, type Edit } from "./listings.ts";
import { oneScreen } from "./one-screen.ts";

const crash = { crashes: { most: 1 } };
const requestsAt = (...nodes: number[]) => ({
  requests: nodes.map((node) => ({ node, request: { value: "abc"[node] } })),
});
const threeBallots = { ...crash, ...requestsAt(0, 1, 2) };
const oneRetry = {
  ...crash,
  timers: "any moment",
  within: {
    name: "one retry",
    state: ({ lastTried }: { lastTried: { round: number } | null }, node: number) =>
      (lastTried?.round ?? 0) <= [2, 0, 1][node]!,
  },
};

const paxos =
  (bounds: object, ...edits: Edit[]) =>
  async () =>
    ({
      ...(await listing("paxos", edits)),
      nodes: 3,
      ...requestsAt(0, 2),
      properties: [agreement(), validity()],
      timers: "off",
      ...bounds,
    }) as AnyModel;

const applied = (({ slot, value, executed, balance }: Record<string, unknown>) => ({
  kind: "applied",
  slot,
  entry: [value, balance],
  executed,
})) as never;

const multiPaxos =
  (ballots: number, faults: object, ...edits: Edit[]) =>
  async () =>
    ({
      ...(await listing("multi-paxos", edits)),
      nodes: 3,
      properties: [logAgreement(applied), appliedInOrder(applied), atMostOnce(applied)],
      requests: [80, 60].map((amount, node) => ({
        node,
        request: { client: node + 1, sequence: 0, amount },
      })),
      network: { kind: "set" },
      within: {
        name: "ballots and slots",
        state: (state: { promised: number; nextSlot: number }) =>
          state.promised <= ballots && state.nextSlot <= 2,
      },
      ...faults,
    }) as AnyModel;

/** Any server may stand for election, leaders send heartbeats, and a crashed server counts with its disk. */
const raft =
  (terms: number, entries: number, faults: object, ...edits: Edit[]) =>
  async () => {
    const withDisks: Edit = [
      "({ state }) => state ?? []",
      '({ state, disk }) => state ?? { currentTerm: 0, log: [], ...disk, role: "follower", commitIndex: 0 }',
    ];
    const { protocol, model } = await listing("raft", [withDisks, ...edits]);
    return {
      protocol,
      nodes: 3,
      invariants: invariantsOf(model!),
      requests: entries > terms ? [{ node: 0, request: "x" }] : [],
      network: { kind: "set" },
      within: {
        name: "terms and entries",
        state: (state: { currentTerm: number; log: unknown[] }) =>
          state.currentTerm <= terms && state.log.length <= entries,
      },
      ...faults,
    } as AnyModel;
  };

const countsReplies: Edit = ["withNode(state.replies, from)", "[...state.replies, 0]"];
const allLearn: Edit[] = [
  ["send(from, accepted)]", "...broadcast<Message>(acceptors, accepted)]"],
  ['wanted: "",', 'wanted: "", votes: {},'],
  [
    "return onAccepted(state, from, message);",
    `{
      const id = [message.ballot.round, message.ballot.node, message.value].join();
      const before = state.votes[id] ?? [], voters = withNode(before, from);
      const isChosen = before.length < quorumSize && voters.length >= quorumSize;
      return { state: { ...state, votes: { ...state.votes, [id]: voters } }, effects: isChosen ? [{ kind: "decide", decision: message }] : [] };
    }`,
  ],
];

export const correctModels = {
  "Paxos on one screen, a crash": async () => oneScreen as AnyModel,
  "Paxos, a crash": paxos(crash),
  "Paxos, every node a learner": paxos({}, ...allLearn),
  "Paxos, three ballots, a crash": paxos(threeBallots),
  "Paxos, a retry, a crash": paxos(oneRetry),
  "Paxos, five nodes, a crash": paxos(
    { ...crash, nodes: 5 },
    ["[0, 1, 2]", "[0, 1, 2, 3, 4]"],
    ["quorumSize = 2", "quorumSize = 3"],
  ),
  "Multi-Paxos, two ballots": multiPaxos(2, {}),
  "Multi-Paxos, two ballots, a crash": multiPaxos(2, crash),
  "Raft, two candidates": async () => (await listing("raft", [])).model!,
  "Raft, two terms": raft(2, 2, {}),
};

export const largeModels = {
  "Multi-Paxos, three ballots, a crash": multiPaxos(3, crash),
  "Raft, three terms": raft(3, 3, {}),
};

/** It is correct only because no message arrives twice. */
export const countingPaxos = paxos(threeBallots, countsReplies);

export const brokenModels = {
  "a proposer keeps its own value": paxos(crash, ["highest?.value ?? state.wanted", "state.wanted"]),
  "an acceptor breaks its promise": paxos(crash, ["if (breaksPromise) return unchanged(state);", ""]),
  "a promise is not written": paxos(crash, ["[persist(next), send(from, promise)]", "[send(from, promise)]"]),
  "a promise is written late": paxos(crash, [
    "persist(next), send(from, promise)",
    "send(from, promise), persist(next)",
  ]),
  "a vote is written late": paxos(crash, [
    "persist(next), send(from, accepted)",
    "send(from, accepted), persist(next)",
  ]),
  "a disk is lost": paxos({ crashes: { most: 1, disk: "may be lost" } }),
  "a duplicate counts twice": paxos(
    { ...crash, network: { kind: "unordered", duplication: 1 } },
    countsReplies,
  ),
  "the last report wins": paxos(threeBallots, [
    "isHigher ? report : state.highest",
    "report ?? state.highest",
  ]),
  "a vote does not raise the promise": paxos(threeBallots, ["promised: ballot, accepted:", "accepted:"]),
  "an old promise counts": paxos(oneRetry, ['"preparing" || !isCurrent(state, ballot)', '"preparing"']),
  "an old vote counts": paxos(oneRetry, ['"accepting" || !isCurrent(state, ballot)', '"accepting"']),
  "a leader adopts the lowest report": multiPaxos(3, {}, ["b.ballot - a.ballot", "a.ballot - b.ballot"]),
  "a follower applies an entry of any ballot": multiPaxos(2, crash, [" && entry.ballot === ballot", ""]),
  "a replica does not write its promise": multiPaxos(2, crash, [
    "promised === before.promised && log",
    "log",
  ]),
  "a server does not write its vote": raft(2, 2, crash, [
    "{ currentTerm, votedFor, log } }]",
    "{ currentTerm, votedFor: null, log } }]",
  ]),
  "a server votes for a stale log": raft(2, 2, crash, ["mayVote && isUpToDate", "mayVote"]),
  "a follower always truncates": raft(2, 3, crash, ["hasAll ? state.log : ", ""]),
};
