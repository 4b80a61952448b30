/** A tiny stateful exercise for tests of the framework: a wallet pays an amount if and only if its balance covers it. */
import * as fc from "fast-check";
import * as v from "valibot";
import { exerciseOfFunctions } from "../../../src/judge/core/exercise.ts";
import { generated } from "../../../src/judge/core/generated.ts";
import type { AnyExercise, JudgeOptions, Verdict } from "../../../src/judge/core/index.ts";
import { ownState } from "../../../src/judge/core/shapes.ts";
import { judged } from "./bank.ts";

interface State {
  readonly balance: number;
}

export interface Wallet {
  readonly open: (balance: number) => State;
  readonly pay: (state: State, amount: number) => { readonly state: State; readonly isPaid: boolean };
}

export const correct: Wallet = {
  open: (balance) => ({ balance }),
  pay: ({ balance }, amount) => ({
    state: { balance: amount <= balance ? balance - amount : balance },
    isPaid: amount <= balance,
  }),
};

/** Wrong but safe: it never pays out its last coin. */
export const timid: Partial<Wallet> = {
  pay: (state, amount) => (amount === state.balance ? { state, isPaid: false } : correct.pay(state, amount)),
};

/** Unsafe: it never reduces its balance. */
export const forgetful: Partial<Wallet> = {
  pay: (state, amount) => ({ ...correct.pay(state, amount), state }),
};

const payments = generated<Wallet, readonly number[], { coin: number }>({
  labels: (random) => ({ coin: random.integer(1, 99) }),
  inputs: fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 8 }),
  count: 30,
  faults: { open: "pays", pay: "pays" },
  play({ open, pay }, coins, trial, { coin }) {
    let balance = 3 * coin;
    let state = open(balance);
    for (const amount of coins.map((count) => count * coin)) {
      const result = pay(state, amount);
      const isCovered = amount <= balance;
      const explain = () => ({
        sentence: `With a balance of ${balance}, it ${result.isPaid ? "pays" : "refuses"} ${amount}.`,
        expected: `isPaid: ${isCovered}`,
      });
      trial.check(isCovered ? "pays" : "refuses", result.isPaid === isCovered, explain);
      if (!result.isPaid) trial.covers("solvent");
      else trial.invariant("solvent", isCovered, explain);
      if (result.isPaid) balance -= amount;
      state = result.state;
    }
  },
});

// A verdict is displayed under the title of a catalogued exercise, so this one borrows a slug.
export const wallet = exerciseOfFunctions<Wallet>("ledger", {
  harm: "a balance becomes negative",
  answers: { open: ownState(), pay: v.object({ state: ownState<State>(), isPaid: v.boolean() }) },
  cases: [
    { name: "pays", points: 6, hint: 1, why: "The money is there.", run: payments("pays") },
    { name: "refuses", points: 1, hint: 2, why: "The money is not there.", run: payments("refuses") },
    { name: "is never overdrawn", points: 1, hint: 3, why: "It gives no credit.", run: payments("solvent") },
  ],
  mutants: [],
});

/** The verdict on the correct wallet with some of its functions replaced. */
export const verdictOn = (changes: Partial<Wallet>, options: Partial<JudgeOptions> = {}): Verdict =>
  judged(wallet as unknown as AnyExercise, { ...correct, ...changes }, { seed: 1, ...options });
