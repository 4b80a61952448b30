import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { checksOf, type CourseCase, type Functions } from "../../../src/judge/core/course-check.ts";
import {
  callsOf,
  complaint,
  exerciseOfFunctions,
  type AnyExercise,
  type Outcome,
} from "../../../src/judge/core/index.ts";
import { judged } from "./bank.ts";

const counter = {
  initial: () => ({ sum: 0 }),
  add: ({ sum }: { sum: number }, amount: number) => ({ sum: sum + amount }),
  read: ({ sum }: { sum: number }) => sum,
  length: (list: readonly number[]) => list.length,
};

type Check = CourseCase<typeof counter>["run"];

function outcomeOf(run: Check, changes: Functions): Outcome {
  const exercise = exerciseOfFunctions<Functions>("counter", {
    answers: Object.fromEntries(Object.keys(counter).map((name) => [name, v.any()])),
    cases: checksOf(
      [{ name: "counts", points: 1, why: "", run: run as CourseCase<Functions>["run"] }],
      counter,
    ),
    mutants: [],
  });
  return judged(exercise as unknown as AnyExercise, { ...counter, ...changes }, { seed: 1 }).cases[0]!
    .outcome;
}

/** Adds 1 so many times, and reads the counter after each. */
const countsTo =
  (limit: number): Check =>
  ({ initial, add, read }) => {
    let state = initial();
    for (let count = 1; count <= limit; count++) {
      state = add(state, 1);
      if (!(read(state) >= count)) return `The counter is below ${count}.`;
    }
    return null;
  };

it.each<readonly [string, Functions]>([
  [
    "other fields",
    {
      initial: () => ({ a: { b: 0 } }),
      add: (s: { a: { b: number } }, n: number) => ({ a: { b: s.a.b + n } }),
      read: (s: { a: { b: number } }) => s.a.b,
    },
  ],
  [
    "an array",
    { initial: () => [], add: (s: number[], n: number) => [...s, n], read: (s: number[]) => s.length },
  ],
  ["a number", { initial: () => 0, add: (s: number, n: number) => s + n, read: (s: number) => s }],
])("a course's check accepts a solution whose state consists of %s", (_, own) => {
  expect(outcomeOf(countsTo(3), own)).toEqual({ kind: "passed" });
});

it("a course's check rejects a non-state result whose type differs from the reference's", () => {
  const outcome = outcomeOf(countsTo(3), { read: ({ sum }: { sum: number }) => String(sum) });
  expect(complaint(outcome)).toBe('read({ sum: 1 }) returned "1": expected number, received string.');
});

it("a course's check may modify an argument between two calls", () => {
  const grows: Check = ({ length }) => {
    const list = [1];
    length(list);
    list.push(2);
    return length(list) === 2 ? null : "The length is wrong.";
  };
  expect(outcomeOf(grows, {})).toEqual({ kind: "passed" });
  expect(callsOf(outcomeOf(grows, { length: () => 1 }))).toEqual([
    "length([1]); // 1",
    "console.log(length([1, 2]));",
    "// returned: 1",
  ]);
});

describe("a failed check prints", () => {
  const stuckAt = (max: number): readonly string[] =>
    callsOf(outcomeOf(countsTo(99), { read: ({ sum }: { sum: number }) => Math.min(sum, max) }));

  it("all calls if there are few", () => {
    expect(stuckAt(1)).toEqual([
      "const r1 = initial();",
      "const r2 = add(r1, 1);",
      "read(r2); // 1",
      "const r3 = add(r2, 1);",
      "console.log(read(r3));",
      "// returned: 1",
    ]);
  });

  it("only the calls that the last one depends on if there are more", () => {
    expect(stuckAt(9).filter((line) => line.includes("read("))).toEqual(["console.log(read(r11));"]);
  });

  it("the last call with its state written out if that chain is long", () => {
    expect(stuckAt(80)).toEqual(["console.log(read({ sum: 81 }));", "// returned: 80"]);
  });
});
