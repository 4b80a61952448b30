/** The proof of the opening game: what the player is asked for can be done in the stated taps, and a bounce cannot be won. */
import { expect, test } from "vitest";
import { answerTo, rounds } from "../../../../src/course/repair/index.ts";
import {
  beatFor,
  beatsBefore,
  briefingOn,
  canEnd,
  challenges,
  defeatOf,
  factsOf,
  finalSheet,
  momentIn,
  sheetInPlay,
  solutionOf,
  testOf,
  type Beat,
  type Position,
} from "../../../../src/course/repair/play/index.ts";
import { after, tapsAt } from "../../../../src/course/repair/play/position.ts";
import { createRandom, dataKey } from "../../../../src/protocols/core/index.ts";
import { attempt, runOf } from "../../../../src/tools/board/index.ts";
import { tableFor } from "../support.ts";
import { beats, nameOf, tablesBefore } from "./support.ts";

const stated: Record<string, readonly ["won" | "bounces", number]> = {
  "1a": ["won", 2],
  "All three.": ["bounces", 1],
  "Bandra’s, because Bandra chairs the meeting.": ["bounces", 1],
  "Any two of the three.": ["bounces", 3],
  "Any two, or Bandra’s alone.": ["won", 2],
  "2a": ["won", 2],
  "No, a vote is final.": ["bounces", 1],
  "Yes, for any plan.": ["won", 1],
  "Only for the same plan, or for the cheaper one, the pumps.": ["bounces", 2],
  "3a": ["won", 4],
  "3b": ["bounces", 2],
  "Propose its own plan anyway.": ["won", 3],
  "Give up.": ["bounces", 1],
  "Give way only to the drains, which are more urgent.": ["won", 3],
  "Propose the plan that it has heard of.": ["bounces", 3],
  "4a": ["won", 6],
  "4b": ["won", 3],
  "Only in #1, which came first.": ["bounces", 1],
  "Until it answers a newer attempt.": ["bounces", 5],
  "Until it votes in a newer attempt.": ["won", 3],
  "5a": ["won", 4],
  "5b": ["bounces", 3],
  "The one from the older attempt.": ["won", 3],
  "The one for the cheaper plan, the pumps.": ["won", 3],
  "The one from the newer attempt.": ["bounces", 3],
  "Neither: it should give up.": ["bounces", 1],
};

/** Every position that these steps lead to, breadth first. */
function reachable(start: Position, successors: (position: Position) => readonly Position[]) {
  const [seen, queue] = [new Set<string>(), [start]];
  for (const position of queue) {
    for (const next of successors(position)) {
      const key = dataKey(next.state);
      if (!seen.has(key)) queue.push(next);
      seen.add(key);
    }
  }
  return queue;
}

/** The reference knows nothing of the sheet. It delivers any message, including a reply that it has held back. */
const canBeWon = ({ model, aim }: Beat): boolean =>
  reachable(runOf(model), (position) =>
    position.state.inFlight.flatMap((one) => attempt(position, { kind: "deliver", ...one }) ?? []),
  ).some((position) => aim(factsOf(position)));

/** The positions after a tap on each button that the sheet has. */
function tapped(beat: Beat, position: Position): readonly Position[] {
  const tapLength = position.steps.length - beat.model.startAfter!.length;
  return sheetInPlay(beat, position, Math.min(tapLength, 1)).targets.map(({ item }) =>
    after(position, item.tap),
  );
}

test("every beat is stated", () => expect(Object.keys(beats)).toEqual(Object.keys(stated)));

test.each(Object.entries(stated))("%s: %j", (name, [outcome, count]) => {
  const beat = beats[name]!;
  const way = solutionOf(beat);
  const isWon = beat.aim(factsOf(runOf(beat.model, way.flat())));
  expect([isWon ? "won" : "bounces", way.length], way.map(nameOf).join(" ")).toEqual([outcome, count]);
  if (!isWon) expect(canBeWon(beat)).toBe(false);
});

test.each(Object.keys(stated))(
  "%s: a hint leads on while play goes on, and nothing does once it has stopped",
  (name) => {
    const beat = beats[name]!;
    const stateOf = (position: Position) => momentIn(beat, position).state;
    const onward = (position: Position) => (stateOf(position) === "playing" ? tapped(beat, position) : []);
    for (const position of reachable(runOf(beat.model), onward)) {
      const { state, says } = momentIn(beat, position);
      if (state === "lost") {
        expect(says).toBe(beat.deadEnd);
        const later = reachable(position, (one) => tapsAt(one).map((tap) => after(one, tap)));
        expect(later.some((one) => (beat.bounces ?? beat.aim)(factsOf(one)))).toBe(false);
      }
      if (state !== "playing") continue;
      const hinted = after(position, solutionOf(beat, position)[0]!);
      expect(onward(position).map((next) => dataKey(next.state))).toContain(dataKey(hinted.state));
      expect(stateOf(hinted)).not.toBe("lost");
    }
  },
);

