import type { AcceptedProposal } from "../../../protocols/single-decree/index.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { proposerState, proposerTransition } from "../../core/shapes.ts";
import { exerciseWithPort, functionsOfRole } from "../../core/exercise.ts";
import { allOf, ifSuspect } from "../../core/generated.ts";
import { withPlayableRun } from "../../core/playable.ts";
import { withOneBallotEach, withSeveralBallotsEach } from "./every-run.ts";
import { commonMutants } from "./mutants/common.ts";
import { publishedMutants } from "./mutants/published.ts";
import { adoptsFromAll, proposesAfterAll } from "./plain.ts";
import { port, sources, type ProposerModule } from "./port.ts";
import { manyRuns, runs } from "./runs.ts";

type Reported = AcceptedProposal<string> | null;

const proposalOf = (value: string, round: number, node: number) => ({ ballot: ballotOf(round, node), value });

const highestCounts = "Of several reports, the one with the highest ballot counts.";

export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  sources,
  answers: {
    initial: proposerState,
    onPropose: proposerTransition,
    onPromise: proposerTransition,
    onNack: proposerTransition,
    onRetry: proposerTransition,
    onLearned: proposerTransition,
  },
  points: 30,
  cases: [
    {
      name: "uses only ballots that carry its own id",
      points: 2,
      needs: ["never reuses a ballot"],
      hint: 1,
      why: "This is the unique-ballot rule. If two proposers can use the same ballot, that ballot can carry two different values.",
      run: runs("ballot"),
    },
    {
      name: "sends its prepare to every acceptor",
      points: 0,
      hint: { none: "The stub already does this." },
      why: "The proposer cannot know which acceptors are reachable, and one that is not asked cannot be part of its quorum.",
      run: runs("prepare"),
    },
    {
      name: "persists its ballot before it sends the prepare",
      points: 0,
      hint: 1,
      why: "A proposer that forgets a ballot in a crash may use it again, for a different value.",
      run: runs("persist"),
    },
    {
      name: "keeps a timeout running while it waits for replies",
      points: 0,
      hint: { none: "The stub already does this." },
      why: "Messages can be lost. Without the timer that the retry policy prescribes, the proposer may wait forever or interrupt itself.",
      run: runs("timer"),
    },
    {
      name: "never reuses a ballot, after a timeout or after a crash",
      points: 2,
      hint: 1,
      why: "This is the unique-ballot rule. Acceptors and learners rely on each ballot having at most one value. Always moving to a higher ballot guarantees that.",
      run: runs("new ballot"),
    },
    {
      name: "sends no accept before a phase-1 quorum has promised",
      points: 1,
      needs: [
        "sends its accept to every",
        "proposes the value of the highest-numbered",
        "has sent its accept",
      ],
      hint: 2,
      why: "This is the value-selection rule. The acceptors that have not answered may already have chosen a value, and the proposer would not know it.",
      run: runs("quorum"),
    },
    {
      name: "counts acceptors, not messages",
      points: 1,
      needs: [
        "sends its accept to every",
        "proposes the value of the highest-numbered",
        "has sent its accept",
      ],
      hint: 2,
      why: "This is the value-selection rule. The network can duplicate a promise, and a duplicate says nothing about the other acceptors.",
      run: runs("duplicate promise"),
    },
    {
      name: "counts only promises for its current ballot",
      points: 2,
      needs: [
        "sends its accept to every",
        "proposes the value of the highest-numbered",
        "has sent its accept",
      ],
      hint: 2,
      why: "This is the value-selection rule. An acceptor that promised an earlier ballot may have accepted another proposal since then.",
      run: runs("stale promise"),
    },
    {
      name: "sends its accept to every acceptor once, with its own value if none is reported",
      points: 2,
      needs: ["has sent its accept"],
      hint: 3,
      why: "Phase 2 is a single request for the promised ballot. It goes to every acceptor, because those that promised may be unreachable by now.",
      run: runs("accept"),
    },
    {
      name: "proposes the value of the highest-numbered proposal that is reported",
      points: 4,
      hint: 3,
      why: "This is the value-selection rule. If a value has been chosen at a lower ballot, it is the value of this report, and no other value may be proposed.",
      run: runs("value"),
    },
    {
      name: "abandons a refused ballot and backs off, in either phase",
      points: 0,
      hint: 4,
      why: "Another proposer has a higher ballot. Backing off gives it time to finish, instead of starting a duel.",
      run: runs("nack"),
    },
    {
      name: "starts its next ballot above every ballot that a nack has named",
      points: 2,
      hint: 4,
      why: "A nack tells the proposer how high its next ballot has to be. A lower one is refused again.",
      run: runs("above nack"),
    },
    {
      name: "carries on after a late nack for an earlier ballot",
      points: 0,
      hint: 4,
      why: "A nack can arrive long after its ballot was abandoned, and says nothing about whether the current ballot will succeed.",
      run: runs("late nack"),
    },
    {
      name: "works on one task at a time, and stops when a value is learned",
      points: 0,
      hint: { none: "The stub already does this." },
      why: "A second task would displace the first, and ballots after the decision only make work for the acceptors.",
      run: runs("task"),
    },
    {
      name: "never lets two values be chosen when it competes with other proposers",
      points: 0,
      isRun: true,
      why: "This is what the rules of both phases are for: once a value is chosen, every later proposal must have the same value.",
      run: withPlayableRun(allOf(runs("agreement"), ifSuspect(manyRuns("agreement"))), ...withOneBallotEach),
    },
    {
      name: "never lets two values be chosen after a restart, or when replies to earlier ballots arrive",
      points: 0,
      isRun: true,
      why: "Agreement has to hold however long messages are delayed, and whenever a proposer crashes.",
      run: withPlayableRun(
        allOf(runs("agreement across ballots"), ifSuspect(manyRuns("agreement across ballots"))),
        ...withSeveralBallotsEach,
      ),
    },
    {
      name: "has sent its accept when all acceptors have promised, but not after one promise",
      points: 2,
      hint: 2,
      why: "This is phase 1 in its plainest case: one ballot, and no message lost or repeated.",
      run: proposesAfterAll,
    },
    {
      name: "adopts a value that every promise reports",
      points: 2,
      hint: 3,
      why: "This is the value-selection rule in its plainest case. A value that a quorum has accepted is chosen, and no other may be proposed.",
      run: adoptsFromAll,
    },
  ],
  mutants: [...commonMutants, ...publishedMutants],
  lessonFunctions: {
    ...functionsOfRole<ProposerModule>("proposerRole", [
      "onPropose",
      "onPromise",
      "onNack",
      "onRetry",
      "onLearned",
    ]),
    valueToPropose: {
      build: (valueToPropose: (own: string, reports: readonly Reported[]) => string, { proposerRole }) => ({
        proposerRole: () => {
          const role = proposerRole();
          return {
            ...role,
            onPromise(before, from, message, context) {
              const step = role.onPromise(before, from, message, context);
              const { phase, task } = before;
              if (step.state.phase.kind !== "accepting" || phase.kind !== "preparing" || task === null)
                return step;
              // The reference keeps only the highest of the earlier reports, so the others are passed as null.
              const earlier = phase.promises.map((_, nth) => (nth === 0 ? phase.highestAccepted : null));
              const value = valueToPropose(task.value, [...earlier, message.accepted]);
              return {
                state: { ...step.state, phase: { ...step.state.phase, value } },
                effects: step.effects.map((effect) =>
                  effect.kind === "send" && effect.message.kind === "accept"
                    ? { ...effect, message: { ...effect.message, value } }
                    : effect,
                ),
              };
            },
          };
        },
      }),
      examples: [
        [["drains", [null, proposalOf("pumps", 1, 1)]], "pumps", "The reported value may already be chosen."],
        [["drains", [proposalOf("pumps", 1, 1), proposalOf("a park", 2, 0)]], "a park", highestCounts],
        [["drains", [proposalOf("a park", 2, 0), proposalOf("pumps", 1, 1)]], "a park", highestCounts],
        [["drains", [proposalOf("pumps", 2, 1), proposalOf("a park", 2, 0)]], "pumps", highestCounts],
        [["drains", [proposalOf("a park", 2, 0), proposalOf("pumps", 2, 1)]], "pumps", highestCounts],
        [["drains", [null, null]], "drains", "No promise reports a value, so the proposer may use its own."],
      ],
    },
  },
});
