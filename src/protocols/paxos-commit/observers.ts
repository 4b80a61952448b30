import { majoritySize, type NodeId, type NodeSet, type Property } from "../core/index.ts";
import { agreementOn, oneValueChosen, type Tallies, type VotingLens } from "../properties/index.ts";
import { chosenIn, countVote } from "../properties/voting.ts";
import type { PaxosCommit } from "./vocabulary.ts";

type V = PaxosCommit<string>;

interface Commit {
  readonly resourceManagers: readonly NodeId[];
  readonly acceptors: readonly NodeId[];
}

/** The safety properties of Paxos Commit. */
export function paxosCommitSafety({ resourceManagers, acceptors }: Commit): readonly Property<V>[] {
  const instances = resourceManagers.map((rm) => instanceOf(rm, acceptors));
  return [
    agreementOn<V>(({ outcome }) => outcome),
    ...instances.map((lens, index) => ({
      ...oneValueChosen(lens),
      name: `what node ${resourceManagers[index]} has voted is settled once`,
    })),
    learnedIsSettled(instances, resourceManagers),
    commitsOnlyPrepared(resourceManagers),
  ];
}

/** The voting lens for the instance that chooses this resource manager's vote. The RM's own ballot maps to round 0. */
function instanceOf(rm: NodeId, acceptors: readonly NodeId[]): VotingLens<V> {
  return {
    voteIn(message) {
      if (message.kind !== "2b") return null;
      const vote = message.verdicts.find((one) => one.rm === rm);
      const ballot = message.ballot ?? { round: 0, node: rm };
      return vote === undefined ? null : { ballot, value: vote.verdict };
    },
    isChosenBy: (voters: NodeSet) => voters.length >= majoritySize(acceptors.length),
  };
}

interface LearningMemory {
  readonly tallies: readonly Tallies[];
  readonly unfounded: string | null;
}

/**
 * A node learns "commit" only if every instance has chosen "prepared". A node other than a resource manager learns
 * "abort" only if some instance has chosen "aborted".
 */
function learnedIsSettled(
  instances: readonly VotingLens<V>[],
  resourceManagers: readonly NodeId[],
): Property<V, LearningMemory> {
  return {
    name: "learned implies settled",
    initial: { tallies: instances.map(() => []), unfounded: null },
    watches: ["send", "decide"],
    observe(memory, node, event) {
      if (event.kind !== "decide") {
        const tallies = memory.tallies.map((tally, index) =>
          countVote<V>(tally, node, event, instances[index]!),
        );
        return tallies.every((tally, index) => tally === memory.tallies[index])
          ? memory
          : { ...memory, tallies };
      }
      const { outcome } = event.decision;
      const isSettled = (verdict: string, index: number): boolean =>
        chosenIn<V>(memory.tallies[index]!, instances[index]!).some(({ value }) => value === verdict);
      const isFounded =
        outcome === "commit"
          ? instances.every((_, index) => isSettled("prepared", index))
          : resourceManagers.includes(node) || instances.some((_, index) => isSettled("aborted", index));
      return isFounded ? memory : { ...memory, unfounded: `node ${node} learns ${outcome}` };
    },
    violation: ({ unfounded }) =>
      unfounded && `${unfounded}, although no quorum has accepted the votes for that outcome`,
  };
}

interface PreparedMemory {
  readonly prepared: readonly NodeId[];
  readonly early: NodeId | null;
}

/** No node commits before every resource manager has voted "prepared". */
function commitsOnlyPrepared(resourceManagers: readonly NodeId[]): Property<V, PreparedMemory> {
  return {
    name: "commit only what all are prepared for",
    initial: { prepared: [], early: null },
    watches: ["send", "decide"],
    observe(memory, node, event) {
      if (event.kind === "send" && event.message.kind === "2a" && event.message.ballot === null) {
        const isReady = event.message.verdicts.every(({ verdict }) => verdict === "prepared");
        if (!isReady || memory.prepared.includes(node)) return memory;
        return { ...memory, prepared: [...memory.prepared, node].sort((a, b) => a - b) };
      }
      const isCommit = event.kind === "decide" && event.decision.outcome === "commit";
      if (!isCommit || memory.prepared.length === resourceManagers.length) return memory;
      return { ...memory, early: node };
    },
    violation: ({ early }) =>
      early === null ? null : `node ${early} commits although not every resource manager was prepared`,
  };
}
