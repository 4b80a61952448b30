import { nodes, withEffects } from "../../protocols/core/index.ts";
import { electionMeters } from "../../protocols/raft/index.ts";
import type { Puzzle } from "./puzzle.ts";
import { disk, modelOf, raftWith } from "./raft-model.ts";

const [bandra, kurla] = [0, 1];

export function forgottenVote(): Puzzle {
  const setting = {
    candidates: [[bandra, kurla]],
    crashes: 1,
    meters: electionMeters(1, [bandra, kurla], nodes(3)),
  };
  const forgetful = withEffects(raftWith({}), (effect) => [
    effect.kind === "persist" ? { ...effect, value: { ...effect.value, votedFor: null } } : effect,
  ]);
  return {
    goal: "Get two leaders elected in the same term.",
    briefing:
      "Bandra and Kurla can each stand for term 1, unless they have already heard of that term. You may reboot one server.",
    nudge: "Each candidate has its own vote, and needs just one more.",
    explanation:
      "Any two majorities share a voter, but that rules out a second leader only if the voter remembers its vote for the whole term, even after a crash.",
    model: modelOf(setting, forgetful),
    bug: {
      where: "A server writes to its disk",
      correctLine: "{ currentTerm, votedFor, log }",
      wrongLine: "{ currentTerm, votedFor: null, log }",
      correctModel: modelOf(setting),
    },
  };
}

const goal = "Get a leader elected that lacks a committed entry.";

export function longerLog(): Puzzle {
  const disks = [disk(1, bandra, [1, 1]), disk(1, bandra, []), disk(1, bandra, [])];
  const setting = { candidates: [[], [kurla], [bandra]], disks };
  return {
    goal,
    briefing:
      "Bandra led term 1, but never replicated its two entries. Kurla can stand for term 2, and Bandra for term 3 once it has heard of term 2. A new leader appends a no-op.",
    nudge: "Let Kurla commit an entry without repairing Bandra’s log.",
    explanation:
      "Bandra’s log was longer, but its entries came from an earlier term and had never been committed.",
    model: modelOf(setting, raftWith({ isUpToDate: (candidate, voter) => candidate.index >= voter.index })),
    bug: {
      where: "A candidate’s log is up to date if",
      wrongLine: "candidate.index >= voter.index",
      correctModel: modelOf(setting),
    },
  };
}

export function figure8(): Puzzle {
  const disks = [disk(2, null, [1]), disk(2, kurla, [2]), disk(2, kurla, [])];
  const setting = { candidates: [[], [], [bandra], [kurla]], disks };
  return {
    goal,
    briefing:
      "Bandra and Kurla have each led one term, and have different entries at index 1. Bandra can stand for term 3, and Kurla for term 4 once it has heard of term 3. A leader sends one entry at a time.",
    nudge:
      "Andheri can store Bandra’s entry from term 1 and still vote for Kurla, but not once it has an entry from term 3.",
    explanation:
      "A majority stored the entry from term 1, yet Kurla’s log was still more up to date than Andheri’s.",
    model: modelOf(setting, raftWith({ mayCommit: () => true })),
    bug: {
      where: "A leader commits an entry that a majority stores if",
      wrongLine: "true",
      correctModel: modelOf(setting),
    },
  };
}
