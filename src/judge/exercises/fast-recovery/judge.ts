import { boolean, literal, object, variant } from "valibot";
import { nodes } from "../../../protocols/core/index.ts";
import { fastPaxosPhrases } from "../../../protocols/fast-paxos/index.ts";
import { exerciseWithPort, type Finding } from "../../core/exercise.ts";
import { modelCheck } from "../../core/model-check.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { plan } from "../../core/shapes.ts";
import { fastModel } from "../../core/run-names.ts";
import { mutants } from "./mutants.ts";
import { picksTheChosen } from "./plain.ts";
import { fastQuorums, port, sources, type FastQuorumSpec, type FastRecoveryCalls } from "./port.ts";
import { recovery } from "./recovery.ts";
import { bySize } from "./situations.ts";

/** Every run with two proposals, a fast round, and the classic round after it. */
const everyRun =
  (spec: FastQuorumSpec) =>
  (module: FastRecoveryCalls): Finding | null => {
    const model = fastModel({
      quorums: fastQuorums(spec),
      rounds: 2,
      configuration: {
        rules: { pick: (reports, _quorums, isFast) => module.pick(reports, spec, [1, 2].filter(isFast)) },
      },
    });
    return modelCheck(model, fastPaxosPhrases);
  };

const listedQuorums = "tests a value against quorums that are listed instead of defined by size";

export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  lessonExports: { recoveryRules: () => ({}) },
  answers: {
    mayBeChosen: boolean(),
    pick: variant("kind", [
      object({ kind: literal("value"), value: plan }),
      object({ kind: literal("free") }),
    ]),
  },
  sources,
  points: 18,
  cases: [
    {
      name: "allows for the votes of acceptors that have not answered",
      points: 2,
      needs: ["rules out a value", "tests a value against"],
      hint: 1,
      why: "A learner may have counted votes that the coordinator never hears of, so a value that could have a fast quorum has to be treated as chosen.",
      run: recovery("silent acceptors"),
    },
    {
      name: "rules out a value that can no longer reach a fast quorum",
      points: 2,
      needs: ["allows for the votes", "tests a value against"],
      hint: 1,
      why: "An acceptor that has answered will never vote in that round again. Unless its answer counts against the other values, several of them seem possible, and the coordinator cannot tell which one to protect.",
      run: recovery("other votes"),
    },
    {
      name: listedQuorums,
      points: 1,
      hint: 2,
      why: "With listed quorums, it matters which acceptors may have voted for the value, and not how many. Only `quorums.isFastQuorum` can tell.",
      run: recovery("listed quorums"),
    },
    {
      name: "is free if no acceptor reports a vote",
      points: 1,
      needs: [
        "picks the value that may have been chosen after",
        "picks the value that may have been chosen even",
        "picks the value that all but one",
      ],
      hint: 3,
      why: "Nothing can have been chosen, and the reports contain no value, so the coordinator takes one from a proposer.",
      run: recovery("no votes"),
    },
    {
      name: "picks the value that may have been chosen after a collision",
      points: 2,
      hint: 3,
      why: "At most one of the values can have a fast quorum. It may already be chosen, so no other value is safe.",
      run: recovery("collision"),
    },
    {
      name: "picks the value that may have been chosen even if another one has as many votes or more",
      points: 1,
      hint: 3,
      why: "Taking the value with the most votes is safe only if quorums are defined by size. With listed quorums, a value with fewer votes can be the one that is chosen.",
      run: recovery("fewer votes"),
    },
    {
      name: "picks the only value of the highest round, however few votes it has",
      points: 2,
      needs: [
        "picks the value that may have been chosen after",
        "picks the value that may have been chosen even",
        "picks the value that all but one",
      ],
      hint: 3,
      why: "The value may have been chosen in that round, or its coordinator may have proposed it because it was chosen in an earlier one. The test says nothing about earlier rounds.",
      run: recovery("single value"),
    },
    {
      name: "considers only the votes of the highest round",
      points: 2,
      needs: [
        "picks the value that may have been chosen after",
        "picks the value that may have been chosen even",
        "picks the value that all but one",
      ],
      hint: 3,
      why: "The coordinator of the highest round has already allowed for everything that could be chosen before it, so older votes must not change the pick.",
      run: recovery("highest round"),
    },
    {
      name: "never picks a value that nobody has proposed",
      points: 1,
      needs: [
        "picks the value that may have been chosen after",
        "picks the value that may have been chosen even",
        "picks the value that all but one",
      ],
      hint: 3,
      why: "If no value may have been chosen, every value is safe, but consensus may only choose one that was proposed.",
      run: recovery("proposed value"),
    },
    {
      name: "never lets two values be chosen when some acceptors have not answered",
      points: 0,
      isRun: true,
      why: "This is what the rule is for: whatever the silent acceptors have voted for, a later round must not choose a second value.",
      run: withPlayableRun(recovery("agreement, some silent"), everyRun(bySize(nodes(3), 2, 2, 3))),
    },
    {
      name: "never lets two values be chosen when all acceptors have answered",
      points: 0,
      isRun: true,
      why: "A learner may already have counted a quorum among the very votes that the coordinator sees.",
      run: withPlayableRun(recovery("agreement, all heard"), everyRun(bySize(nodes(3), 3, 1, 2))),
    },
    {
      name: "picks the value that all but one of the acceptors have voted for",
      points: 2,
      hint: 3,
      why: "This is recovery in its plainest case. Every acceptor has answered, and that value has a fast quorum, so it is chosen.",
      run: picksTheChosen,
    },
  ],
  mutants,
  lessonFunctions: {
    mayHaveWon: {
      without: [listedQuorums],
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
