/** Runs of Paxos with the solution's acceptors, in search of one in which two values are chosen. */
import * as fc from "fast-check";
import { isAbove, nodes, sameBallot, sameData, type Random } from "../../../protocols/core/index.ts";
import { type AcceptorRole, type SeparateRoles } from "../../../protocols/single-decree/index.ts";
import type { Run } from "../../core/exercise.ts";
import { allOf, generated, ifSuspect } from "../../core/generated.ts";
import { ballotText, proposalText } from "../../core/labels.ts";
import { paxosCheck } from "../../broken-rule/paxos-check.ts";
import { Trial } from "../../core/trial.ts";
import { crashPoint, labels, Node, type Labels } from "./histories.ts";
import type { Proposal } from "./monitor.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { paxosModel } from "../../core/run-names.ts";
import type { AcceptorCalls } from "./port.ts";

const names = ["A", "B", "C"];

/** One phase of one ballot. Its message reaches the acceptors in `to`, and is lost on the way to the others. */
interface Phase {
  readonly kind: "prepare" | "accept";
  readonly ballot: number;
  readonly to: readonly number[];
  /** After how many effects the first acceptor in `to` crashes, or null if it does not crash. */
  readonly crashAfter: number | null;
}

interface Schedule {
  /** A is the only acceptor, and receives every message. */
  readonly isAlone?: true;
  readonly family: number;
  readonly phases: readonly Phase[];
}

/** The families of the histories. The fifth is an additional one, in which all proposers compete within one round. */
function labelsWithTies(random: Random): Labels {
  const families = labels(random);
  const { proposals, learners } = families[0]!;
  const { round } = proposals[0]!.ballot;
  const tied = proposals.map(({ value }, node) => ({ ballot: { round, node }, value }));
  return families.toSpliced(4, 0, { proposals: tied, learners });
}

const pairs = [
  [0, 1],
  [1, 2],
  [2, 0],
];

/** Each ballot runs its two phases in turn, unless a lag lets later ballots overtake one of them. */
function schedules(crashAfter: fc.Arbitrary<number | null>): fc.Arbitrary<Schedule> {
  const lag = fc.constantFrom(0, 0, 0, 1.5, 3.5);
  const attempt = fc.record({
    prepare: fc.record({ to: fc.constantFrom(...pairs), lag: fc.constantFrom(0, 0, 0, 0, 2.5), crashAfter }),
    accept: fc.record({ to: fc.constantFrom(...pairs, [0], [1], [2]), lag, crashAfter }),
  });
  const phases = fc.array(attempt, { minLength: 2, maxLength: 5, size: "max" }).map((attempts) =>
    attempts
      .flatMap(({ prepare, accept }, ballot) => [
        { ...prepare, kind: "prepare" as const, ballot, at: 2 * ballot + prepare.lag },
        { ...accept, kind: "accept" as const, ballot, at: 2 * ballot + prepare.lag + 1 + accept.lag },
      ])
      .sort((a, b) => a.at - b.at),
  );
  return fc.record({ family: fc.nat(3), phases });
}

/**
 * Up to symmetry, every run in which four ballots follow one another, and each accept reaches one or both of the acceptors that
 * promised its ballot.
 */
function orderlySchedules(crashAfter: number | null): readonly Schedule[] {
  const attempts = pairs.flatMap((pair) => [pair, [pair[0]!], [pair[1]!]].map((to) => [pair, to] as const));
  const choices = [attempts.slice(0, 2), attempts, attempts, pairs.map((pair) => [pair, pair] as const)];
  const runs = choices.reduce<readonly (readonly Phase[])[]>(
    (starts, options, ballot) =>
      starts.flatMap((start) =>
        options.map(([promisers, accepters]): readonly Phase[] => [
          ...start,
          { kind: "prepare", ballot, to: promisers, crashAfter },
          { kind: "accept", ballot, to: accepters, crashAfter },
        ]),
      ),
    [[]],
  );
  return runs.map((phases) => ({ family: 0, phases }));
}

