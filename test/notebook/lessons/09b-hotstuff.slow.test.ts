import type * as Scenarios from "paxoslab/scenarios";
import type * as Verify from "paxoslab/verify";
import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("09b-hotstuff");

test("HotStuff takes more message delays than PBFT, which takes one more than Multi-Paxos", async () => {
  const [paxos, pbft, hotStuff, relayed] = await read(({ cost }, { meanOf }) =>
    ["Multi-Paxos", "PBFT", "HotStuff", "HotStuff, votes to the next leader"].map((protocol) =>
      meanOf(cost, { protocol, f: 2 }, "delays"),
    ),
  );
  expect(hotStuff).toBeGreaterThan(pbft!);
  expect(correctChoice("hotstuff-question")).toBe("No, it answers later.");
  expect(pbft).toBe(5);
  expect(correctChoice("bill-question")).toBe("five");
  expect(textOf("bill-question")).toMentionInOrder(paxos, pbft);
  expect(textOf("bill-after")).toMentionInOrder(hotStuff, relayed);
});

test("Kurla has executed the drains, so voting against the lock breaks agreement", async () => {
  expect(await read(({ twoBranches }) => twoBranches.run().summary.executed["Kurla"])).toEqual(["drains"]);
  expect(
    await read(({ twoBranches }) => twoBranches.run({ rules: { safeNode: () => true } }).summary.problem),
  ).not.toBeNull();
});

test("two certificates are enough for safety", async () => {
  const outcome = await read(async ({ bothRules }, { load }) => {
    const { branchesModel } = await load<typeof Scenarios>("paxoslab/scenarios");
    const { verify } = await load<typeof Verify>("paxoslab/verify");
    return (await verify(branchesModel(bothRules["two certificates"]!))).outcome.kind;
  });
  expect(outcome).toBe("held");
});

test("with two certificates honest leaders refuse each other, and with three nobody refuses", async () => {
  const { withTwo, withThree } = await read(({ withTwo, withThree }) => ({
    withTwo: withTwo!.views,
    withThree: withThree!.views,
  }));
  expect(withTwo.slice(0, 2)).toMatchObject([
    { leader: "Kurla", refusedBy: ["Andheri"] },
    { leader: "Andheri", refusedBy: ["Kurla"] },
  ]);
  expect(correctChoice("alone-question")).toBe("No.");
  expect(withThree.flatMap(({ refusedBy }) => refusedBy)).toEqual([]);
});

test("messages grow quadratically in PBFT and linearly in the others", async () => {
  const exponents = await read(({ cost }, { meanOf }) =>
    ["PBFT", "HotStuff", "Multi-Paxos"].map((protocol) => {
      const growth = (measure: "messages" | "nodes") =>
        Math.log(meanOf(cost, { protocol, f: 4 }, measure) / meanOf(cost, { protocol, f: 2 }, measure));
      return Math.round(growth("messages") / growth("nodes"));
    }),
  );
  expect(exponents).toEqual([2, 1, 1]);
});

test("checking signatures is what limits PBFT's throughput", async () => {
  const speedUp = await read(({ sweepHere, byzantineCost, cost }, { meanOf }) => {
    const free = sweepHere(byzantineCost, { seeds: 1, set: { protocol: ["PBFT"], f: [2], check: [0] } });
    return meanOf(free, { f: 2 }, "throughput") / meanOf(cost, { protocol: "PBFT", f: 2 }, "throughput");
  });
  expect(textOf("bill-after")).toMention(Math.floor(speedUp));
});

test("a view change takes about n² messages in PBFT and 4n in HotStuff", async () => {
  const [ten, twentyTwo] = await read(({ changes }, { meanOf }) =>
    [10, 22].map((nodes) => meanOf(changes, { protocol: "PBFT", nodes }, "messages")),
  );
  expect(2 ** (Math.log(twentyTwo! / ten!) / Math.log(22 / 10)), "growth per doubling").toBeCloseTo(4, 0);
  expect(correctChoice("changes-question")).toBe("four times as many");
  const hotStuff = await read(({ changes }, { meanOf }) =>
    meanOf(changes, { protocol: "HotStuff", nodes: 22 }, "messages"),
  );
  expect(textOf("bill-changes-after")).toMention(hotStuff / 22);
});
