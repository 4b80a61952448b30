import { expect, test } from "vitest";
import { safe } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("12-notes-on-trial", {
  "kept-turn": safe,
});

test("counting silence or refusals as answers is unsafe", async () => {
  expect(await read(({ firstVersion }) => firstVersion(["promise", "timeout", "timeout"], 3))).toBe(true);
  const startsPhase2 = await read(({ secondVersion }) => [
    secondVersion(["promise", "timeout", "timeout"], 3),
    secondVersion(["promise", "refusal", "timeout"], 3),
  ]);
  expect(startsPhase2).toEqual([false, true]);
  expect(await read(({ replies }) => Object.values(replies).map(({ verdict }) => verdict))).toEqual([
    "unsafe",
    "unsafe",
    "sound",
  ]);
  expect(correctChoice("ask-replies")).toBe("A promise arrives, and then a refusal.");
});

test("asking only a majority is sound, and waiting for everybody gets stuck", async () => {
  expect(await read(({ three }) => Object.values(three).map(({ verdict }) => verdict))).toEqual([
    "sound",
    "stuck",
  ]);
  expect(correctChoice("ask-three")).toBe("Sound: any majority that accepts includes one of the three.");
});

test("keeping the old ballot of a repeated value passes the trial, but fails with four ballots", async () => {
  expect(await read(({ sameValue }) => sameValue["as written"].verdict)).toBe("sound");
  const verdicts = await read(({ replayBallots, attack, keepsSameValue, soundPaxosRules }) => {
    const run = [
      ...attack,
      { wants: "pumps", prepare: ["Kurla", "Andheri"], accept: ["Kurla"] },
      { wants: "drains", prepare: ["Bandra", "Andheri"], accept: ["Bandra", "Andheri"] },
      { wants: "pumps", prepare: ["Bandra", "Kurla"], accept: ["Bandra", "Kurla"] },
    ];
    return [keepsSameValue, soundPaxosRules.kept].map((rule) => replayBallots(run, rule).verdict);
  });
  expect(verdicts).toEqual([
    "Your run breaks the note: drains and pumps are chosen.",
    "Only one value is chosen: drains.",
  ]);
});

test("comparing ballots as strings gets stuck", async () => {
  expect(await read(({ asText }) => Object.values(asText).map(({ verdict }) => verdict))).toEqual([
    "stuck",
    "sound",
  ]);
  expect(correctChoice("ask-text")).toBe("Stuck: Bandra is refused in every round that it tries.");
});

test("overwriting an old vote is sound, and keeping the first one is unsafe", async () => {
  expect(await read(({ kept }) => Object.values(kept).map(({ verdict }) => verdict))).toEqual([
    "sound",
    "unsafe",
  ]);
});

test("failover by a monitor or by a majority vote is unsafe without fencing", async () => {
  expect(await read(({ monitor }) => Object.values(monitor).map(({ verdict }) => verdict))).toEqual([
    "unsafe",
    "unsafe",
    "sound",
  ]);
  expect(correctChoice("ask-monitor")).toBe("The order to switch Bandra off arrives late.");
});

test("without slots, each payment replaces the one before", async () => {
  expect(
    await read(({ unchecked }) => unchecked.states.map((state) => state?.acceptor.accepted?.value)),
  ).toEqual(["pay 150", "pay 150", "pay 150"]);
  expect(
    await read(({ committeeRun, payments, counted }) => committeeRun(payments, counted).violation),
  ).not.toBeNull();
  expect(correctChoice("ask-claim-role")).toBe("the last payment, because it has the highest ballot");
});

test("all ten mistakes break agreement, eight of them without a crash or a duplicate", async () => {
  const results = await read(({ found, faults }) =>
    Object.entries(found).map(([mistake, { outcome }]) => ({ outcome, needsFault: mistake in faults })),
  );
  for (const { outcome } of results)
    expect(outcome).toEqual({ kind: "violated", property: "at most one value is chosen" });
  expect(textOf("public")).toMention(results.length);
  expect(results.filter(({ needsFault }) => !needsFault)).toHaveLength(8);
});

test("two ballots expose a promise without a report, but not a proposer that takes the last report", async () => {
  const [withoutReport, lastReport] = await read(({ allRuns, mistakes }) =>
    Promise.all(
      ["promises without a report", "takes the last report"].map(
        async (bug) => (await allRuns(mistakes[bug]!, { ballots: 2 })).outcome.kind,
      ),
    ),
  );
  expect(withoutReport).toBe("violated");
  expect(lastReport).toBe("held");
});

test("the run of every bug has a faulty step for the learner to find", async () => {
  const withoutFaultyStep = await read(({ found, wrongStep }) =>
    Object.keys(found).filter((bug) => {
      const view = wrongStep(found[bug]);
      const moves = typeof view === "string" ? [] : view.playback.situations.flatMap((one) => one.moves);
      return moves.every(({ mistake }) => mistake === undefined);
    }),
  );
  expect(withoutFaultyStep).toEqual([]);
});

test("every bug in the menu has a run to step through", async () => {
  const bugs = await read(({ mistakes }) => Object.keys(mistakes));
  const runs = await rerun(["public-values"], knobAt("mistake", bugs));
  expect(new Set(runs.map(({ shown }) => shown)).size).toBe(bugs.length);
  for (const { shown } of runs) expect(shown).toMatch(/^ *5\. /m);
});
