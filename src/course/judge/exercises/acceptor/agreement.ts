/** Runs of Paxos with three of the solution's acceptors, in search of one in which two values are chosen. */
import fc from "fast-check";
import { isAbove, sameBallot, sameData } from "../../../../protocols/core/index.ts";
import { singleDecreePhrases, type AcceptorRole } from "../../../../protocols/single-decree/index.ts";
import { separateRoles, type SeparateRoles } from "../../../../protocols/single-decree/model.ts";
import type { Run } from "../../exercise.ts";
import { allOf, generated, ifSuspect } from "../../generated.ts";
import { ballotText, proposalText } from "../../labels.ts";
import { modelCheck } from "../../model-check.ts";
import type { Trial } from "../../trial.ts";
import { crashPoint, labels, Node, type Labels } from "./histories.ts";
import type { Proposal } from "./monitor.ts";
import type { AcceptorCalls } from "./port.ts";

const names = ["A", "B", "C"];
const quorum = 2;

/** One phase of one ballot. Its message reaches the acceptors in `to`, and is lost on the way to the others. */
interface Phase {
  readonly kind: "prepare" | "accept";
  readonly ballot: number;
  readonly to: readonly number[];
  /** When the first of these acceptors crashes. */
  readonly crashAfter: number | null;
}

interface Schedule {
  readonly family: number;
  readonly phases: readonly Phase[];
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

/** Every run of four ballots in order in which an accept reaches one or both of the acceptors that promised, up to symmetry. */
function orderlySchedules(): readonly Schedule[] {
  const attempts = pairs.flatMap((pair) => [pair, [pair[0]!], [pair[1]!]].map((to) => [pair, to] as const));
  const choices = [attempts.slice(0, 2), attempts, attempts, pairs.map((pair) => [pair, pair] as const)];
  const runs = choices.reduce<readonly (readonly Phase[])[]>(
    (starts, options, ballot) =>
      starts.flatMap((start) =>
        options.map(([promisers, accepters]): readonly Phase[] => [
          ...start,
          { kind: "prepare", ballot, to: promisers, crashAfter: null },
          { kind: "accept", ballot, to: accepters, crashAfter: null },
        ]),
      ),
    [[]],
  );
  return runs.map((phases) => ({ family: 0, phases }));
}

/** The proposers and the learner follow the protocol, so only the acceptors can be to blame. */
function play(module: AcceptorCalls, schedule: Schedule, trial: Trial, families: Labels): void {
  const acceptors = names.map((name) => new Node(module, trial, name));
  const proposals = new Map<number, Proposal>();
  let chosen: Proposal | null = null;
  for (const { kind, ballot: index, to, crashAfter } of schedule.phases) {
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
      sentence: `With three of your acceptors, two different values are chosen: ${proposalText(first)} and ${proposalText(proposal)}.`,
      expected: "at most one value is chosen",
    }));
    if (!agrees) return;
  }
}

const runs = (
  crashAfter: fc.Arbitrary<number | null>,
  count: number,
  examples: readonly Schedule[] = [],
): Run<AcceptorCalls> =>
  generated<AcceptorCalls, Schedule, Labels>({
    labels,
    inputs: schedules(crashAfter),
    examples,
    count,
    play,
    faults: { initial: "agreement", onPrepare: "agreement", onAccept: "agreement" },
  })("agreement");

/** Explores every run of a model. Its counterexample is a shortest one, and opens in the player. */
const everyRun =
  (bounds: SeparateRoles, deadMessages?: "kept"): Run<AcceptorCalls> =>
  (module) => {
    const model = separateRoles({ ...bounds, nacks: "unsaid" }, { acceptor: roleOf(module) });
    return modelCheck({ ...model, ...(deadMessages && { deadMessages }) }, singleDecreePhrases);
  };

/** The smallest model also shows that a value can be chosen at all. Detecting its dead messages might not end if the state counts messages. */
const smallest = everyRun({ acceptors: 1, proposers: 2, ballots: 2 }, "kept");

export const agreement = allOf(
  ifSuspect(everyRun({ acceptors: 3, proposers: 2, ballots: 3, acceptorsAre: "alike" })),
  smallest,
  ifSuspect(runs(fc.constant(null), 800, orderlySchedules())),
);

export const agreementWithCrashes = allOf(
  ifSuspect(everyRun({ acceptors: 3, proposers: 2, ballots: 2, crashes: 1 })),
  runs(crashPoint(2), 30),
  ifSuspect(runs(crashPoint(2), 800)),
);

const roleOf = (module: AcceptorCalls): AcceptorRole<string> => ({
  initial: module.initial(),
  onPrepare: (state, from, { ballot }) => module.onPrepare(state, from, ballot),
  onAccept: (state, from, { ballot, value }, learners) =>
    module.onAccept(state, from, { ballot, value }, learners),
});
