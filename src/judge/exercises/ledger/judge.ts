import { nullable, number, object, picklist } from "valibot";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { allOf } from "../../core/generated.ts";
import { ownState } from "../../core/shapes.ts";
import { atomicity, singleDecisions } from "./coordinator.ts";
import { histories } from "./histories.ts";
import { mutants, type LedgerModule } from "./mutants.ts";

const inContract = { none: "The contract lists the coordinator's four rules." };

export const exercise = exerciseOfFunctions<LedgerModule>("ledger", {
  state: "`book`",
  harm: "money is lost or created, or an account is overdrawn",
  answers: {
    opened: ownState<object>(),
    balance: nullable(number()),
    prepare: object({ book: ownState<object>(), vote: picklist(["yes", "no"]) }),
    finish: ownState<object>(),
    decide: nullable(picklist(["commit", "abort"])),
  },
  points: 25,
  cases: [
    {
      name: "votes yes on an order that its accounts can pay, and no on one that they cannot",
      points: 2,
      hint: 2,
      why: "A yes vote is a promise to carry out the whole order. It cannot be taken back, because another branch may already have applied its part.",
      run: histories("votes"),
    },
    {
      name: "applies a transfer when it commits, and not before",
      points: 1,
      needs: ["votes yes on an order", "never promises the same money to two transfers", "does not count on"],
      hint: 1,
      why: "A balance counts the committed transfers only, because a prepared transfer may still abort.",
      run: histories("commits"),
    },
    {
      name: "applies nothing of an aborted transfer, and releases its reservation",
      points: 2,
      needs: ["votes yes on an order", "never promises the same money to two transfers", "does not count on"],
      hint: 1,
      why: "An aborted transfer must leave the accounts as if it had never been prepared.",
      run: histories("aborts"),
    },
    {
      name: "never promises the same money to two transfers",
      points: 2,
      hint: 2,
      why: "Every prepared withdrawal may commit and every prepared deposit may abort, and the account has to be able to pay even then.",
      run: histories("reserves"),
    },
    {
      name: "does not count on a deposit that is only prepared",
      points: 2,
      hint: 2,
      why: "The deposit may abort while the withdrawal commits.",
      run: histories("pending deposits"),
    },
    {
      name: "repeats its yes vote when a prepare is duplicated",
      points: 2,
      needs: ["votes yes on an order", "never promises the same money to two transfers", "does not count on"],
      hint: 1,
      why: "The coordinator sends the prepare again if the vote is lost. A different answer would abort a transfer that the branch has already promised to carry out.",
      run: histories("duplicate prepare"),
    },
    {
      name: "applies a transfer once, however often its messages arrive",
      points: 2,
      needs: ["votes yes on an order", "never promises the same money to two transfers", "does not count on"],
      hint: 3,
      why: "The coordinator repeats an outcome until it is acknowledged, and an old prepare can arrive after it.",
      run: histories("applies once"),
    },
    {
      name: "reserves nothing for a transfer that has already aborted",
      points: 2,
      needs: ["votes yes on an order", "never promises the same money to two transfers", "does not count on"],
      hint: 3,
      why: "An abort can overtake its prepare. No second abort will follow, so the reservation would never be released.",
      run: histories("late prepare"),
    },
    {
      name: "commits when all branches have voted yes, even after the timeout",
      points: 1,
      needs: ["waits for a missing", "never changes a decision"],
      hint: inContract,
      why: "Every branch has promised to do its part, so there is no reason to wait or to abort.",
      run: singleDecisions("commits"),
    },
    {
      name: "aborts as soon as one branch votes no",
      points: 2,
      needs: ["waits for a missing", "never changes a decision"],
      hint: inContract,
      why: "Two-phase commit needs a unanimous vote, so a single no settles the outcome. Until they hear it, the other branches keep their money reserved.",
      run: singleDecisions("aborts"),
    },
    {
      name: "waits for a missing vote, and aborts after the timeout",
      points: 2,
      hint: inContract,
      why: "A silent branch may have voted either way, so the coordinator cannot commit. It gives the vote time to arrive, and then aborts so that the other branches are not blocked forever.",
      run: singleDecisions("waits"),
    },
    {
      name: "never changes a decision",
      points: 2,
      hint: inContract,
      why: "Some branch may already have acted on the decision, and the others still have to hear the same one.",
      run: singleDecisions("final"),
    },
    {
      name: "never loses or creates money, and never overdraws an account",
      points: 0,
      isRun: true,
      why: "This is what all the rules are for: a transfer happens in full at every branch, or at none.",
      run: allOf(histories("money"), atomicity("atomic")),
    },
  ],
  mutants,
});
