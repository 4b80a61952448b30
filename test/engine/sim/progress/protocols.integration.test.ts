import { describe, expect, it } from "vitest";
import {
  majority,
  milliseconds,
  nodes,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  committee,
} from "../../../../src/protocols/core/index.ts";
import { byzantineGroup } from "../../../../src/protocols/byzantine/index.ts";
import { leaderlessLog } from "../../../../src/protocols/leaderless-log/index.ts";
import { fastPaxos, fastPaxosQuorums } from "../../../../src/protocols/fast-paxos/index.ts";
import { hotStuff } from "../../../../src/protocols/hotstuff/index.ts";
import { multiPaxos } from "../../../../src/protocols/multi-paxos/index.ts";
import { plainMajority } from "../../../../src/protocols/naive-votes/index.ts";
import { packed } from "../../../../src/protocols/packets/index.ts";
import { paxosCommit } from "../../../../src/protocols/paxos-commit/index.ts";
import { pbft } from "../../../../src/protocols/pbft/index.ts";
import { raft } from "../../../../src/protocols/raft/index.ts";
import { wardLedger } from "../../../../src/protocols/services/index.ts";
import { singleDecree } from "../../../../src/protocols/single-decree/index.ts";
import { twoPhaseCommit } from "../../../../src/protocols/two-phase-commit/index.ts";
import { viewstampedReplication } from "../../../../src/protocols/viewstamped-replication/index.ts";
import { zab } from "../../../../src/protocols/zab/index.ts";
import { openFund, clientRequest, pay } from "../../../../src/course/scenarios/index.ts";
import { simulate, type Run } from "../../../../src/engine/sim/index.ts";

/** A protocol, and what a client may ask of it. */
interface Subject {
  readonly protocol: Protocol<ProtocolTypes>;
  readonly ask: (client: number) => unknown;
  readonly needed: number;
}

const five = nodes(5);
const ledger = { service: wardLedger };
const group = byzantineGroup(5);
const propose = (client: number): unknown => ({ kind: "propose", value: `plan ${client}` });
const payment = (client: number): unknown => clientRequest(client, client === 0 ? openFund(500) : pay(1));
const subject = <V extends ProtocolTypes>(
  protocol: Protocol<V>,
  ask: Subject["ask"],
  needed = 3,
): Subject => ({
  protocol,
  ask,
  needed,
});

const patience = milliseconds(50);
const once: Readonly<Record<string, Subject>> = {
  "single-decree Paxos": subject(singleDecree<string>({ quorums: majority(five) }), propose),
  "Fast Paxos": subject(fastPaxos<string>({ quorums: fastPaxosQuorums(five) }), propose),
  "a majority, asked again": subject(
    plainMajority<string>({ everyone: five, askAgainAfter: milliseconds(100) }),
    propose,
  ),
  "a majority, asked once": subject(plainMajority<string>({ everyone: five, askAgainAfter: null }), propose),
  "Paxos Commit": subject(
    paxosCommit<string>({ resourceManagers: five, acceptors: five, leaders: five, patience }),
    propose,
  ),
};
const logs: Readonly<Record<string, Subject>> = {
  "Multi-Paxos": subject(multiPaxos({ ...ledger, quorums: majority(five) }), payment),
  "Multi-Paxos in packets": subject(
    packed(multiPaxos({ ...ledger, quorums: majority(five) }), { delay: milliseconds(1) }),
    payment,
  ),
  Raft: subject(raft({ ...ledger, members: five }), payment),
  Zab: subject(zab({ ...ledger, processes: 5 }), payment),
  "Viewstamped Replication": subject(viewstampedReplication({ ...ledger, replicas: 5 }), payment),
  PBFT: subject(pbft({ ...ledger, group }), payment, 4),
  HotStuff: subject(hotStuff({ ...ledger, group }), payment, 4),
};

/** Wards crash for good at these moments, and clients ask at those. */
function run(
  { protocol, ask }: Subject,
  crashes: Readonly<Record<NodeId, number>>,
  requests: readonly (readonly [ms: number, node: NodeId])[],
): Run<ProtocolTypes> {
  return simulate<ProtocolTypes>({
    protocol,
    nodes: committee,
    seed: 3,
    schedule: [
      ...Object.entries(crashes).map(([node, ms]) => ({
        at: milliseconds(ms),
        action: { kind: "crash" as const, node: Number(node) },
      })),
      ...requests.map(([ms, node], client) => ({
        at: milliseconds(ms),
        action: { kind: "request" as const, node, request: ask(client) },
      })),
    ],
  });
}

describe.each(Object.entries({ ...once, ...logs }))("%s with three of five nodes crashed", (_, subject) => {
  it("stops early, and reports how many nodes are needed", () => {
    const stuck = run(subject, { 2: 0, 3: 0, 4: 0 }, [[1, 0]]);
    expect(stuck.explanation?.text).toBe(
      `Nothing can be decided: 2 of 5 nodes are alive, but ${subject.needed} are needed.`,
    );
    expect(stuck.trace.events.length).toBeLessThan(1_000);
  });
});

describe.each(Object.entries(logs))("%s that loses its quorum in the middle of its log", (_, subject) => {
  it("stops early, and reports that nothing more can be decided", () => {
    const stuck = run(subject, { 0: 3_000, 1: 3_000, 2: 3_000 }, [
      [1_500, 3],
      [3_001, 4],
    ]);
    expect(stuck.decisions).not.toEqual([]);
    expect(stuck.explanation?.text).toBe(
      `Nothing more can be decided: 2 of 5 nodes are alive, but ${subject.needed} are needed.`,
    );
    expect(stuck.trace.events.length).toBeLessThan(10_000);
  });
});

it("a blocked run of two-phase commit reports the crashed coordinator", () => {
  const commit = subject(twoPhaseCommit<string>({ coordinator: 0, participants: five, patience }), propose);
  expect(run(commit, { 0: 6 }, [[0, 0]]).explanation?.text).toMatchInlineSnapshot(
    `"Nothing can be decided: Bandra, the coordinator, has crashed permanently."`,
  );
});

it("a run of the leaderless log without a quorum ends with `no progress`", () => {
  const protocol = leaderlessLog({ quorums: majority(five), size: 8, delay: milliseconds(1), window: 4 });
  const stuck = run(
    subject(protocol, (client) => ({ kind: "ask", client, number: 0 })),
    { 2: 0, 3: 0, 4: 0 },
    [[1, 0]],
  );
  expect(stuck.ended).toBe("no progress");
  expect(stuck.explanation?.text).toMatchInlineSnapshot(
    `"Nothing more can be decided: 2 of 5 nodes are alive, but 3 are needed."`,
  );
});

it("a Raft run with no requests left ends as idle", () => {
  const idle = run(logs["Raft"]!, {}, [[1_000, 0]]);
  expect(idle).toMatchObject({ ended: "no progress", explanation: { cause: "idle" } });
  expect(idle.decisions.length).toBeGreaterThanOrEqual(5);
});
