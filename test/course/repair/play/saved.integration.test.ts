import { expect, test } from "vitest";
import { startingWith, type Move } from "../../../../src/course/repair/play/beat.ts";
import { momentIn, movesToSave, resumed, undone } from "../../../../src/course/repair/play/index.ts";
import { bothBegin } from "../../../../src/course/repair/play/script.ts";
import type { FundVote } from "../../../../src/course/repair/vote/protocol.ts";
import { runOf, withTap } from "../../../../src/tools/board/index.ts";
import { beats, nameOf, play } from "./support.ts";

const fourth = beats["4a"]!;
const from = (opening: readonly Move[]) => ({
  ...fourth,
  model: startingWith({ ...fourth.model, startAfter: [] }, opening),
});
const stored = <T>(moves: T): T => JSON.parse(JSON.stringify(moves));

test.each([
  [0, "B1"],
  [1, "K2"],
  [2, "B1 K1 K2"],
  [3, "K2? A2? B1"],
  [4, "B3? K3?"],
])("the attack of round index %i resumes after %s", (round, names) => {
  const attack = beats[`${round + 1}a`]!;
  const { beat, taps } = resumed(attack, round, stored(movesToSave(attack, round, play(attack, names).taps)));
  expect([beat, taps.map(nameOf).join(" ")]).toEqual([attack, names]);
});

const asked: Move[] = [...bothBegin, [0, "question", 1, 2, 3], [4, "question", 1, 2, 3]];

test.each([
  ["0.5.0", bothBegin, "B1? K1? K2?"],
  ["0.5.0", bothBegin, "A2?"],
  ["0.4.0", asked, "B1 K1"],
])(
  "a position of round 4 that %s saved opens as it was, and again after it is saved anew",
  (_, opening, names) => {
    const then = play(from(opening), names);
    const first = resumed(fourth, 3, stored(then.taps.reduce(withTap<FundVote>, [])));
    const second = resumed(fourth, 3, stored(movesToSave(first.beat, 3, first.taps)));
    for (const { beat, taps } of [first, second])
      expect(runOf(beat.model, taps.flat()).state).toEqual(then.position.state);
  },
);

test("one Undo leaves a position that an earlier release let the player lose several taps ago", () => {
  const beat = from(bothBegin);
  const { taps, position } = play(beat, "B1? K1? B1 K1 K2? A2?");
  expect(momentIn(beat, position).state).toBe("lost");
  expect(undone(beat, taps).map(nameOf)).toEqual(["B1?", "K1?", "B1"]);
});

test("moves that belong to another round are ignored", () => {
  expect(resumed(fourth, 3, play(beats["5a"]!, "B3?").taps)).toEqual({ beat: fourth, taps: [] });
});
