import { expect, test } from "vitest";
import { safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("02b-why-it-is-right", {
  "by-hand-unasked": safeAnd("Bandra", "accepts “pumps” at ballot 1:2"),
});

test("of the four claims about the counter, only evenness is inductive", () => {
  const claims: Record<string, (counter: number) => boolean> = {
    "It is neither 3 nor 5.": (counter) => ![3, 5].includes(counter),
    "It is a multiple of 2.": (counter) => counter % 2 === 0,
    "It is none of 1, 3 and 5.": (counter) => ![1, 3, 5].includes(counter),
    "It is a multiple of 4.": (counter) => counter % 4 === 0,
  };
  const states = Array.from({ length: 41 }, (_, index) => index - 20);
  const inductive = Object.entries(claims)
    .filter(([, holds]) => holds(0) && states.every((counter) => !holds(counter) || holds(counter + 2)))
    .map(([claim]) => claim);
  expect(inductive).toEqual([correctChoice("ask-counter")]);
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

test("each diagnosis points to the step that breaks a rule", async () => {
  const diagnoses = [
    [12, "Colaba receives the prepare for ballot 1:2 .*nothing accepted yet"],
    [11, "Colaba .* it accepts “lamps” at ballot 1:0"],
    [20, "Dadar .*“trees” accepted at 1:1.* it proposes “lamps”"],
    [7, "Dadar .* it accepts “trees” at ballot 1:2"],
  ];
  const runs = await rerun(["unnamed-evenings"], knobAt("run", [1, 2, 3, 4]));
  for (const [nth, [step, narration]] of diagnoses.entries()) {
    expect(runs[nth]!.shown).toMatch(new RegExp(`^ *${step}\\. ${narration}`, "m"));
    expect(textOf("unnamed-evenings-after")).toContain(`${nth + 1}. In step ${step},`);
  }
});
