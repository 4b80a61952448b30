import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";
import { expectEdits } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("05b-multi-paxos-in-code");

test("the listing survives a failover, a retry and a restart", async () => {
  const { logs, balances, first } = await read(({ failover, describeValue }) => ({
    logs: failover.states.map((state) => state!.log.map(({ value }) => describeValue(value)).join()),
    balances: failover.states.map((state) => state!.balance),
    first: failover.decisions[0]!.node,
  }));
  expect([first, ...new Set(logs), ...new Set(balances)]).toEqual([0, "pay 80,pay 80,pay 60", 360]);
  expect(textOf("running-after")).toMention(balances[0]);
});

test("a duplicate gets the stored answer, and an older one gets none", async () => {
  const answers = await read(({ simulate, protocolOf, Ledger, submit }) => {
    const { decisions } = simulate({
      protocol: protocolOf(Ledger, 1),
      nodes: 1,
      seed: 1,
      schedule: [0, 0, 1, 1, 0].flatMap((sequence, nth) =>
        submit(500 + nth, { client: 1, sequence, amount: 300 }, 0),
      ),
      untilTime: 600_000,
    });
    return decisions.map(({ decision }): unknown => Reflect.get(decision, "answer"));
  });
  expect(answers).toEqual(["paid", "paid", "refused", "refused", null]);
});

test.each([1, 2, 3, 4, 5, 8])("all %i nodes apply a payment over a lossy network", async (size) => {
  const balances = await read(({ simulate, protocolOf, Ledger, submit, pay80 }, _, count) => {
    const { states } = simulate({
      protocol: protocolOf(Ledger, count),
      nodes: count,
      seed: count,
      network: {
        latency: { kind: "constant", latency: 5_000 },
        loss: 0.2,
        duplication: 0.2,
        ordering: "any",
      },
      schedule: [1_000, 2_000, 3_000].flatMap((ms) => submit(ms, pay80, ...Array(count).keys())),
      untilTime: 5_000_000,
    });
    return states.map((state) => state!.balance);
  }, size);
  expect([...new Set(balances)]).toEqual([420]);
});

test("while nothing fails, the first leader stays in place", async () => {
  const ballots = await read(({ simulate, protocolOf, Ledger }) => {
    const run = (untilTime: number) =>
      simulate({ protocol: protocolOf(Ledger, 3), nodes: 3, seed: 2, untilTime });
    return [500_000, 10_000_000].map((time) => run(time).states.map((state) => state!.promised.round));
  });
  expect(ballots).toEqual([
    [1, 1, 1],
    [1, 1, 1],
  ]);
});

test("of the three improvements, only the shorter retransmission is safe", async () => {
  await expectEdits("05b-multi-paxos-in-code", {
    suggestedIn: "improvements",
    shownBy: "listing-check",
    edits: [
      {
        cell: "listing",
        replace: '"votes"]',
        by: '"votes", "role", "ballot"]',
        describedAs: 'add `"role", "ballot"` to `durable`',
        shows: /^Violated/m,
      },
      {
        cell: "listing",
        replace: "this.votes[vote.slot] = vote;\n Q: this.save();",
        by: "const isNew = !this.votes[vote.slot];\n    this.votes[vote.slot] = vote;\n Q: if (isNew) this.save();",
        describedAs: "`const isNew = !this.votes[vote.slot];` and change line Q to `if (isNew) this.save();`",
        shows: /^Violated/m,
      },
      {
        cell: "listing",
        replace: "this.proposals",
        by: "[...this.proposals].slice(0, 1)",
        shows: /No violation found in Ledger\./,
      },
    ],
  });
  expect(correctChoice("ask-short-promise")).toBe(
    "No, because the candidate may take those slots to be free.",
  );
}, 300_000);

test("a restarted follower catches up on 5,000 slots in one step", async () => {
  const applied = await read(({ protocolOf, Ledger }) => {
    const entries = Array.from({ length: 5_000 }, (_, slot) => ({ slot, value: "no-op" }));
    const message = { kind: "entries", ballot: { round: 1, node: 0 }, entries } as const;
    const protocol = protocolOf(Ledger, 3);
    const context = { self: 1, now: 0, choose: <T>([first]: readonly T[]) => first! };
    return protocol.step(protocol.initial(1), { kind: "message", from: 0, message }, context).state.log
      .length;
  });
  expect(applied).toBe(5_000);
});
