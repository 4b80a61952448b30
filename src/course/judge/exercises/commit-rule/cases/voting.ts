import type { Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { withRandomInputs, allOf, alwaysAnswers } from "../../../cases.ts";
import type { CommitRuleModule, LastEntry, RequestVote, Voter } from "../reference.ts";

interface Logs {
  readonly better: LastEntry;
  readonly worse: LastEntry;
}

/** The better log has a last entry of a later term, and may be shorter; or of the same term, and is longer. */
function logs(random: Random, nth: number): Logs {
  const term = random.integer(1, 12);
  // No number of entries makes up for an earlier term.
  if (nth % 5 === 4) {
    return {
      better: { lastLogIndex: random.integer(1, 9), lastLogTerm: term + 1 },
      worse: { lastLogIndex: random.integer(2_000_000, 9_000_000), lastLogTerm: term },
    };
  }
  const [length, other] = [random.integer(1, 20), random.integer(1, 20)];
  return random.chance(0.6)
    ? {
        better: { lastLogIndex: length, lastLogTerm: term + random.integer(1, 3) },
        worse: random.chance(0.2)
          ? { lastLogIndex: 0, lastLogTerm: 0 }
          : { lastLogIndex: random.chance(0.5) ? length + random.integer(1, 9) : other, lastLogTerm: term },
      }
    : {
        better: { lastLogIndex: length + random.integer(1, 5), lastLogTerm: term },
        worse: { lastLogIndex: length, lastLogTerm: term },
      };
}

const log = ({ lastLogIndex, lastLogTerm }: LastEntry): string =>
  lastLogIndex === 0 ? "an empty log" : `a log of ${lastLogIndex} that ends in term ${lastLogTerm}`;

const comparing = (
  isUpToDate: boolean,
  asked: (logs: Logs) => { readonly candidate: LastEntry; readonly voter: LastEntry },
): Run<CommitRuleModule> =>
  withRandomInputs(logs, 15, (module, drawn) => {
    const { candidate, voter } = asked(drawn);
    return module.isUpToDate(candidate, voter) === isUpToDate
      ? null
      : `A candidate has ${log(candidate)}, the voter ${log(voter)}: isUpToDate answers ${!isUpToDate}.`;
  });

const inTerm = (lastLogTerm: number): LastEntry => ({ lastLogIndex: 4, lastLogTerm });
const empty: LastEntry = { lastLogIndex: 0, lastLogTerm: 0 };

interface Asking {
  readonly voter: Voter;
  readonly request: RequestVote;
  readonly because: string;
}

const onVotes = (
  isGranted: boolean,
  draw: (one: Omit<Asking, "because">, drawn: Logs, random: Random) => readonly Asking[],
): Run<CommitRuleModule> =>
  alwaysAnswers(isGranted, {
    inputs(random, nth) {
      const drawn = logs(random, nth);
      const currentTerm = drawn.better.lastLogTerm + random.integer(0, 3);
      const candidateId = random.integer(2, 5);
      const voter = { ...drawn.worse, currentTerm, votedFor: null };
      return draw({ voter, request: { ...drawn.better, term: currentTerm, candidateId } }, drawn, random);
    },
    ask: (module, { voter, request }: Asking) => module.grantsVote(voter, request),
    says({ voter, request, because }) {
      const voted = voter.votedFor === null ? "nobody" : `server ${voter.votedFor}`;
      return `In term ${voter.currentTerm} a voter with ${log(voter)} has voted for ${voted}; server ${request.candidateId} with ${log(request)} asks for its vote in term ${request.term}. It ${isGranted ? "should" : "should not"} get it: ${because}`;
    },
  });

/** Sections 5.2 and 5.4.1. */
export const voting: readonly Case<CommitRuleModule>[] = [
  {
    name: "accepts a candidate’s log that is better, or the same",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "A later last term is better, however short the log is. If the last terms are equal, the longer log is better. If no log were good enough, nobody could be elected.",
    run: allOf(
      comparing(true, ({ better, worse }) => ({ candidate: better, voter: worse })),
      comparing(true, ({ better }) => ({ candidate: better, voter: better })),
      comparing(true, () => ({ candidate: empty, voter: empty })),
      // Numbers with one and two digits, which find solutions that compare them as text.
      comparing(true, () => ({ candidate: inTerm(10), voter: inTerm(9) })),
    ),
  },
  {
    name: "accepts no candidate’s log that lacks something",
    costs: "half",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "The longer log may come from a leader that nobody followed. If its owner is elected, it overwrites committed entries.",
    run: comparing(false, ({ better, worse }) => ({ candidate: worse, voter: better })),
  },
  {
    name: "votes for the first candidate, again if asked again, and anew in a new term",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "The answer may be lost. And a vote in an old term does not count in a new one.",
    run: onVotes(true, ({ voter, request }, _, random) => [
      { voter, request, because: "nothing speaks against it." },
      {
        voter: { ...voter, ...empty },
        request: { ...request, ...empty, candidateId: 0 },
        because: "both logs are empty, as in the first election.",
      },
      {
        voter: { ...voter, votedFor: request.candidateId },
        request,
        because: "it has voted for this very candidate.",
      },
      {
        voter: { ...voter, votedFor: (request.candidateId + 1) % 5 },
        request: { ...request, term: request.term + random.integer(1, 3) },
        because: "it is another term.",
      },
    ]),
  },
  {
    name: "votes once in a term, and never in an old term",
    costs: "half",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "Otherwise two leaders of the same term could each have a majority.",
    run: onVotes(false, ({ voter, request }, _, random) => [
      // Some solutions take server 0 for none.
      ...[0, request.candidateId - 1, request.candidateId + 1].map((votedFor) => ({
        voter: { ...voter, votedFor },
        request,
        because: `it has voted for server ${votedFor}.`,
      })),
      {
        voter: { ...voter, currentTerm: request.term + random.integer(1, 3) },
        request,
        because: "that term is over.",
      },
      {
        voter: { ...voter, currentTerm: request.term + 1, votedFor: request.candidateId },
        request,
        because: "it has voted for this candidate in a later term, and that of the request is over.",
      },
    ]),
  },
  {
    name: "never votes for a candidate whose log lacks something",
    costs: "half",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "A high term does not make a log complete, and neither does an earlier vote. Committed entries are safe because a majority has them and compares.",
    run: onVotes(false, ({ voter, request }, { better, worse }, random) => {
      const bad = { ...request, ...worse };
      const good = { ...voter, ...better };
      return [
        { voter: good, request: bad, because: "its log is worse." },
        {
          voter: good,
          request: { ...bad, term: request.term + random.integer(1, 3) },
          because: "a later term does not make up for the log.",
        },
        {
          voter: { ...good, votedFor: request.candidateId },
          request: bad,
          because: "its log is worse than the voter's is now.",
        },
      ];
    }),
  },
];
