import { sameBallot, withNode } from "../../../src/protocols/core/index.ts";
import { learnerRole, type LearnerRole } from "../../../src/protocols/single-decree/index.ts";
import type { LearnerModule } from "../../../src/judge/exercises/learner/port.ts";
import type { WrongTry } from "./tries.ts";

const right = learnerRole<string>();
const learner = (onAccepted: LearnerRole<string>["onAccepted"]): LearnerModule => ({
  learnerRole: () => ({ ...right, onAccepted }),
});

export const tries: readonly WrongTry<LearnerModule>[] = [
  {
    name: "counts messages in a list",
    module: learner((state, from, { ballot, value }, quorums) => {
      if (state.learned !== null) return state;
      const before = state.votes.find((votes) => sameBallot(votes.ballot, ballot));
      const acceptors = [...(before?.acceptors ?? []), from];
      if (quorums.isPhase2Quorum(acceptors)) return { votes: [], learned: { ballot, value } };
      return {
        votes: [...state.votes.filter((votes) => votes !== before), { ballot, value, acceptors }],
        learned: null,
      };
    }),
    causes: ["counts acceptors, not messages"],
  },
  {
    name: "counts votes for a value, whatever their ballots",
    module: learner((state, from, { ballot, value }, quorums) => {
      if (state.learned !== null) return state;
      const before = state.votes.find((votes) => votes.value === value);
      const acceptors = withNode(before?.acceptors ?? [], from);
      if (quorums.isPhase2Quorum(acceptors)) return { votes: [], learned: { ballot, value } };
      return {
        votes: [...state.votes.filter((votes) => votes !== before), { ballot, value, acceptors }],
        learned: null,
      };
    }),
    causes: ["does not add up the votes of different ballots, even for the same value"],
  },
  {
    name: "keeps only the votes of the latest ballot",
    module: learner((state, from, { ballot, value }, quorums) => {
      if (state.learned !== null) return state;
      const [before] = state.votes;
      const acceptors =
        before !== undefined && sameBallot(before.ballot, ballot) ? withNode(before.acceptors, from) : [from];
      if (quorums.isPhase2Quorum(acceptors)) return { votes: [], learned: { ballot, value } };
      return { votes: [{ ballot, value, acceptors }], learned: null };
    }),
    causes: ["keeps the votes of every ballot when they arrive interleaved"],
  },
  {
    name: "learns again and again",
    module: learner((state, from, { ballot, value }, quorums) => {
      const before = state.votes.find((votes) => sameBallot(votes.ballot, ballot));
      const acceptors = withNode(before?.acceptors ?? [], from);
      const votes = [...state.votes.filter((one) => one !== before), { ballot, value, acceptors }];
      return { votes, learned: quorums.isPhase2Quorum(acceptors) ? { ballot, value } : state.learned };
    }),
    causes: ["never changes its decision when more votes arrive"],
  },
  {
    name: "counts to half of the acceptors",
    module: learner((state, from, { ballot, value }, quorums) => {
      if (state.learned !== null) return state;
      const before = state.votes.find((votes) => sameBallot(votes.ballot, ballot));
      const acceptors = withNode(before?.acceptors ?? [], from);
      if (acceptors.length > quorums.acceptors.length / 2) return { votes: [], learned: { ballot, value } };
      return {
        votes: [...state.votes.filter((votes) => votes !== before), { ballot, value, acceptors }],
        learned: null,
      };
    }),
    causes: [
      "learns a value as soon as a phase-2 quorum has accepted it at one ballot",
      "learns nothing before a phase-2 quorum has accepted",
    ],
  },
];
