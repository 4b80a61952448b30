import { expect, test } from "vitest";
import { safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("00-welcome", {
  "first-night": safe,
});

test("in the opening game, the warning to Andheri is lost", async () => {
  const trace = await read(({ floodTonight }) => floodTonight()[0].trace);
  const lost = trace.events.find((event) => event.kind === "drop")!;
  expect(textOf("first-night-after")).toMentionInOrder(trace.names[lost.node], trace.names[lost.to], "lost");
});

test("Kurla misses Bandra's warning and hears it from Andheri", async () => {
  const { names, events } = await read(({ firstRun }) => firstRun.trace);
  const lost = events.filter((event) => event.kind === "drop").find(({ node }) => node === 0)!;
  const heard = events.filter((event) => event.kind === "deliver").find(({ node }) => node === lost.to)!;
  expect(textOf("simulate-after")).toMentionInOrder(names[lost.to], "lost", names[heard.from]);
});

test("nodes that compare ballots as strings agree, but on the lower round", async () => {
  const verdicts = await read(({ boardsWith, isHigher }) =>
    boardsWith(isHigher).map((row) => row["verdict"]),
  );
  expect(verdicts).toEqual(["the higher ballot won", "the higher ballot won", "the lower ballot won!"]);
});

test("a repeated warning has no effect", async () => {
  const again = await read(({ step }) =>
    step({ isWarned: true }, { kind: "message", from: 0, message: { kind: "warning" } }, { self: 1, now: 0 }),
  );
  expect(again).toEqual({ state: { isWarned: true }, effects: [] });
});

test("some seeds leave a gate open, and seed 110 loses all of Bandra's messages", async () => {
  const { failing, kinds } = await read(({ failingSeeds, simulateFlood, step }) => ({
    failing: failingSeeds(step),
    kinds: simulateFlood(step, 0.3, 110).trace.events.map(({ kind }) => kind),
  }));
  expect(textOf("failing-seeds-after")).toMentionInOrder(failing.length, 110);
  expect(kinds.filter((kind) => kind === "drop")).toHaveLength(4);
  expect(kinds).not.toContain("deliver");
});

test("sending twice cures seed 110, and fails with seeds that passed before", async () => {
  const [before, after] = await read(({ failingSeeds, step, sendingTwice }) =>
    [step, sendingTwice].map(failingSeeds),
  );
  expect(after).not.toContain(110);
  expect(textOf("search-again")).toMentionInOrder(
    after!.length,
    after!.filter((seed) => !before!.includes(seed)).length,
  );
  expect(correctChoice("ask-seed-passes")).toBe("That one run of the new protocol succeeds, and no more.");
});
