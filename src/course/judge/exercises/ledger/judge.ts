import { nullable, number, object, picklist } from "valibot";
import type { Random } from "../../../../protocols/core/index.ts";
import { bankStorm } from "../../../systems/ledger/audit.ts";
import type { Outcome, Standing, Vote } from "../../../systems/ledger/book.ts";
import { firstFinding, unsafe, allOf, withRandomInputs } from "../../cases.ts";
import { exerciseOfFunctions, type Problem, type OldRun as Run } from "../../exercise.ts";
import { ownState } from "../../shapes.ts";
import { branchCases } from "./cases.ts";
import { mutants, type LedgerModule } from "./mutants.ts";

export const exercise = exerciseOfFunctions<LedgerModule>("ledger", {
  state: "`book`",
  harm: "the accounts can be wrong in the end",
  answers: {
    opened: ownState<object>(),
    balance: nullable(number()),
    prepare: object({ book: ownState<object>(), vote: picklist(["yes", "no"]) }),
    finish: ownState<object>(),
    decide: nullable(picklist(["commit", "abort"])),
  },
  cases: [
    ...branchCases,

    // What the coordinator decides.
    {
      name: "commits when all branches have voted yes, late or not",
      points: 1,
      hint: { none: "The contract has it in one sentence." },
      why: "Each of them has set its part aside.",
      run: deciding([
        "commit",
        (random, nth) => ({ decided: null, votes: votes(random, nth, "yes"), isLate: nth % 2 === 0 }),
      ]),
    },
    {
      name: "aborts when one branch says no",
      points: 2,
      hint: { none: "The contract has it in one sentence." },
      why: "Two-phase commit needs all votes. A majority is enough for a log, but not for money that somebody does not have.",
      run: deciding(
        [
          "abort",
          (random, nth) => ({
            decided: null,
            votes: votes(random, nth, "yes", "no"),
            isLate: random.chance(0.5),
          }),
        ],
        ["abort", (random, nth) => ({ decided: null, votes: votes(random, nth, null, "no"), isLate: false })],
      ),
    },
    {
      name: "waits for a missing vote, and aborts when that takes too long",
      points: 2,
      hint: { none: "The contract has it in one sentence." },
      why: "Nobody knows what a silent branch has voted. As long as nothing is decided, an abort is safe.",
      run: deciding(
        [null, (random, nth) => ({ decided: null, votes: votes(random, nth, "yes", null), isLate: false })],
        ["abort", (random, nth) => ({ decided: null, votes: votes(random, nth, "yes", null), isLate: true })],
      ),
    },
    {
      name: "never changes a decision",
      points: 2,
      hint: { none: "The contract has it in one sentence." },
      why: "Some branch may have done what was decided.",
      run: deciding(
        [
          "commit",
          (random, nth) => ({
            decided: "commit",
            votes: votes(random, nth, "yes", random.pick([null, "no"])),
            isLate: true,
          }),
        ],
        ["abort", (random, nth) => ({ decided: "abort", votes: votes(random, nth, "yes"), isLate: false })],
      ),
    },
    // All functions together, in the replicated logs of three branches.
    {
      name: "neither loses nor makes money while nodes crash",
      points: 3,
      isRun: true,
      why: "This is what all the rules are for. Whatever fails, the accounts together hold what they held before.",
      run(module, random) {
        const seeds = [random.integer(1, 100_000), random.integer(1, 100_000)];
        return firstFinding(seeds, (seed) => storm(module, seed));
      },
    },
  ],
  mutants,
});

function storm(rules: LedgerModule, seed: number): Problem {
  const { audit, committed } = bankStorm({ seed, rules });
  const { before, after, unfinished, overdrawn, misbooked } = audit;
  const begin = `In the storm with seed ${seed}`;
  if (overdrawn.length > 0) return unsafe(`${begin}, the account “${overdrawn[0]}” pays more than it has.`);
  if (after !== before) {
    return unsafe(
      `${begin}, all accounts together hold ${after} at the end; at the beginning it was ${before}.`,
    );
  }
  if (unfinished.length > 0) return `${begin}, transfer ${unfinished[0]} never comes to an end.`;
  if (misbooked.length > 0) {
    return unsafe(`${begin}, transfer ${misbooked[0]} has ended, and its money has not moved as it should.`);
  }
  return committed > 0 ? null : `${begin}, no transfer is ever committed.`;
}

const said = (outcome: Outcome | null): string =>
  outcome === null ? "null, which is “not yet”" : `“${outcome}”`;

/** Checks what is decided where the votes are drawn in these ways. */
function deciding(
  ...ways: readonly (readonly [wanted: Outcome | null, draw: (random: Random, nth: number) => Standing])[]
): Run<LedgerModule> {
  return allOf(
    ...ways.map(([wanted, draw]) =>
      withRandomInputs<LedgerModule, Standing>(draw)((module, standing) => {
        const got = module.decide(standing);
        if (got === wanted) return null;
        const { decided, votes, isLate } = standing;
        const known = votes.map((vote) => vote ?? "missing").join(", ");
        const before = decided === null ? "Nothing is decided yet." : `The transfer was decided: ${decided}.`;
        return `${before} The votes are ${known}${isLate ? ", and it is late" : ""}: decide answers ${said(got)}; it should be ${said(wanted)}.`;
      }),
    ),
  );
}

/** Votes of one to forty branches, all alike except for one. With many branches, that is the last one. */
export function votes(
  random: Random,
  nth: number,
  usual: Vote | null,
  other: Vote | null = usual,
): readonly (Vote | null)[] {
  const count = [2, 1, 5, 12, 40][nth] ?? random.integer(2, 5);
  const odd = count > 5 ? count - 1 : random.integer(0, count - 1);
  return Array.from({ length: count }, (_, nth) => (nth === odd ? other : usual));
}
