import { formatBallot, nodes, sameData, type Ballot } from "../../../../protocols/core/index.ts";
import {
  learnerRole,
  singleDecreePhrases,
  type Decision,
  type LearnerRole,
  type LearnerState,
} from "../../../../protocols/single-decree/index.ts";
import { separateRoles, type SeparateRoles } from "../../../../protocols/single-decree/model.ts";
import { firstFinding } from "../../cases.ts";
import { exerciseWithPort, type Finding, type OldRun as Run, type Problem } from "../../exercise.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { directly } from "../../port.ts";
import { learnerState } from "../../shapes.ts";
import { setText } from "../../quorums.ts";
import { onLongVotings, onVotings, type Vote, type Voting } from "./inputs.ts";
import { mutants } from "./mutants.ts";
import { port, type LearnerCalls } from "./port.ts";

export const exercise = exerciseWithPort(port, {
  harm: "a plan can be announced that is not chosen",
  answers: { initial: learnerState, onAccepted: learnerState, onChosen: learnerState },
  cases: [
    {
      name: "learns a value as soon as a phase-2 quorum has accepted it at one ballot",
      points: 2,
      hint: 3,
      why: "This is what “chosen” means. A learner that does not notice it keeps everybody waiting.",
      run: onVotings((module, { quorums, quorum, first }) => {
        const votes = cast(quorum, first);
        const { learned } = hear(module, quorums, module.initial(), ...votes);
        return sameData(learned, first)
          ? null
          : wronglyLearned("one after another", quorums, votes, first, learned);
      }),
    },
    {
      name: "learns nothing while votes are fewer than a quorum",
      points: 2,
      hint: 3,
      why: "One acceptor can accept the drains, and another one the pumps. Neither plan is chosen.",
      run: onVotings((module, voting) =>
        learns(module, voting, cast(voting.quorum.slice(0, -1), voting.first), null, "from too few"),
      ),
    },
    {
      name: "counts acceptors, not messages",
      points: 1,
      hint: 1,
      why: "The network can deliver a message twice. An acceptor that is heard three times is still one acceptor.",
      run: onVotings((module, voting) => {
        const few = cast(voting.quorum.slice(0, -1), voting.first);
        const often = [...few, ...few, ...few, ...few];
        return (
          learns(module, voting, often, null, "each heard four times") ??
          learns(
            module,
            voting,
            [...often, ...cast(voting.quorum.slice(-1), voting.first)],
            voting.first,
            "all but the last heard four times",
          )
        );
      }),
    },
    {
      name: "does not add up votes of different ballots, even for the same plan",
      points: 2,
      hint: 2,
      why: "An acceptor that voted at a lower ballot may have promised a higher one since. Such votes are no quorum of either ballot.",
      run: onVotings((module, voting) => {
        const { quorum, first, second, samePlan } = voting;
        const few = cast(quorum.slice(0, -1), first);
        const last = quorum.slice(-1);
        const { ballot, value } = first;
        const next = { ballot: { ...ballot, round: ballot.round + 1 }, value };
        return (
          learns(module, voting, [...few, ...cast(last, second)], null, "of two plans") ??
          learns(module, voting, [...few, ...cast(last, samePlan)], null, "of one plan at two ballots") ??
          learns(module, voting, [...cast(last, samePlan), ...few], null, "of one plan at two ballots") ??
          learns(
            module,
            voting,
            [...few, ...cast(last, next)],
            null,
            "of one plan at two ballots of one node",
          )
        );
      }),
    },
    {
      name: "keeps the votes of each ballot apart when they arrive mixed",
      points: 2,
      hint: 2,
      why: "Votes can arrive late, and between votes of other ballots. They still count.",
      run: (module, random) => inTurns(module, random) ?? amongMany(module, random),
    },
    {
      name: "keeps what it has learned, whatever arrives later",
      points: 1,
      hint: { none: "The contract has it in one sentence." },
      why: "A chosen value stays chosen. Nothing that arrives later can change it.",
      run: onVotings((module, { quorums, quorum, first, samePlan }) => {
        let state = hear(module, quorums, module.initial(), ...cast(quorum, first));
        return firstFinding([...cast(quorum, samePlan), ...cast(quorums.acceptors, first)], (vote) => {
          state = hear(module, quorums, state, vote);
          return knows("It has learned, and hears of further acceptances of the same plan", state, first);
        });
      }),
    },
    {
      name: "believes another learner that has counted, once",
      points: 1,
      hint: { none: "The stub has it right." },
      why: "227 acceptors need not tell 227 learners. One learner counts and tells the others. Nodes in this exercise crash, but do not lie.",
      run: onVotings((module, { quorums, quorum, first, samePlan }) => {
        const some = cast(quorum.slice(0, -1), first);
        const halfway = hear(module, quorums, module.initial(), ...some);
        return firstFinding([module.initial(), halfway], (state) => {
          const told = module.onChosen(state, first);
          const again = module.onChosen(told, samePlan);
          const later = hear(module, quorums, again, ...cast(quorum, samePlan));
          return (
            knows("It is told by another learner", told, first) ??
            knows("It is told twice, the second time with a higher ballot", again, first) ??
            knows("It was told, and hears of acceptances afterwards", later, first)
          );
        });
      }),
    },
    {
      name: "never announces a value that is not chosen, in any run of Paxos",
      points: 2,
      isRun: true,
      why: "If it announces the drains while the pumps can still be chosen, the wards act on two different plans.",
      run: everyRun({ acceptors: 3, proposers: 2, ballots: 2, duplicate: 1, nacks: "unsaid" }),
    },
  ],
  mutants,
});

