import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";
import { expectEditsInTurn } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("05b-multi-paxos-in-code");

test("the listing survives a failover, a retry and a restart", async () => {
  const { logs, balances, first } = await read(({ failover, describeValue }) => ({
    logs: failover.states.map((state) => state!.chosen.map(describeValue).join()),
    balances: failover.states.map((state) => state!.balance),
    first: failover.decisions[0]!.node,
  }));
  expect([first, ...new Set(logs), ...new Set(balances)]).toEqual([0, "pay 80,pay 80,pay 60", 360]);
  expect(textOf("running-after")).toMention(balances[0]);
});

test("a duplicate gets the stored answer, and an older one gets none", async () => {
  const answers = await read(({ applySlot, multiPaxosAmong }) => {
    let state = multiPaxosAmong([0]).initial(0);
    const [first, second] = [0, 1].map((sequence) => ({ client: 1, sequence, amount: 300 }));
    return [first!, first!, second!, second!, first!].map((command) => {
      const step = applySlot(state, command);
      ({ state } = step);
      return step.effects.flatMap((effect) => (effect.kind === "decide" ? [effect.decision.answer] : []))[0];
    });
  });
  expect(answers).toEqual(["paid", "paid", "refused", "refused", null]);
});

test.each([1, 2, 3, 4, 5, 8])("all %i nodes apply a payment over a lossy network", async (size) => {
  const { balances, violation } = await read(
    ({ simulate, multiPaxosAmong, nodes, submit, pay80, logSafety }, _, count) => {
      const { states, violation } = simulate({
        protocol: multiPaxosAmong(nodes(count)),
        nodes: count,
        seed: count,
        properties: logSafety,
        network: {
          latency: { kind: "constant", latency: 5_000 },
          loss: 0.2,
          duplication: 0.2,
          ordering: "any",
        },
        schedule: [1_000, 2_000, 3_000].flatMap((ms) => submit(ms, pay80, ...nodes(count))),
        untilTime: 5_000_000,
      });
      return { balances: states.map((state) => state!.balance), violation };
    },
    size,
  );
  expect([violation, ...new Set(balances)]).toEqual([null, 420]);
});

test("the listing passes its check", async () => {
  expect(await read(({ verdict }) => verdict.verdict)).toBe("passed");
});

test("of the three improvements, only the later announcement is safe", async () => {
  await expectEditsInTurn("05b-multi-paxos-in-code", {
    suggestedIn: "improvements",
    shownBy: "minimal-check",
    edits: [
      {
        cell: "log-acceptor",
        replace: "votesFrom(state, firstSlot)",
        by: "votesFrom(state, Math.max(firstSlot, state.chosen.length))",
        describedAs: "`Math.max(firstSlot, state.chosen.length)`",
        shows: /^Violated/m,
      },
      {
        cell: "log-node",
        replace: "votes === before.votes",
        by: "Object.keys(votes).length === Object.keys(before.votes).length",
        shows: /^Violated/m,
      },
      {
        cell: "log-leader",
        replace: "step.state.chosen.length === state.chosen.length",
        by: "true",
        shows: /No violation found in Multi-Paxos\./,
      },
    ],
  });
  expect(correctChoice("ask-short-promise")).toBe(
    "No, because the candidate may take those slots to be free.",
  );
}, 300_000);

test("a restarted follower catches up on 5,000 slots in one step", async () => {
  const applied = await read(({ onEntries, multiPaxosAmong }) => {
    const values = Array.from({ length: 5_000 }, () => "no-op" as const);
    const entries = { kind: "entries", ballot: { round: 1, node: 0 }, firstSlot: 0, values } as const;
    return onEntries(multiPaxosAmong([0, 1, 2]).initial(1), entries).state.chosen.length;
  });
  expect(applied).toBe(5_000);
});
