import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("02b-why-it-is-right");

test("every majority makes the last ballot propose the drains", async () => {
  const ladders = await read(({ majorities, ladder }) => majorities.map((quorum) => ladder(quorum).text));
  for (const text of ladders) expect(text).toMatch(/must propose drains[^.]+\.$/);
  expect(textOf("ballot-rows-after")).toMention(ladders.length);
});

test("the premise of each of the proof's four steps is necessary", async () => {
  const outcomes = await read(({ results }) => Object.values(results).map(({ outcome }) => outcome.kind));
  expect(outcomes).toEqual(["held", "violated", "violated", "violated", "violated"]);
  expect(correctChoice("invariant-question")).toBe("all four");
});

test("an acceptor is safe if it either raises its promise or keeps its highest vote", async () => {
  const outcomes = await read(({ acceptorDesigns }) =>
    Object.entries(acceptorDesigns).map(([acceptor, { outcome }]) => [acceptor, outcome.kind]),
  );
  expect(outcomes).toEqual([
    ["last vote, promise raised", "held"],
    ["last vote, promise not raised", "violated"],
    ["highest vote, promise not raised", "held"],
  ]);
  expect(correctChoice("ask-highest-vote")).toBe("No, because its promises still report its highest vote.");
});

test("taking the first report fails in only a few of a thousand random runs", async () => {
  const failures = await read(({ faultRuns }) => faultRuns.failingSeeds.length);
  expect(failures).toBeGreaterThan(0);
  expect(failures).toBeLessThan(50);
  expect(correctChoice("ask-hunt-first-report")).toBe("in fewer than 50");
  expect(textOf("replay")).toMention(failures);
});

test("two phase 2 quorums need not intersect", async () => {
  const outcome = await read(
    async ({ checkVariant, singletonQuorums }) =>
      (await checkVariant({}, { ...singletonQuorums, isPhase1Quorum: (acceptors) => acceptors.length === 3 }))
        .outcome,
  );
  expect(outcome).toEqual({ kind: "held" });
});