/**
 * Runs in which acceptor A is the only link between two quorums, so that agreement depends on what it reports or refuses. A word
 * such as `a0:AB` is a phase (prepare or accept), the rank of its ballot in the run, and the acceptors that it reaches.
 */
const criticalRuns = [
  "p0:AB a0:AB p1:AC a1:AC",
  "p0:AB a0:AB p1:A p1:AC a1:AC",
  "p0:AB p1:AC a0:AB a0:AB a1:AC",
  "p1:AC p0:AB a0:AB a1:AC",
  "p0:AB p1:AC p0:AB a0:AB a1:AC",
  // An accept overtakes its prepare, and a late or an earlier proposal competes with it.
  "p0:AB p1:BC a1:AC a0:A p2:AB a2:AB",
  "p0:BC p1:BC a1:AC p0:A a0:A p2:AB a2:AB",
  "p0:AB a0:A p1:BC a1:AC p2:AB a2:AB",
  // A has already accepted one proposal, and then has to refuse another one twice.
  "p0:AB a0:A p1:BC p2:AC a1:AB a1:AB a2:AC",
  // A late accept repeats the chosen value at a lower ballot.
  "p0:AB p1:BC a1:B p2:AC a2:AC a0:A p3:AB a3:AB",
  // A accepts the same value again, and only the higher ballot outranks what B has accepted in between.
  "p0:AB a0:A p1:BC a1:B p2:AC a2:AC p3:AB a3:AB a3:AB",
];

/** The ascending sequences of `length` positions below `limit`. */
const ascending = (length: number, limit: number): readonly (readonly number[])[] =>
  length === 0
    ? [[]]
    : nodes(5)
        .slice(0, limit)
        .flatMap((last) => ascending(length - 1, last).map((start) => [...start, last]));

/** Each critical run, with every choice of ballots from every family. */
function criticalSchedules(crashAfter: number | null, inPrepare = crashAfter): readonly Schedule[] {
  const runs = criticalRuns.flatMap((run) => {
    const words = run.split(" ");
    return ascending(new Set(words.map((word) => word[1])).size, 5).map((ballots) =>
      words.map((word): Phase => ({
        kind: word.startsWith("p") ? "prepare" : "accept",
        ballot: ballots[Number(word[1])]!,
        to: Array.from(word.slice(3), (name) => names.indexOf(name)),
        crashAfter: word.startsWith("p") ? inPrepare : crashAfter,
      })),
    );
  });
  return nodes(6).flatMap((family) => runs.map((phases) => ({ family, phases })));
}

/** The proposers and the learner follow the protocol, so only the acceptors can be to blame. */
function play(module: AcceptorCalls, schedule: Schedule, trial: Trial, families: Labels): void {
  const { isAlone = false } = schedule;
  const quorum = isAlone ? 1 : 2;
  const acceptors = (isAlone ? ["A"] : names).map((name) => new Node(module, trial, name));
  const proposals = new Map<number, Proposal>();
  let chosen: Proposal | null = null;
  for (const { kind, ballot: index, to: recipients, crashAfter } of schedule.phases) {
    const to = isAlone ? [0] : recipients;
    const proposal = kind === "accept" ? proposals.get(index) : families[schedule.family]!.proposals[index];
    if (proposal === undefined) continue;
    const { ballot } = proposal;
    trial.note(
      () => `The ${kind} for ${ballotText(ballot)} reaches ${to.map((node) => names[node]).join(" and ")}.`,
    );
    const replies = to.map((node, nth) =>
      acceptors[node]!.receive({ kind, proposal, learners: [7] }, nth === 0 ? crashAfter : null).sent.map(
        ({ message }) => message,
      ),
    );
    if (kind === "prepare") {
      const promises = replies.flatMap((messages) =>
        messages
          .flatMap((one) => (one.kind === "promise" && sameBallot(one.ballot, ballot) ? [one] : []))
          .slice(0, 1),
      );
      const highest = promises.reduce<Proposal | null>(
        (best, { accepted }) =>
          accepted !== null && isAbove(accepted.ballot, best?.ballot ?? null) ? accepted : best,
        null,
      );
      if (promises.length >= quorum) proposals.set(index, { ballot, value: (highest ?? proposal).value });
      continue;
    }
    const announcement = { kind: "accepted", ...proposal };
    if (replies.filter((messages) => messages.some((one) => sameData(one, announcement))).length < quorum)
      continue;
    trial.note(() => `A majority has accepted ${proposalText(proposal)}, so it is chosen.`);
    const first: Proposal = (chosen ??= proposal);
    const agrees = trial.invariant("agreement", first.value === proposal.value, () => ({
      sentence: `With ${isAlone ? "your acceptor as the only one" : "three of your acceptors"}, two different values are chosen: ${proposalText(first)} and ${proposalText(proposal)}.`,
      expected: "at most one value is chosen",
    }));
    if (!agrees) return;
  }
}