test.each(challenges)("Paxos without the $slug rule breaks in $par moves, and in no fewer", (challenge) => {
  const beat = beatFor({ challenge });
  const way = solutionOf(beat);
  expect(way.length, way.map(nameOf).join(" ")).toBe(challenge.par);
  const end = way.reduce((position, tap) => {
    const next = after(position, tap);
    expect(tapped(beat, position).map(({ state }) => state)).toContainEqual(next.state);
    return next;
  }, runOf(beat.model));
  expect(end.broken).not.toBeNull();
});

/** Whether the beat ends as the verdict says. */
function expectDefeat(earlier: readonly string[], table: string): string {
  const tables = [...earlier, table];
  const verdict = answerTo({ level: 0, tables });
  if (verdict.kind === "holds") return verdict.kind;
  const beat = defeatOf(verdict, tables);
  const way = solutionOf(beat);
  const end = runOf(beat.model, way.flat());
  expect(factsOf(end).signed, table).toHaveLength({ unsafe: 2, stuck: 0, rigged: 1 }[verdict.kind]);
  expect(finalSheet(end, 0, true).columns.length).toBeGreaterThan(0);
  expect(momentIn(beat, end).says, table).toMatch(/^(?:Colaba|Dadar|Bandra|Kurla|Andheri) has /);
  expect(way.length, `${table} leaves nothing to tap`).toBeGreaterThan(0);
  return verdict.kind;
}

test.each([1, 2, 3])("a random typed rule of round %i is defeated by the player's own last tap", (round) => {
  const random = createRandom(round, "tables");
  const { inputs, results } = rounds[round - 1]!.rule;
  const kinds = Array.from({ length: 60 }, () =>
    expectDefeat(tablesBefore(round), inputs.map(() => random.pick([...results.keys()])).join("")),
  );
  expect(kinds).toContain("stuck");
});

test.each([
  [3, '"drains"', "rigged"],
  [4, "true", "unsafe"],
  [4, "false", "stuck"],
  [4, "attempt > answered", "stuck"],
  [4, "!vote && attempt >= answered", "stuck"],
  [4, "attempt >= answered - 1", "unsafe"],
  [4, "attempt >= answered || !vote", "unsafe"],
  [4, "attempt >= answered || vote?.plan === plan", "unsafe"],
  [4, "attempt >= answered || attempt > 3", "unsafe"],
  [4, "String(attempt) >= String(answered)", "unsafe"],
  [4, "attempt >= answered && attempt < 11", "stuck"],
  [4, "attempt >= answered && (!vote || vote.plan === plan)", "stuck"],
  [5, "own", "unsafe"],
  [5, "b.plan", "unsafe"],
  [5, "String(a.attempt) > String(b.attempt) ? a.plan : b.plan", "unsafe"],
  [5, "b.attempt > a.attempt ? b.plan : null", "stuck"],
] as const)("in round %i, the player finishes the attack on %s", (round, line, kind) => {
  expect(expectDefeat(tablesBefore(round), tableFor(rounds[round - 1]!, line))).toBe(kind);
});

test.each([
  ["attempt === answered", 2],
  // No voter turns from the pumps of #2 to the drains of #3, so the attack of round 5 cannot be played.
  ["attempt >= answered && (!vote || vote.plan === plan || attempt - vote.attempt > 1)", 1],
])("after the unusual rule %s, its own test and %i beats of round 5 can be played", (line, count) => {
  const tables = [...tablesBefore(4), tableFor(rounds[3]!, line)];
  expect(canEnd(testOf(tables))).toBe(true);
  expect(beatsBefore(tables)).toHaveLength(count);
});

test("any stored tables, even those that could never have passed, lead to a round's cards", () => {
  const random = createRandom(1, "stored");
  for (let trial = 0; trial < 40; trial++) {
    const tables = rounds
      .slice(0, 1 + (trial % 4))
      .map(({ rule }) => rule.inputs.map(() => random.pick([...rule.results.keys()])).join(""));
    const ends = beatsBefore(tables).map((beat) => runOf(beat.model, solutionOf(beat).flat()));
    const { position } = briefingOn(tables, ends.at(-1));
    expect(finalSheet(position, 0, true).rows, tables.join()).toHaveLength(3);
  }
});
