import { milliseconds, nodes, seconds } from "paxoslab/core";
import { raft } from "paxoslab/protocols/raft";
import { simulate } from "paxoslab/sim";
import { expect, test } from "vitest";
import { letters, clientCommand } from "../protocols/letters.ts";
import { safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("10c-operating-a-cluster", {
  "force-turn": safe,
});

test("forcing a configuration loses payments, and splits the ledger if the others are alive", async () => {
  const [waiting, forced, partitioned] = await read(({ lostMajorityTable, behind }) =>
    lostMajorityTable(behind),
  );
  expect(waiting!["paid later in Andheri"]).toBe(0);
  expect(textOf("lost-after")).toMention(
    forced!["missing in Andheri's ledger"],
    partitioned!["paid later in Bandra"],
  );
  expect(forced!["missing in Andheri's ledger"]).toBeGreaterThan(0);
  expect(correctChoice("lost-question")).toBe(
    "They are lost, because Bandra and Kurla alone were a majority.",
  );
  expect(partitioned!["paid later in Andheri"]).toBeGreaterThan(0);
  expect(partitioned!["paid later in Bandra"]).toBeGreaterThan(0);
});

test.each([
  { delay: 100, checkQuorum: true, recovers: true },
  { delay: 5_000, checkQuorum: true, recovers: false },
  { delay: 5_000, checkQuorum: false, recovers: true },
])(
  "a removal rescues three of six members only until the leader steps down: %j",
  ({ delay, checkQuorum, recovers }) => {
    const ask = <const Request>(ms: number, request: Request) => ({
      at: milliseconds(ms),
      action: { kind: "request", node: 0, request } as const,
    });
    const crash = (ms: number, node: number) => ({
      at: milliseconds(ms),
      action: { kind: "crash", node } as const,
    });
    const { decisions } = simulate({
      protocol: raft({ members: nodes(5), service: letters, checkQuorum }),
      nodes: 6,
      seed: 1,
      untilTime: seconds(12),
      schedule: [
        crash(0, 4),
        crash(0, 5),
        ask(1_000, { kind: "transfer", to: 0 }),
        ask(1_500, { kind: "reconfigure", change: "add", server: 5 }),
        crash(3_000, 2),
        ask(3_000 + delay, { kind: "reconfigure", change: "remove", server: 4 }),
        ask(10_000, { kind: "execute", ...clientCommand("a") }),
      ],
    });
    expect(decisions.some(({ decision }) => decision.kind === "answered")).toBe(recovers);
  },
);

test("two empty servers can elect each other, and then overspend the fund", async () => {
  const [linked, unlinked] = await read(({ replacements }) => replacements.map(Object.values));
  expect(linked).toEqual(["up", "Andheri", "paid", "refused"]);
  expect(unlinked).toEqual(["not up yet", expect.stringMatching(/Bandra|Kurla/), "paid", "paid"]);
  expect(correctChoice("ask-empty-disks")).toBe(
    "Any of them, because the empty servers can vote for each other.",
  );
});

test("after a forced configuration, two leaders each pay a client from the same fund", async () => {
  const { leaders, paid } = await read(({ forked, servers }) => ({
    leaders: servers.filter((_, node) => forked.states[node]!.role.kind === "leader"),
    paid: [0, 2].map((node) => 500 - forked.states[node]!.replica.service),
  }));
  expect(leaders).toEqual(["Bandra", "Andheri"]);
  expect(paid).toEqual([250, 300]);
  expect(textOf("split-brain")).toMentionInOrder(paid[0]! + paid[1]!, 500);
});

test("forcing the configuration loses one payment for every 20 ms that Andheri is behind", async () => {
  const lags = [0, 200, 400, 800];
  const runs = await rerun(
    ["lost-run"],
    knobAt("Andheri is behind by", lags),
    ({ lostMajorityTable, behind }) => lostMajorityTable(behind)[1]!["missing in Andheri's ledger"],
  );
  expect(runs.map(({ result }) => result)).toEqual(lags.map((lag) => lag / 20));
});