/**
 * Plays a schedule only if it is safe without its crashes, because otherwise a violation would say nothing about the use of the
 * disk.
 */
const playIfCrashesMatter: typeof play = (module, schedule, trial, families) => {
  const phases = schedule.phases.map((phase) => ({ ...phase, crashAfter: null }));
  const calm = new Trial(null);
  trial.probe(() => play(module, { ...schedule, phases }, calm, families));
  if (calm.violations.length === 0) play(module, schedule, trial, families);
  else trial.covers("agreement");
};

const runs = (
  inputs: fc.Arbitrary<Schedule>,
  count: number,
  examples: readonly Schedule[] = [],
  player = play,
): Run<AcceptorCalls> =>
  generated<AcceptorCalls, Schedule, Labels>({
    labels: labelsWithTies,
    inputs,
    examples,
    count,
    play: player,
    faults: { initial: "agreement", onPrepare: "agreement", onAccept: "agreement" },
  })("agreement");

/** Explores every run of a model. Its counterexample is a shortest one, and opens in the player. */
const everyRun =
  (bounds: SeparateRoles, deadMessages?: "kept"): Run<AcceptorCalls> =>
  (module) => {
    const model = paxosModel({ ...bounds, nacks: "unsaid" }, { acceptor: roleOf(module) });
    return paxosCheck({ ...model, ...(deadMessages && { deadMessages }) }, bounds.acceptors);
  };

/**
 * The smallest model also shows that a value can be chosen at all. It keeps dead messages (those that can no longer have an
 * effect), because the analysis that finds them might not terminate if the solution's state counts messages.
 */
const smallest = everyRun({ acceptors: 1, proposers: 2, ballots: 2 }, "kept");

const calmRuns = ifSuspect(
  runs(schedules(fc.constant(null)), 800, [...criticalSchedules(null), ...orderlySchedules(null)]),
);

export const agreement = allOf(
  ifSuspect(everyRun({ acceptors: 3, proposers: 2, ballots: 3, acceptorsAre: "alike" })),
  smallest,
  calmRuns,
);

const crashing = schedules(crashPoint(2));

export const agreementWithCrashes = withPlayableRun(
  allOf(
    runs(crashing, 30),
    ifSuspect(
      runs(
        crashing,
        800,
        [
          ...criticalSchedules(Infinity),
          ...criticalSchedules(1),
          ...criticalSchedules(1, null),
          ...orderlySchedules(Infinity),
        ],
        playIfCrashesMatter,
      ),
    ),
  ),
  everyRun({ acceptors: 3, proposers: 2, ballots: 2, crashes: 1 }),
);

const alone = crashing.map((schedule): Schedule => ({ ...schedule, isAlone: true }));

export const agreementOfOne = withPlayableRun(
  allOf(runs(alone, 30), ifSuspect(runs(alone, 400))),
  everyRun({ acceptors: 1, proposers: 2, ballots: 2, crashes: 2 }, "kept"),
);

/** For an exercise that has no separate check of runs without crashes. */
export const agreementOfThree = allOf(agreementWithCrashes, calmRuns);

const roleOf = (module: AcceptorCalls): AcceptorRole<string> => ({
  initial: module.initial(),
  onPrepare: (state, from, { ballot }) => module.onPrepare(state, from, ballot),
  onAccept: (state, from, { ballot, value }, learners) =>
    module.onAccept(state, from, { ballot, value }, learners),
});