const inTurns = onVotings((module, voting) => {
  const { quorum, first, second } = voting;
  const rumours = cast(quorum.slice(0, -1), second);
  const votes = cast(quorum, first).flatMap((vote, nth) => [vote, ...rumours.slice(nth, nth + 1)]);
  const afterAnother = [...rumours, ...cast(quorum, first)];
  return (
    learns(module, voting, votes, first, "in turn for two ballots") ??
    learns(module, voting, afterAnother, first, "After votes for another plan") ??
    firstFinding(alike, ([one, other]) =>
      learns(
        module,
        voting,
        [
          ...cast(quorum.slice(0, -1), { ballot: one, value: first.value }),
          ...cast(quorum.slice(-1), { ballot: other, value: first.value }),
        ],
        null,
        "for two ballots that are easily confused",
      ),
    )
  );
});

/** Different ballots that are equal as text or as one number. */
const alike: readonly (readonly [Ballot, Ballot])[] = [
  [
    { round: 1, node: 11 },
    { round: 11, node: 1 },
  ],
  [
    { round: 1, node: 1 },
    { round: 1, node: 10 },
  ],
  [
    { round: 1, node: 10 },
    { round: 2, node: 0 },
  ],
  [
    { round: 1, node: 100 },
    { round: 2, node: 0 },
  ],
  [
    { round: 1, node: 1_000 },
    { round: 2, node: 0 },
  ],
];

/** All acceptors but the last vote in many ballots, one after the other. Then the last one votes in one of them. */
const amongMany = onLongVotings((module, voting) => {
  const { quorum, first } = voting;
  const proposals = Array.from({ length: 24 }, (_, more) => ({
    ballot: { ...first.ballot, round: first.ballot.round + more },
    value: `${first.value}, ${more}`,
  }));
  const few = proposals.flatMap((proposal) => cast(quorum.slice(0, -1), proposal));
  return firstFinding([proposals[0]!, proposals.at(-1)!], (chosen) =>
    learns(module, voting, [...few, ...cast(quorum.slice(-1), chosen)], chosen, "in turn for many ballots"),
  );
});

/** Votes of these acceptors for one proposal. */
const cast = (acceptors: readonly number[], proposal: Decision<string>): readonly Vote[] =>
  acceptors.map((from) => ({ from, proposal }));

