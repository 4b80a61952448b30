import { expect, test } from "vitest";
import { moveOnOverlay, moveOnPlan } from "../../../../src/lab/client/room/instructor/conduct.ts";
import type { InstructorView } from "../../../../src/lab/host/room.ts";

const viewWith = (fields: object) =>
  ({ question: null, shown: null, released: null, asked: [], ...fields }) as unknown as InstructorView;
const step = { title: "Step", place: null, question: null, own: null };
const choices = [{ choice: "yes", count: 1, isRight: true }];

test.each([
  [{ isOpen: true }, 1, "close question"],
  [{ choices }, 1, "show right answer"],
  [{ choices, isRightShown: true }, 1, "end question"],
  [{ choices }, -1, "open question again"],
  [{ isOpen: true }, -1, "open question again"],
  [
    { own: { choices: null }, choices: [{ choice: "a rude word", count: 1, isRight: false }] },
    1,
    "end question",
  ],
] as const)("on the poll %j, a press by %d sends %s", (question, by, kind) => {
  expect(moveOnOverlay(viewWith({ question }), by)?.move.kind).toBe(kind);
});

test("a step's own question is asked once, before the plan moves on", () => {
  const view = viewWith({ plan: { at: 0, steps: [{ ...step, own: { text: "Clear?" } }, step] } });

  expect(moveOnPlan(view, 1)?.move.kind).toBe("ask own");
  expect(moveOnPlan(viewWith({ ...view, asked: [{ own: { text: "Clear?" } }] }), 1)?.move).toEqual({
    kind: "step",
    step: 1,
  });
});

test("the key opens a closed exercise, but never its solution", () => {
  const plan = { at: 0, steps: [{ ...step, place: { kind: "exercise", slug: "acceptor" } }] };
  const moveWith = (exercises: string[]) => moveOnPlan(viewWith({ plan, released: { exercises } }), 1)?.move;

  expect(moveWith([])).toEqual({ kind: "release", what: "exercise", slug: "acceptor" });
  expect(moveWith(["acceptor"])).toEqual({ kind: "end workshop" });
});

test("a press too many can be taken back after the workshop has ended", () => {
  const view = viewWith({ plan: { at: 1, steps: [step, step] }, isOver: true });

  expect(moveOnPlan(view, 1)).toBeNull();
  expect(moveOnPlan(view, -1)?.move).toEqual({ kind: "step", step: 1 });
});
