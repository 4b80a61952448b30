import { lockedAlone } from "../support/fixtures/scenarios/byzantine/locked-alone.ts";
import { chainRules, type ChainChoices } from "../../src/course/scenarios/byzantine/branches.ts";
import { expect, test } from "vitest";
import { safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { expectEdits } from "./support/suggested-edits.ts";

const { read, textOf, correctChoice } = await runLesson("09b-hotstuff", { "vote-early": safe });

test("Andheri receives the same three messages in both worlds, and only the second has a commit", async () => {
  const [first, second] = await read(({ worlds, andheri }) =>
    worlds.map(({ trace, decisions, states }) => ({
      received: trace.events.flatMap((event) =>
        event.kind === "deliver" && event.node === andheri
          ? [{ at: event.at, from: event.from, message: event.message }]
          : [],
      ),
      commits: decisions.map(({ node, decision }) => [trace.names[node], decision]),
      locked: trace.names.filter((_, node) => states[node]!.lock !== null),
    })),
  );
  expect(first!.received).toEqual(second!.received);
  expect(textOf("worlds-after")).toMention(first!.received.length);
  expect(first).toMatchObject({ commits: [], locked: ["Andheri"] });
  expect(second).toMatchObject({ commits: [["Bandra", "drains"]], locked: ["Bandra", "Kurla", "Andheri"] });
  expect(correctChoice("locked-question")).toBe(
    "No, because the drains may have been committed without your knowing.",
  );
});

test("a lock that only Andheri holds defeats Kurla with two rounds, but not with three", async () => {
  const [two, three] = await read(({ hiddenLock }, { whoSent }) =>
    [2, 3].map((rounds) => {
      const { trace, decisions } = hiddenLock(rounds, 300);
      return {
        voters: whoSent(trace, { kind: "vote", view: 2, round: 1 }).toSorted(),
        committed: [...new Set(decisions.map(({ decision }) => decision))],
      };
    }),
  );
  expect(two).toEqual({ voters: ["Dadar", "Kurla"], committed: [] });
  expect(three).toEqual({ voters: ["Andheri", "Dadar", "Kurla"], committed: ["drains"] });
});

test("with two certificates, Bandra's late vote gives Kurla the next hidden lock", () => {
  const twoChain: ChainChoices = {
    locks: ({ b2 }) => b2,
    commits: ({ b2, b1 }) => (b1?.view === b2.view - 1 ? b1 : null),
  };
  expect(lockedAlone.run({ rules: chainRules(twoChain) }).summary.views.slice(0, 2)).toMatchObject([
    { leader: "Kurla", refusedBy: ["Andheri"] },
    { leader: "Andheri", refusedBy: ["Kurla"] },
  ]);
  expect(correctChoice("skip-wait-question")).toBe("You hold a QC from view 8.");
});

test("two certificates are enough for safety", async () => {
  const branches = new URL("../../dist/course/scenarios/byzantine/branches.js", import.meta.url).href;
  const verdict = await read(async ({ forkingLeaderModel, verifyInStages }, { load }, url) => {
    const scenarios = await load<{ chainRules: typeof chainRules }>(url);
    const rules = scenarios.chainRules({
      locks: ({ b2 }) => b2,
      commits: ({ b2, b1 }) => (b1?.view === b2.view - 1 ? b1 : null),
    });
    const model = forkingLeaderModel(rules, { blocks: 8 });
    return (await verifyInStages([{ name: "two certificates", model }])).verdict;
  }, branches);
  expect(verdict).toBe("passed");
});

test("without faults, every replica commits the drains", async () => {
  const committed = await read(({ faultFree }) => faultFree.decisions.map(({ decision }) => decision));
  expect(committed).toEqual(["drains", "drains", "drains", "drains"]);
});

test("a view change takes about n² messages in PBFT and 4n in HotStuff", async () => {
  const [ten, twentyTwo] = await read(({ changes }, { meanOf }) =>
    [10, 22].map((nodes) => meanOf(changes, { protocol: "PBFT", nodes }, "messages")),
  );
  expect(2 ** (Math.log(twentyTwo! / ten!) / Math.log(22 / 10)), "growth per doubling").toBeCloseTo(4, 0);
  const hotStuff = await read(({ changes }, { meanOf }) =>
    meanOf(changes, { protocol: "HotStuff", nodes: 22 }, "messages"),
  );
  expect(textOf("bill-changes-after")).toMention(hotStuff / 22);
});

test("Kurla has executed the drains, so voting against the lock breaks agreement", async () => {
  expect(await read(({ twoBranches }) => twoBranches.run().summary.executed["Kurla"])).toEqual(["drains"]);
  expect(
    await read(({ twoBranches }) => twoBranches.run({ rules: { safeNode: () => true } }).summary.problem),
  ).not.toBeNull();
});

test("a certificate from a gap releases a lock, whereas a later view alone does not", async () => {
  const votes = await read(({ hotStuffRules, blockOn, qcOf, block1, block2 }) =>
    [block2, null].map((parent) =>
      hotStuffRules.safeNode(blockOn(parent, 5) as never, qcOf(block1) as never, {} as never),
    ),
  );
  expect(votes).toEqual([true, false]);
  expect(correctChoice("gap-question")).toBe("It votes, because the QC in block 5 is later than its lock.");
});

test("the listed rules pass the check, and each suggested edit fails it as described", async () => {
  expect(await read(({ hotStuffCheck }) => hotStuffCheck.verdict)).toBe("passed");
  await expectEdits("09b-hotstuff", {
    suggestedIn: "hotstuff-edits",
    shownBy: "hotstuff-forks",
    edits: [
      { replace: "b2.justify", by: "null" },
      { replace: "isChildOfLock || hasLaterQC", by: "true" },
      { replace: "block.view > vheight", by: "block.view >= vheight" },
      { replace: "&& b0.view === b2.view - 2", by: "" },
    ].map((edit) => ({ cell: "hotstuff-rules", shows: /Violated: log agreement/, ...edit })),
  });
});