const hear = (
  module: LearnerCalls,
  quorums: Voting["quorums"],
  state: LearnerState<string>,
  ...votes: Vote[]
) => votes.reduce((now, { from, proposal }) => module.onAccepted(now, from, proposal, quorums), state);

/** Checks that a fresh learner knows this decision after the last of these votes, and not before. */
function learns(
  module: LearnerCalls,
  { quorums }: Voting,
  votes: readonly Vote[],
  decision: Decision<string> | null,
  manner: string,
): Problem {
  let state = module.initial();
  for (const [nth, vote] of votes.entries()) {
    state = hear(module, quorums, state, vote);
    const due = nth === votes.length - 1 ? decision : null;
    if (sameData(state.learned, due)) continue;
    return wronglyLearned(manner, quorums, votes.slice(0, nth + 1), due, state.learned);
  }
  return null;
}

function wronglyLearned(
  manner: string,
  quorums: Voting["quorums"],
  votes: readonly Vote[],
  due: Decision<string> | null,
  learned: Decision<string> | null,
): Finding {
  return {
    sentence: `It hears of these votes, ${manner}: ${heard(votes, due ?? learned)}. Here, ${enoughIs(quorums)}. It should have learned ${decided(due)}, and has learned ${decided(learned)}.`,
    ...(learned !== null && learned.value !== due?.value && { costs: "half" }),
  };
}

/** Who has accepted what. Of many proposals, only the one that matters. */
function heard(votes: readonly Vote[], about: Decision<string> | null): string {
  const proposals = votes
    .map(({ proposal }) => proposal)
    .filter((one, nth, all) => all.findIndex((other) => sameData(other, one)) === nth);
  const told = proposals.length <= 3 ? proposals : proposals.filter((one) => sameData(one, about));
  const texts = told.map((proposal) => {
    const acceptors = votes.filter((vote) => sameData(vote.proposal, proposal)).map(({ from }) => from);
    const different = [...new Set(acceptors)];
    return `${decided(proposal)} by ${different.length === 1 ? "acceptor" : "acceptors"} ${different.join(", ")}`;
  });
  const others = proposals.length - told.length;
  return [...texts, ...(others === 0 ? [] : [`and of ${others} other proposals`])].join("; ");
}

const decided = (decision: Decision<string> | null): string =>
  decision === null ? "nothing" : `“${decision.value}” at ballot ${formatBallot(decision.ballot)}`;

function enoughIs(quorums: Voting["quorums"]): string {
  switch (quorums.kind) {
    case "majority":
      return `more than half of ${quorums.acceptors.length} are a quorum`;
    case "sizes":
      return `${quorums.phase2} of ${quorums.acceptors.length} are a phase-2 quorum`;
    case "listed":
      return `the phase-2 quorums are ${quorums.phase2.map(setText).join(" and ")}`;
  }
}

const roleOf = (module: LearnerCalls, acceptors: number): LearnerRole<string> => ({
  initial: module.initial(),
  onAccepted: (state, from, { ballot, value }) =>
    module.onAccepted(state, from, { ballot, value }, { kind: "majority", acceptors: nodes(acceptors) }),
  onChosen: (state, { ballot, value }) => module.onChosen(state, { ballot, value }),
});

const referenceCalls = directly(port, { learnerRole: () => learnerRole<string>() });

function everyRun(bounds: SeparateRoles): Run<LearnerCalls> {
  return (module) =>
    searchUnlessLikeReference(referenceCalls, JSON.stringify(bounds), module, (learner) =>
      modelCheck(separateRoles(bounds, { learner: roleOf(learner, bounds.acceptors) }), singleDecreePhrases),
    );
}

const knows = (what: string, { learned }: LearnerState<string>, decision: Decision<string>): Problem =>
  sameData(learned, decision)
    ? null
    : `${what}: what it knows should be ${decided(decision)}, and is ${decided(learned)}.`;
