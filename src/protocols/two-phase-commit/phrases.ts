import { formatCount } from "../../text/index.ts";
import { briefly, formatData, type MessageTable, type Phrasebook, phrasesOfMessages } from "../core/index.ts";
import type { Participant, TwoPhaseCommit } from "./vocabulary.ts";

const twoPhaseCommitMessages: MessageTable<TwoPhaseCommit<unknown>["message"]> = {
  prepare: {
    noun: ({ value }) => `the request to prepare ${formatData(value)}`,
    verb: ({ value }) => `sends a request to prepare ${formatData(value)}`,
  },
  "vote-yes": {
    noun: () => "a yes vote",
    verb: () => "votes yes",
  },
  inquire: {
    noun: () => "the inquiry about the outcome",
    verb: () => "asks for the outcome",
  },
  commit: {
    noun: () => "the decision to commit",
    verb: () => "announces the decision to commit",
  },
  abort: {
    noun: () => "the decision to abort",
    verb: () => "announces the decision to abort",
  },
};

/** The phrasebook of two-phase commit. */
export const twoPhaseCommitPhrases: Phrasebook<TwoPhaseCommit<unknown>> = {
  ...phrasesOfMessages(twoPhaseCommitMessages),
  wish: ({ value }) => `to commit ${formatData(value)}`,
  decision: ({ outcome, value }) => `${outcome}s ${formatData(value)}`,
  card: {
    disk: (disk) => ({ transaction: stageOf(disk?.participant ?? { kind: "working" }) }),
    memory: ({ coordinator }) => ({
      role:
        coordinator.kind === "collecting"
          ? `coordinator, has ${formatCount(coordinator.votes.length, "yes vote")}`
          : "",
    }),
  },
};

function stageOf(participant: Participant<unknown>): string {
  switch (participant.kind) {
    case "working":
      return "has not voted";
    case "prepared":
      return `has voted yes to ${briefly(participant.value)}`;
    case "ended":
      return participant.outcome === "commit" ? "committed" : "aborted";
  }
}
