import { boolean, literal, object, variant } from "valibot";
import { nodes, type Random } from "../../../../protocols/core/index.ts";
import { fastPaxosPhrases, type Pick } from "../../../../protocols/fast-paxos/index.ts";
import { fastPaxosModel } from "../../../../protocols/fast-paxos/model.ts";
import { exerciseWithPort, type OldRun as Run, type Problem, type Finding } from "../../exercise.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { directly } from "../../port.ts";
import { withRandomInputs, firstFinding, allOf } from "../../cases.ts";
import { plan } from "../../shapes.ts";
import { mutants, reference } from "./mutants.ts";
import { fastQuorums, port, type FastPlan, type FastRecoveryCalls } from "./port.ts";
import {
  fastRounds,
  fourPlans,
  heardText,
  isFast,
  listedPlan,
  situation,
  sizesPlan,
  either,
  withOlderVotes,
  drawQuestion,
  mayHaveWon,
  cannotHaveWon,
  isComplete,
  needsOthers,
  wouldWithOlderVotes,
  isOfOneRound,
  type Heard,
  type IsWanted,
  type Question,
  type IsWantedVote,
} from "./inputs.ts";

function onVotes(
  draw: (random: Random) => FastPlan,
  isWanted: IsWantedVote,
  times: number,
): Run<FastRecoveryCalls> {
  return withRandomInputs(drawQuestion(draw, isWanted), times, wrongVerdict);
}

function wrongVerdict(module: FastRecoveryCalls, asked: Question): Problem {
  const { plan, reports, vote, highest } = asked;
  const wanted = reference.mayBeChosen(vote, reports, fastQuorums(plan));
  if (module.mayBeChosen(reports.indexOf(vote), reports, plan) === wanted) return null;
  const best = "everybody who reported that vote, and everybody who was not heard,";
  return `${heardText(asked)} For “${vote.vval}” in round ${highest}, mayBeChosen says ${!wanted}; ${best} ${wanted ? "are" : "are not"} a fast quorum.`;
}

/** The report with the most nodes comes last. */
function amongFourVotes(module: FastRecoveryCalls): Problem {
  const four = fourPlans(3);
  return wrongVerdict(module, { ...four, vote: four.reports[0]! });
}

const picked = (module: FastRecoveryCalls, { reports, plan }: Heard): Pick<string> =>
  module.pick(reports, plan, fastRounds);

const pickText = (pick: Pick<string>): string => (pick.kind === "free" ? "free" : `“${pick.value}”`);

/** Inputs with exactly one correct answer. */
function onPicks(
  draw: (random: Random) => FastPlan,
  rounds: readonly number[],
  isWanted: IsWanted,
  times = 15,
): Run<FastRecoveryCalls> {
  return withRandomInputs(situation(draw, rounds, isWanted), times, wrongPick);
}

function wrongPick(module: FastRecoveryCalls, heard: Heard): Problem {
  const [got, wanted] = [
    picked(module, heard),
    reference.pick(heard.reports, fastQuorums(heard.plan), isFast),
  ];
  return pickText(got) === pickText(wanted)
    ? null
    : `${heardText(heard)} It should pick ${pickText(wanted)}; it picks ${pickText(got)}.`;
}

/** The plan that may be chosen is at each place among four, and once its name is empty. */
const amongFourPicks = (module: FastRecoveryCalls): Problem =>
  firstFinding([fourPlans(3), fourPlans(2), fourPlans(1), fourPlans(0), fourPlans(3, "")], (heard) =>
    wrongPick(module, heard),
  );

const acceptors = nodes(3);

/**
 * Majorities in phase 1, and all acceptors in a fast round: the result depends on the acceptor that did not
 * answer.
 */
const byMajority: FastPlan = { kind: "sizes", acceptors, sizes: { phase1: 2, classic: 2, fast: 3 } };
/** All acceptors in phase 1, and majorities in a fast round: the result depends on the votes. */
const byAll: FastPlan = { kind: "sizes", acceptors, sizes: { phase1: 3, classic: 1, fast: 2 } };

const referenceCalls = directly(port, reference);

/** Two proposals, a fast round, and the classic round after it, with all orders of events. */
function everyRun(module: FastRecoveryCalls, plan: FastPlan): Finding | null {
  const model = fastPaxosModel({
    quorums: fastQuorums(plan),
    rounds: 2,
    configuration: {
      rules: {
        pick: (reports, _quorums, isFast) => module.pick(reports, plan, [1, 2].filter(isFast)),
      },
    },
  });
  return modelCheck(model, fastPaxosPhrases);
}

