import { milliseconds, nodes, type Time } from "../../../../protocols/core/index.ts";
import type { NaiveVote } from "../../../../protocols/naive-votes/index.ts";
import { twoPhaseCommit, type TwoPhaseCommit } from "../../../../protocols/two-phase-commit/index.ts";
import type { Trace } from "../../../../engine/sim/index.ts";
import {
  scenario,
  seedsUpTo,
  sentIn,
  tally,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import {
  crashBeforeSending,
  reliableNetwork,
  restart,
  submit,
} from "../../../../course/scenarios/schedule.ts";
import { bandra, committee, drains } from "../../../../course/scenarios/wards.ts";
import { type VoteSummary, summariseVote } from "../../../../course/scenarios/voting/naive.ts";

/** Counts how often each outcome occurs over runs with seeds 1 to `runs`. */
export function outcomesOf(
  scenario: { run(options: { readonly seed: number }): { readonly summary: VoteSummary } },
  runs: number,
): readonly { readonly outcome: string; readonly evenings: number }[] {
  const outcomes = seedsUpTo(runs).map(
    (seed) => Object.keys(scenario.run({ seed }).summary.decided).join(" and ") || "no result at all",
  );
  return tally(outcomes).map(([outcome, count]) => ({ outcome, evenings: count }));
}

/** Counts the votes for each value in each round. */
export function votesByRound(
  trace: Trace<NaiveVote<string>>,
): readonly { readonly vote: string; readonly corporators: number }[] {
  const votes = sentIn(trace).flatMap(({ message }) =>
    message.kind === "vote" ? `round ${message.round}: ${message.value}` : [],
  );
  return tally(votes).map(([vote, corporators]) => ({ vote, corporators }));
}

/** Classifies the messages of two-phase commit, which determines their colours in a figure. */
export const commitRoles = {
  prepare: { phase: "phase1", part: "question" },
  "vote-yes": { phase: "phase1", part: "answer" },
  inquire: { phase: "other", part: "question" },
  commit: { phase: "decision", part: "question" },
} as const;

export interface TwoPhaseCommitScenarioOptions extends SeededOptions {
  /** When the crashed coordinator restarts; null for never. */
  readonly returnsAt: Time | null;
}

/** The coordinator crashes after all have voted yes and before it sends the outcome. */
export const naiveTwoPhaseCommit: Scenario<
  TwoPhaseCommitScenarioOptions,
  TwoPhaseCommit<string>,
  VoteSummary
> = scenario({
  name: "naive-two-phase-commit",
  title: "Two-phase commit: the coordinator crashes, and all participants wait",
  defaults: { seed: 3, returnsAt: null },
  story: ({ returnsAt }) => ({
    protocol: twoPhaseCommit({
      coordinator: bandra,
      participants: nodes(committee.length),
      patience: milliseconds(50),
    }),
    nodes: committee,
    network: reliableNetwork({ kind: "uniform", min: milliseconds(5), max: milliseconds(15) }),
    schedule: [
      submit(bandra, { kind: "propose", value: drains }),
      ...(returnsAt === null ? [] : [restart(bandra, returnsAt)]),
    ],
    crashBefore: [crashBeforeSending(bandra, "commit")],
    untilTime: (returnsAt ?? 0) + milliseconds(300),
    summary: (run) =>
      summariseVote(run, ({ outcome, value }) => (outcome === "commit" ? value : `aborted: ${value}`)),
  }),
});
