import { array, boolean, literal, object, union } from "valibot";
import { exerciseOfFunctions } from "../../core/exercise.ts";
import { whole } from "../../core/shapes.ts";
import { appending } from "./appending.ts";
import { agreedByMajority, agreedJointly, committing } from "./committing.ts";
import { appendingWrongly, committingWrongly, votingWrongly } from "./mutants.ts";
import { entrySchema, type CommitRuleModule } from "./reference.ts";
import { anyRun, figure7, figure8 } from "./runs.ts";
import { comparing, voting } from "./voting.ts";

const noHint = { none: "The contract states the rule." };

/** Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm* (2014). */
export const exercise = exerciseOfFunctions<CommitRuleModule>("commit-rule", {
  harm: "a committed entry is lost",
  answers: {
    agreedIndex: whole,
    mayCommitUpTo: whole,
    isUpToDate: boolean(),
    grantsVote: boolean(),
    onAppendEntries: union([
      object({ success: literal(false) }),
      object({ success: literal(true), log: array(entrySchema), commitIndex: whole, matchIndex: whole }),
    ]),
  },
  points: 36,
  cases: [
    {
      name: "finds the highest index that a majority of the members has reached",
      points: 2,
      hint: 1,
      why: "Raft's safety argument rests on majorities: more than half of the members, and only members, so that any two intersect.",
      run: agreedByMajority,
    },
    {
      name: "requires both majorities in a joint configuration",
      points: 2,
      hint: 1,
      why: "During the change, either the old or the new members may elect a leader on their own, so an entry has to be on a majority of each.",
      run: agreedJointly,
    },
    {
      name: "commits up to the agreed index if that entry is of the current term",
      points: 2,
      hint: 2,
      why: "Such an entry is safe, and so are all the entries before it, whatever their terms. Their clients wait until the leader commits them.",
      run: committing("commits"),
    },
    {
      name: "never commits an entry of an earlier term by counting replicas",
      points: 2,
      needs: ["commits up to the agreed"],
      hint: 2,
      why: "In figure 8, an entry of term 2 is on three of five servers, and yet a server whose log ends in term 3 is elected and overwrites it.",
      run: committing("own term"),
    },
    {
      name: "never lowers the leader's commit index",
      points: 1,
      needs: ["commits up to the agreed"],
      hint: 2,
      why: "A new leader starts with a matchIndex of 0 for every follower, but the entries that it knows to be committed remain so.",
      run: committing("leader keeps commits"),
    },
    {
      name: "recognises a log that is at least as up-to-date",
      points: 1,
      needs: ["recognises a log that is behind"],
      hint: noHint,
      why: "If voters turn down such a log, there may be no server that can win an election.",
      run: comparing("up to date"),
    },
    {
      name: "recognises a log that is behind",
      points: 2,
      needs: ["recognises a log that is at least as up-to-date"],
      hint: noHint,
      why: "A log with an earlier last term, or a shorter one with the same last term, may lack a committed entry.",
      run: comparing("behind"),
    },
    {
      name: "votes for an eligible candidate, also when asked again or in a new term",
      points: 1,
      needs: ["votes for one candidate", "never votes for a candidate whose log is behind"],
      hint: noHint,
      why: "Every needless refusal makes an election more likely to fail, and the cluster is unavailable until one succeeds.",
      run: voting("votes"),
    },
    {
      name: "votes for one candidate per term, and never in an old term",
      points: 2,
      needs: ["votes for an eligible"],
      hint: noHint,
      why: "A server that can vote twice in a term lets two candidates each win a majority, and it no longer remembers its vote in an old term.",
      run: voting("one vote"),
    },
    {
      name: "never votes for a candidate whose log is behind",
      points: 2,
      needs: ["votes for an eligible"],
      hint: noHint,
      why: "This election restriction is what keeps committed entries: every majority includes a server that has them and refuses a candidate that does not.",
      run: voting("restriction"),
    },
    {
      name: "refuses AppendEntries from an old term",
      points: 1,
      needs: [
        "accepts and appends entries",
        "replaces a conflicting entry",
        "keeps the entries that do not conflict",
      ],
      hint: 3,
      why: "The follower may have voted in the later term, and the winner relies on the deposed leader committing nothing more.",
      run: appending("old term"),
    },
    {
      name: "refuses AppendEntries that fails the consistency check",
      points: 2,
      needs: [
        "accepts and appends entries",
        "replaces a conflicting entry",
        "keeps the entries that do not conflict",
      ],
      hint: 3,
      why: "Matching the entry at prevLogIndex is the only evidence that the two logs are equal up to there (the Log Matching property).",
      run: appending("consistency"),
    },
    {
      name: "accepts and appends entries that continue its log",
      points: 1,
      needs: [
        "refuses AppendEntries from an old term",
        "refuses AppendEntries that fails",
        "replaces a conflicting entry",
      ],
      hint: 3,
      why: "A follower that refuses a valid message never catches up, and so never counts towards a majority.",
      run: appending("accepts"),
    },
    {
      name: "replaces a conflicting entry, and deletes everything after it",
      points: 2,
      hint: 3,
      why: "If the follower's entry at some index has a different term from the leader's entry there, it is stale, and so is every entry after it. The log must end up as a prefix of the leader's.",
      run: appending("conflict"),
    },
    {
      name: "keeps the entries that do not conflict",
      points: 2,
      hint: 3,
      why: "The message may have been delayed, and the leader may already have counted the later entries towards a majority.",
      run: appending("keeps"),
    },
    {
      name: "reports how far its log is known to match the leader's",
      points: 2,
      hint: 3,
      why: "The entries beyond the message may come from another leader. If the leader counted them, it would commit entries that this follower does not have.",
      run: appending("match"),
    },
    {
      name: "follows leaderCommit as far as the logs are known to match",
      points: 2,
      hint: 3,
      why: "An entry is safe to apply only if the leader has committed that index and the follower's entry there is known to be the leader's.",
      run: appending("learns commits"),
    },
    {
      name: "never lowers a follower's commit index",
      points: 1,
      needs: ["follows leaderCommit as far"],
      hint: 3,
      why: "Committed entries may already have been applied, and a delayed message cannot undo that.",
      run: appending("follower keeps commits"),
    },
    {
      name: "repairs the six logs of figure 7",
      points: 0,
      isRun: true,
      why: "A new leader finds followers with missing entries, extra entries or both, and must bring them all to its own log.",
      run: figure7,
    },
    {
      name: "loses no committed entry in figure 8",
      points: 0,
      isRun: true,
      why: "This run is the reason for the commit rule: an entry can be on a majority and still be overwritten.",
      run: figure8,
    },
    {
      name: "loses no committed entry when leaders change and messages are lost",
      points: 0,
      isRun: true,
      why: "This is what all the rules are for: every later leader has each committed entry, so all servers apply the same commands in the same order.",
      run: anyRun,
    },
  ],
  mutants: [...committingWrongly, ...votingWrongly, ...appendingWrongly],
  lessonFunctions: {
    commitUpTo: {
      build: (
        commitUpTo: (terms: readonly number[], currentTerm: number, agreed: number) => number,
        { agreedIndex },
      ) => ({
        mayCommitUpTo({ terms, currentTerm, commitIndex, matchIndex, configuration }) {
          const agreed = agreedIndex(matchIndex, configuration);
          return Math.max(commitIndex, commitUpTo(terms, currentTerm, agreed));
        },
      }),
    },
  },
});