export const exercise = exerciseWithPort(port, {
  harm: "two plans can be chosen",
  lessonExports: { recoveryRules: () => ({}) },
  answers: {
    mayBeChosen: boolean(),
    pick: variant("kind", [
      object({ kind: literal("value"), value: plan }),
      object({ kind: literal("free") }),
    ]),
  },
  cases: [
    // Observation O4 (Lamport, *Fast Paxos*, section 3).
    {
      name: "considers votes of nodes that were not heard",
      costs: "half",
      points: 2,
      hint: 1,
      why: "A learner may have heard them. If you count only the reported votes, you may ask for the pumps when the drains are chosen.",
      run: onVotes(sizesPlan, (...asked) => mayHaveWon(...asked) && needsOthers(...asked), 20),
    },
    {
      name: "does not expect votes from nodes that reported another vote",
      points: 2,
      hint: 1,
      why: "They voted for another plan or not at all, and will not vote in that round any more. If everything might be chosen, a coordinator can never continue.",
      run: allOf(
        onVotes(sizesPlan, cannotHaveWon, 25),
        onVotes(sizesPlan, wouldWithOlderVotes, 5),
        amongFourVotes,
      ),
    },
    {
      name: "asks the quorums, and does not count nodes itself",
      points: 1,
      hint: 2,
      why: "Two certain wards may be a fast quorum, and three others may not. Only the quorums know.",
      run: allOf(
        onVotes(listedPlan, mayHaveWon, 10),
        onVotes(listedPlan, cannotHaveWon, 10),
        onVotes(sizesPlan, (...asked) => mayHaveWon(...asked) && isComplete(...asked), 5),
      ),
    },
    // Figure 2 (Lamport, *Fast Paxos*, section 3).
    {
      name: "is free if nobody has voted",
      points: 1,
      hint: 3,
      why: "Nothing is chosen, so any proposed plan may be used.",
      run: onPicks(either, [0], () => true, 5),
    },
    {
      name: "picks the plan that may be chosen after a collision, wherever it is in the reports",
      costs: "half",
      points: 2,
      hint: 3,
      why: "At most one of the plans can have a fast quorum. If you ask for another one, two plans may be chosen.",
      run: allOf(
        onPicks(
          either,
          [1, 3],
          (votes, winner, heard) => votes.length > 1 && winner !== null && isOfOneRound(heard),
          16,
        ),
        amongFourPicks,
      ),
    },
    {
      name: "picks the plan that may be chosen also if another one has more votes",
      costs: "half",
      points: 1,
      hint: 3,
      why: "“The plan with the most votes” is right only if a quorum is any group of a certain size. Here this need not be so.",
      run: onPicks(
        listedPlan,
        [1, 3],
        (votes, winner) => winner !== null && votes.some((vote) => vote.nodes.length > winner.nodes.length),
        8,
      ),
    },
    {
      name: "picks the plan of a classic round, however few have voted for it",
      costs: "half",
      points: 2,
      hint: 3,
      why: "A classic round has only one plan. The nodes that were not heard may have completed a quorum for it.",
      run: onPicks(
        either,
        [2, 4],
        ([vote], _winner, heard, quorums) =>
          vote !== undefined &&
          !isFast(heard.highest) &&
          isOfOneRound(heard) &&
          !reference.mayBeChosen(vote, heard.reports, quorums),
      ),
    },
    {
      name: "looks only at votes of the highest round",
      costs: "half",
      points: 2,
      hint: 3,
      why: "The coordinator of the later round already considered everything that could be chosen before. So older votes do not matter.",
      // A solution must pick the same value if the acceptors with older votes had not voted.
      run(module, random) {
        let isEverBound = false;
        const finding = withRandomInputs<FastRecoveryCalls, Heard>(
          withOlderVotes,
          15,
        )((module, heard) => {
          const reports = heard.reports.map((report) =>
            report.vrnd < heard.highest ? { ...report, vrnd: 0, vval: null } : report,
          );
          const [got, without] = [heard, { ...heard, reports }].map((one) => pickText(picked(module, one)));
          isEverBound ||= got !== "free";
          return got === without
            ? null
            : `${heardText(heard)} It picks ${got}; if nobody had voted before round ${heard.highest}, it would pick ${without}.`;
        })(module, random);
        return finding ?? (isEverBound ? null : "It picks “free”, whatever has been voted for.");
      },
    },
    {
      name: "picks nothing that nobody has proposed",
      points: 1,
      hint: 3,
      why: "If nothing can be chosen, every plan is safe. But somebody must have proposed it.",
      // Any proposed value is correct here. The module knows only values with votes.
      run: withRandomInputs<FastRecoveryCalls, Heard>(
        situation(either, [1, 3], (votes, winner) => votes.length > 1 && winner === null),
      )((module, heard) => {
        const got = picked(module, heard);
        const isProposed =
          got.kind === "free" || heard.reports.some(({ vrnd, vval }) => vrnd > 0 && vval === got.value);
        return isProposed
          ? null
          : `${heardText(heard)} It picks ${pickText(got)}, which nobody has proposed.`;
      }),
    },
    {
      name: "two plans are never chosen in any run in which the coordinator hears from two of three wards",
      points: 2,
      isRun: true,
      why: "The third ward may also have voted for the drains. Then only the drains may be proposed.",
      run: (module) =>
        searchUnlessLikeReference(referenceCalls, "two of three heard", module, (solution) =>
          everyRun(solution, byMajority),
        ),
    },
    {
      name: "two plans are never chosen in any run in which the coordinator hears from all three wards",
      points: 2,
      isRun: true,
      why: "Two of three have voted for the drains and one for the pumps, and a learner has already counted two votes.",
      run: (module) =>
        searchUnlessLikeReference(referenceCalls, "all heard", module, (solution) =>
          everyRun(solution, byAll),
        ),
    },
  ],
  mutants,
  lessonFunctions: {
    mayHaveWon: {
      without: ["asks the quorums, and does not count nodes itself"],
      build: (mayHaveWon: (votes: number, heard: number, count: number, fast: number) => boolean, rest) => ({
        mayBeChosen(vote, reports, quorums) {
          const { acceptors, sizes } = quorums;
          if (sizes === undefined) return rest.mayBeChosen(vote, reports, quorums);
          const heard = reports.flatMap(({ nodes }) => nodes);
          return mayHaveWon(vote.nodes.length, heard.length, acceptors.length, sizes.fast);
        },
      }),
    },
  },
});
