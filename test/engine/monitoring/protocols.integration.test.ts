import { describe, expect, it } from "vitest";
import { leaderCrash } from "../../../src/course/scenarios/index.ts";
import { logRecords, Meter, type MonitoringLens } from "../../../src/engine/monitoring/index.ts";
import {
  at,
  reliableNetwork,
  simulate,
  unreliableNetwork,
  type Setup,
} from "../../../src/engine/sim/index.ts";
import {
  majority,
  nodes,
  seconds,
  type NodeId,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { multiPaxosMonitoring } from "../../../src/protocols/multi-paxos/index.ts";
import { raftMonitoring } from "../../../src/protocols/raft/index.ts";
import { askAt } from "../../protocols/letters.ts";
import * as paxos from "../../protocols/multi-paxos/letters.ts";
import * as raft from "../../protocols/raft/letters.ts";

const paxosLens = multiPaxosMonitoring<string, string, string>(majority(nodes(5)));
const raftLens = raftMonitoring<string, string, string>(majority(nodes(5)));

const faults = [
  askAt(seconds(0.5), 0, "a"),
  at(seconds(1), {
    kind: "partition",
    label: "split",
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  }),
  at(seconds(2), { kind: "heal", label: "split" }),
  at(seconds(2.5), { kind: "crash", node: 2 }),
  at(seconds(3), { kind: "restart", node: 2 }),
  at(seconds(3.2), { kind: "partition", label: "again", groups: [[3], [0, 1, 2, 4]] }),
  at(seconds(4), { kind: "heal", label: "again" }),
];

/** Compares, between all steps, the leader that the meter names with what the states of the nodes say. */
function expectTrueLeaders<V extends ProtocolTypes>(
  setup: Setup<V>,
  lens: MonitoringLens<V>,
  leads: (state: V["state"]) => boolean,
): void {
  const leading = new Set<NodeId>();
  const meter = new Meter(lens);
  let settled = 0;
  simulate<V>({
    ...setup,
    protocol: {
      ...setup.protocol,
      step(state, input, context) {
        const transition = setup.protocol.step(state, input, context);
        if (leads(transition.state)) leading.add(context.self);
        else leading.delete(context.self);
        return transition;
      },
    },
    untilTime: seconds(5),
    observer: (event) => {
      if (event.kind === "crash") leading.delete(event.node);
      // At an input, the step before it is over.
      if (event.kind === "timer" || event.kind === "deliver") {
        const { leader } = meter;
        if (leader === null) expect(leading.size).toBe(0);
        else expect(leading).toContain(leader);
        settled += leader === null ? 0 : 1;
      }
      meter.observe(event);
    },
  });
  expect(settled).toBeGreaterThan(500);
}

describe.each([reliableNetwork, unreliableNetwork])(
  "the leaders that monitoring reports are exactly the actual leaders (%#)",
  (network) => {
    const setup = { nodes: 5, network, schedule: faults };

    it.each([1, 2, 3, 4, 5])("in Multi-Paxos, seed %i", (seed) => {
      const protocol = paxos.lettersOn(5);
      expectTrueLeaders<paxos.Letters>(
        { ...setup, protocol, seed },
        paxosLens,
        ({ role }) => role.kind === "leading",
      );
    });

    it.each([1, 2, 3])("in Raft, seed %i", (seed) => {
      const protocol = raft.lettersOn(5);
      expectTrueLeaders<raft.Letters>(
        { ...setup, protocol, seed },
        raftLens,
        ({ role }) => role.kind === "leader",
      );
    });
  },
);

it("logRecords shows a Multi-Paxos failover: crash, campaign, votes, quorum and new leader", () => {
  const { trace, summary } = leaderCrash.run({ seed: 1, rate: 20 });
  const lines = logRecords(trace, multiPaxosMonitoring(majority(nodes(5))), { level: "debug" });
  const old = summary.victim!;
  const crash = lines.findIndex(({ event }) => event === "crash");
  const election = lines
    .slice(crash - 1)
    .filter(({ phase, event }) => phase !== 2 && event !== "message lost");
  const events = election.filter(({ session }) => session === undefined).map(({ event }) => event);
  expect(events.slice(0, 6)).toEqual(["leader lost", "crash", "campaigns", "vote", "quorum", "leads"]);
  expect(lines[crash]).toMatchObject({ node: old, level: 50, time: 2_000 });
  const got = election.filter(({ event }) => event === "vote" || event === "quorum");
  expect(got.slice(0, 2)).toMatchObject([
    { got: 2, needs: 3 },
    { got: 3, needs: 3 },
  ]);
});

it("logRecords shows a Raft election and a command reaching its quorum", () => {
  const { trace } = simulate<raft.Letters>({
    protocol: raft.lettersOn(5),
    nodes: 5,
    seed: 1,
    schedule: faults,
    untilTime: seconds(0.6),
  });
  const events = logRecords(trace, raftLens, { level: "debug" })
    .filter(({ event }) => event !== "message lost")
    .map(({ event, phase }) => (phase === undefined ? event : `${event} (phase ${phase})`));
  expect(events.slice(0, 4)).toEqual(["campaigns (phase 1)", "vote (phase 1)", "quorum (phase 1)", "leads"]);
  expect(events).toContain("quorum (phase 2)");
  expect(events.at(-1)).toBe("succeeded");
});
