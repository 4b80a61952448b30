import { expect, test } from "vitest";
import { playbackOf } from "../../../src/figures/player/player.ts";
import {
  acceptorThatWrites,
  soundEvening,
  strangeEvening,
  twoReports,
  unnamedEvening,
  type UnnamedRun,
} from "../../../src/course/scenarios/index.ts";
import { originOf } from "../../../src/engine/sim/index.ts";
import { acceptorRole, proposerRole } from "../../../src/protocols/single-decree/index.ts";

/** Each step at which the learner is told "Yes", by its number. All others are told "No". */
function verdicts({ run, right }: UnnamedRun): readonly (readonly [number, string])[] {
  const { situations } = playbackOf(run.trace, { title: "?", diagnose: right });
  return situations.flatMap(({ moves: [move] }, before) =>
    move?.mistake === undefined ? [] : [[before + 1, move.mistake] as const],
  );
}

test.each([
  ["a vote that is not reported", unnamedEvening(1), 12, "promises ballot 1:2 (“lamps” accepted at 1:0)"],
  ["a broken promise", unnamedEvening(2), 11, "refuses ballot 1:0"],
  ["a proposer that adopts the first reported vote", unnamedEvening(3), 20, "proposes “trees” at ballot 2:0"],
  ["a promise that is not raised", unnamedEvening(4), 7, "its disk then holds: promised 1:2"],
  [
    "a vote that is not written",
    { run: strangeEvening(), right: soundEvening },
    5,
    "writes that to its disk",
  ],
])("`diagnose` marks exactly one step as wrong in the run with %s", (_, evening, step, words) => {
  expect(verdicts(evening)).toEqual([[step, expect.stringContaining(words)]]);
});

test("`diagnose` reports a wrong state, not wrong messages, if only the state differs", () => {
  const usual = proposerRole<string>();
  const run = twoReports({
    proposer: {
      ...usual,
      onPropose(...question) {
        const { state, effects } = usual.onPropose(...question);
        return { state: { ...state, highest: null }, effects };
      },
    },
  });
  const [first] = verdicts({ run, right: originOf(twoReports().trace)!.protocol });
  expect(first).toEqual([
    1,
    expect.stringContaining("sends the same messages here, but ends up in a different state"),
  ]);
});

test("acceptorThatWrites passes identical objects to its predicate for unchanged state", () => {
  const accept = () => ({ kind: "accept", ballot: { round: 1, node: 0 }, value: "drains" }) as const;
  const voted = acceptorRole<string>().onAccept({ promised: null, accepted: null }, 0, accept(), []).state;
  const changes = acceptorThatWrites((before, after) => before !== after);
  expect(changes.onAccept(voted, 0, accept(), []).effects).toEqual([]);
  const promises = acceptorThatWrites((before, after) => before.promised !== after.promised);
  expect(promises.onAccept({ ...voted, accepted: null }, 0, accept(), []).effects).toEqual([]);
});
