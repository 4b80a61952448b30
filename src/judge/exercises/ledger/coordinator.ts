/** The coordinator's decision: first single calls, then whole runs in search of a transfer that is not atomic. */
import * as fc from "fast-check";
import type { BookRules, Outcome, Standing, Vote } from "../../../course/systems/ledger/index.ts";
import { generated } from "../../core/generated.ts";

function allLists<Item>(items: readonly Item[], length: number): readonly (readonly Item[])[] {
  return length === 0
    ? [[]]
    : allLists(items, length - 1).flatMap((list) => items.map((item) => [...list, item]));
}

/** The votes of 40 branches, all of which are yes except possibly the last. */
const many = <Last>(last: Last): readonly ("yes" | Last)[] => [...Array<"yes">(39).fill("yes"), last];

const received = ["yes", "no", null] as const;
const decisions = [null, "commit", "abort"] as const;

const votesText = (votes: Standing["votes"]): string => votes.map((vote) => vote ?? "missing").join(", ");

function requirement({ decided, votes, isLate }: Standing): readonly [rule: string, outcome: Outcome | null] {
  if (decided !== null) return ["final", decided];
  if (votes.includes("no")) return ["aborts", "abort"];
  return votes.includes(null) ? ["waits", isLate ? "abort" : null] : ["commits", "commit"];
}

export const singleDecisions = generated<BookRules, Standing, null>({
  labels: () => null,
  examples: [...[2, 1, 3].flatMap((length) => allLists(received, length)), ...received.map(many)].flatMap(
    (votes) =>
      (votes.length === 3 ? [null] : decisions).flatMap((decided) =>
        [false, true].map((isLate) => ({ decided, votes, isLate })),
      ),
  ),
  inputs: fc.record({
    decided: fc.constantFrom(null, ...decisions),
    votes: fc.array(fc.constantFrom("yes", "yes", ...received), { minLength: 1, maxLength: 6 }),
    isLate: fc.boolean(),
  }),
  count: 40,
  faults: { decide: "commits" },
  play(module, standing, trial) {
    const { decided, votes, isLate } = standing;
    const [rule, wanted] = requirement(standing);
    const got = module.decide(standing);
    trial.check(rule, got === wanted, () => ({
      sentence: `The coordinator has ${decided === null ? "not decided yet" : `already decided to ${decided}`}, the votes are [${votesText(votes)}], and the timeout has ${isLate ? "" : "not "}expired. decide returns ${JSON.stringify(got)}.`,
      expected: JSON.stringify(wanted),
    }));
  },
});

interface Execution {
  /** How each branch votes. */
  readonly votes: readonly Vote[];
  /** How many votes arrive before the timeout. */
  readonly inTime: number;
  readonly isReversed: boolean;
}

export const atomicity = generated<BookRules, Execution, null>({
  labels: () => null,
  examples: [
    ...[2, 3].flatMap((length) => allLists<Vote>(["yes", "no"], length)),
    many("no" as const),
  ].flatMap((votes) =>
    [votes.length, votes.length - 1].map((inTime) => ({ votes, inTime, isReversed: false })),
  ),
  inputs: fc.record({
    votes: fc.array(fc.constantFrom<Vote>("yes", "yes", "no"), { minLength: 2, maxLength: 4 }),
    inTime: fc.nat(4),
    isReversed: fc.boolean(),
  }),
  count: 20,
  faults: { decide: "atomic" },
  play(module, { votes, inTime, isReversed }, trial) {
    trial.note(() => `The branches vote [${votesText(votes)}], and their votes arrive one by one.`);
    const arrivals: (number | "timeout")[] = isReversed ? [...votes.keys()].toReversed() : [...votes.keys()];
    let standing: Standing = { decided: null, votes: votes.map(() => null), isLate: false };
    for (const event of arrivals.toSpliced(inTime, 0, "timeout")) {
      standing =
        event === "timeout"
          ? { ...standing, isLate: true }
          : { ...standing, votes: standing.votes.with(event, votes[event]!) };
      const { decided } = standing;
      const outcome = module.decide(standing);
      if (outcome === null) continue;
      const isFinal = trial.invariant("atomic", decided === null || decided === outcome, () => ({
        sentence: `The coordinator decides to ${decided}, and later to ${outcome}. A branch keeps the first outcome that reaches it, so one branch can apply its part of the transfer while another does not.`,
        expected: JSON.stringify(decided),
      }));
      const isPartial = outcome === "commit" && votes.includes("no") && votes.includes("yes");
      const isAtomic = trial.invariant("atomic", !isPartial, () => ({
        sentence:
          "The coordinator commits although a branch votes no. That branch cannot apply its part of the transfer, while the others apply theirs.",
        expected: "no commit until every branch has voted yes",
      }));
      if (!isFinal || !isAtomic) return;
      standing = { ...standing, decided: outcome };
    }
  },
});
