import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Run } from "../../../src/judge/core/exercise.ts";
import { allOf, generated, ifSuspect } from "../../../src/judge/core/generated.ts";
import { callsOf, complaint, type AnyExercise, type Verdict } from "../../../src/judge/core/index.ts";
import { judged } from "./bank.ts";
import { correct, forgetful, timid, verdictOn, wallet, type Wallet } from "./wallet.ts";

const kinds = ({ cases }: Verdict): readonly string[] => cases.map(({ outcome }) => outcome.kind);

/** Judges the correct wallet with other checks. */
function verdictWith(...runs: readonly Run<Wallet>[]): Verdict {
  const cases = runs.map((run, index) => ({ name: `check ${index}`, points: 1, why: "", run }));
  return judged({ ...wallet, cases } as unknown as AnyExercise, correct, { seed: 1 });
}

it("generated checks pass a correct solution, whatever the representation of its state", () => {
  const rename = (state: object) => state as ReturnType<Wallet["open"]>;
  const own: Wallet = {
    open: (balance) => rename(new Map([["left", balance]])),
    pay(state, amount) {
      const left = (state as unknown as Map<string, number>).get("left")!;
      return amount <= left ? { state: own.open(left - amount), isPaid: true } : { state, isPaid: false };
    },
  };
  expect([verdictOn({}).points, verdictOn(own).points]).toEqual([8, 8]);
});

it("a generated check shrinks a failing history and prints its calls", () => {
  expect(callsOf(verdictOn(forgetful).cases[1]!.outcome).join("\n")).toMatchInlineSnapshot(`
    "const r1 = open(54);
    const r2 = pay(r1, 54);
    console.log(pay(r2.state, 18));
    // returned: { state: { balance: 54 }, isPaid: true }
    // expected: isPaid: false"
  `);
});

it("generated checks vary their inputs with the seed, but give the same score", () => {
  const verdicts = [1, 2, 3, 4, 5].map((seed) => verdictOn(timid, { seed }));
  expect(verdicts.map(({ points }) => points)).toEqual([1.5, 1.5, 1.5, 1.5, 1.5]);
  expect(new Set(verdicts.map(({ cases }) => complaint(cases[0]!.outcome))).size).toBeGreaterThan(3);
});

describe("a solution counts as unsafe", () => {
  it("if it violates an invariant", () => {
    expect(verdictOn(forgetful)).toMatchObject({ points: 4.5, harm: wallet.harm });
  });

  it("and not if it is only wrong", () => {
    expect(verdictOn(timid).harm).toBeNull();
  });
});

it("a generated check fails if no input covers its rule", () => {
  const suite = generated<Wallet, number, null>({
    labels: () => null,
    inputs: fc.nat(),
    count: 5,
    faults: {},
    play: (_, __, trial) => trial.covers("reached"),
  });
  const verdict = verdictWith(suite("reached"), suite("never reached"));
  expect(kinds(verdict)).toEqual(["passed", "failed"]);
  expect(complaint(verdict.cases[1]!.outcome)).toMatch(/^This could not be tested/);
});

describe("a solution's function that throws", () => {
  const throwing = (when: (balance: number) => boolean): Partial<Wallet> => ({
    pay(state, amount) {
      if (when(state.balance)) throw new Error("TODO");
      return correct.pay(state, amount);
    },
  });

  it("fails only its own rule if that happens rarely, and the printed calls catch the error", () => {
    const verdict = verdictOn(throwing((balance) => balance === 0));
    expect(kinds(verdict)).toEqual(["misbehaved", "passed", "passed"]);
    expect(callsOf(verdict.cases[0]!.outcome).join("\n")).toMatchInlineSnapshot(`
      "const r1 = open(54);
      const r2 = pay(r1, 54);
      try {
        console.log(pay(r2.state, 18));
      } catch (error) {
        console.log(String(error));
      }"
    `);
  });

  it("fails every rule that cannot be tested without it", () => {
    expect(kinds(verdictOn(throwing(() => true)))).toEqual(Array(3).fill("misbehaved"));
  });
});

it("a generated check stops shrinking after 300 attempts", () => {
  let plays = 0;
  const suite = generated<Wallet, readonly number[], null>({
    labels: () => null,
    // No element can be dropped, and fast-check would try to shrink each of them.
    inputs: fc.array(fc.nat(), { minLength: 200, maxLength: 200 }),
    count: 1,
    faults: {},
    play(_, numbers, trial) {
      plays++;
      trial.check("small", Math.min(...numbers) < 1_000, () => ({ sentence: "Too large.", expected: "" }));
    },
  });
  expect(kinds(verdictWith(suite("small")))).toEqual(["failed"]);
  // One more play finds the failure, and another records the smallest input.
  expect(plays).toBe(302);
});

describe("combining checks", () => {
  const passes: Run<Wallet> = () => null;
  const fails: Run<Wallet> = () => "Wrong.";
  const harms: Run<Wallet> = () => ({ sentence: "Unsafe.", costs: "half", calls: ["open(-1);"] });

  it("allOf prefers a finding that shows a safety violation", () => {
    expect(complaint(verdictWith(allOf(passes, fails, harms)).cases[0]!.outcome)).toBe("Unsafe.");
  });

  it("ifSuspect searches only after an earlier check has failed", () => {
    expect(kinds(verdictWith(passes, ifSuspect(harms)))).toEqual(["passed", "passed"]);
    expect(kinds(verdictWith(fails, ifSuspect(harms)))).toEqual(["failed", "failed"]);
  });
});
