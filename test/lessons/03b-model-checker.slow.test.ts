import type * as Verify from "paxoslab/verify";
import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { roundTo } from "./support/mention.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("03b-model-checker", {
  "doubled-you": safeAnd("Kurla", "proposes"),
});

test("replying before writing is found only by a model that crashes within a step", async () => {
  expect(await read(({ failure }) => failure)).toBeNull();
  expect(await read(({ betweenSteps }) => betweenSteps.outcome.kind)).toBe("held");
  expect(await read(({ withinSteps }) => withinSteps.outcome.kind)).toBe("violated");
  expect(correctChoice("ask-hasty-between")).toBe(
    "no run that loses a promise, and none that chooses two values",
  );
});

test("the random runs crash nodes within steps too", async () => {
  expect(await read(({ asStorms, replyFirstModel }) => asStorms(replyFirstModel).strikes)).toBeGreaterThan(0);
});

test("the properties hold in every state of the small model", async () => {
  const { kind, states } = await read(({ withRequests }) => ({
    kind: withRequests.outcome.kind,
    states: withRequests.report.states,
  }));
  expect(kind).toBe("held");
  expect(textOf("ask-model-covers")).toMention(roundTo(states, 1000));
});

test("a learner that waits for four votes passes vacuously, after thousands of states", async () => {
  const { text, states } = await read(async ({ withoutDecisions }, { load }) => {
    const { resultText } = await load<typeof Verify>("paxoslab/verify");
    return { text: resultText(withoutDecisions), states: withoutDecisions.report.states };
  });
  expect(text).toMatch(/^Held, vacuously/m);
  expect(states).toBeGreaterThan(2000);
});

test("none of the four bugs shows with two ballots alone, even if a message is lost", async () => {
  const outcomes = await read(async ({ mistakes, search, modelWith }) => {
    const kinds = [];
    for (const mistake of Object.keys(mistakes) as (keyof typeof mistakes)[])
      for (const loss of [0, 1]) kinds.push((await search(modelWith(mistake, { loss }))).outcome.kind);
    return kinds;
  });
  expect(new Set(outcomes)).toEqual(new Set(["held"]));
  expect(correctChoice("ask-model-covers")).toBe("A message is never delivered.");
});

test("a duplicate, a third ballot or a crash exposes each bug", async () => {
  const outcomes = await read(async ({ search, modelWith, verdicts }) =>
    [
      await search(modelWith("counts a promise twice", { duplicate: 1 })),
      await search(modelWith("counts promises for old ballots", { ballots: 3 })),
      verdicts["3 ballots"],
      await search(modelWith("never writes to its disk", { crashes: 1 })),
    ].map(({ outcome }) => outcome.kind),
  );
  expect(outcomes).toEqual(["violated", "violated", "violated", "violated"]);
});

test("FIFO links hide the acceptor that does not raise its promise", async () => {
  const kinds = await read(({ verdicts }) => Object.values(verdicts).map(({ outcome }) => outcome.kind));
  expect(kinds).toEqual(["held", "violated", "held"]);
  expect(correctChoice("ask-careless")).toBe(
    "*held*, because each *accept* now arrives after the *prepare* of its ballot",
  );
});

test("raising any one bound multiplies the number of states", async () => {
  const { none, ...raised } = await read(({ stateCounts }) => stateCounts);
  const [duplicate, ballot] = [raised["a duplicate"]!, raised["a third ballot"]!];
  expect(Math.min(...Object.values(raised))).toBe(duplicate);
  expect(textOf("explosion-after")).toMentionInOrder(
    none,
    duplicate / none!,
    ballot / none!,
    roundTo(ballot, 1000),
  );
});

test("after a lost message, a decision is certain only if timers fire", async () => {
  expect(await read(({ withoutRetries }) => withoutRetries.outcome.kind)).toBe("violated");
  expect(await read(({ withRetries }) => withRetries.outcome.kind)).toBe("held");
});

test("without timers, agreement holds and some run decides, but not every run", async () => {
  const verdict = await read(async ({ search, lossy }, { load }) => {
    const { resultText } = await load<typeof Verify>("paxoslab/verify");
    return resultText(await search({ ...lossy, eventually: [], timers: "off" }));
  });
  expect(verdict).toMatch(/^Held: /m);
  expect(correctChoice("ask-sometimes-eventually")).toBe("agreement and *sometimes*, but not *eventually*");
});

test("promisesAreKept remembers the highest promise when a lower one follows", async () => {
  const remembered = await read(({ promisesAreKept }) =>
    [2, 1].reduce(
      (memory, round) =>
        promisesAreKept.observe(memory, 0, {
          kind: "send",
          to: 1,
          message: { kind: "promise", ballot: { round, node: 1 }, accepted: null },
        }),
      promisesAreKept.initial,
    ),
  );
  expect(remembered.promised[0]).toEqual({ round: 2, node: 1 });
});

test("no bug shows with one ballot, and each does with the bound that the lesson names", async () => {
  const needs = {
    "counts a promise twice": { "duplicated messages": 1 },
    "counts promises for old ballots": { ballots: 3 },
    "accepts without raising its promise": { ballots: 3 },
    "never writes to its disk": { crashes: 1 },
  };
  const settings = Object.entries(needs).flatMap(([bug, bound]) => [
    { knobs: { bug, ballots: 1 } },
    { knobs: { bug, ...bound } },
  ]);
  const runs = await rerun(["bounds-lab"], settings);
  expect(runs.map(({ shown }) => /^(Held|Violated)/m.exec(shown)?.[1])).toEqual(
    Object.keys(needs).flatMap(() => ["Held", "Violated"]),
  );
});
