/** Voting and commit scenarios, kept for notebooks from earlier releases. */
import {
  milliseconds,
  nodes,
  type Duration,
  type NodeId,
  type Protocol,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { firstCome, type NaiveVote, type RepairedVote } from "../../../protocols/naive-votes/index.ts";
import { paxosCommit } from "../../../protocols/paxos-commit/index.ts";
import { twoPhaseCommit } from "../../../protocols/two-phase-commit/index.ts";
import type { Network, Run } from "../../../engine/sim/index.ts";
import {
  countMessages,
  scenario,
  type MessageCounts,
  type Scenario,
  type SeededOptions,
} from "../../../course/scenarios/scenario.ts";
import {
  crashBeforeSending,
  reliableNetwork,
  submit,
  wardProposes,
} from "../../../course/scenarios/schedule.ts";
import { assembly, type VoteSummary } from "../../../course/scenarios/voting/naive.ts";
import type { Rules } from "../../../course/scenarios/voting/repaired-vote.ts";
import { voteAmong, type VoteStory } from "./voting/repaired-vote.ts";
import { committee, corporators, drains, pumps } from "../../../course/scenarios/wards.ts";

export interface CommitOptions extends SeededOptions {
  readonly by: "two-phase commit" | "Paxos Commit";
  /**
   * Whether the coordinator crashes permanently, after collecting all votes and before sending its first
   * commit.
   */
  readonly dies: "before it tells" | "never";
  /** How long a participant waits before it asks for the outcome, and a leader before it takes over. */
  readonly patience: Duration;
  readonly untilTime: Time;
}

export interface CommitSummary {
  readonly outcomes: readonly ParticipantOutcome[];
  /** Participants that are up, have voted yes, and have not learned the outcome by the end. */
  readonly blocked: readonly string[];
  readonly messages: MessageCounts;
}

interface ParticipantOutcome {
  readonly name: string;
  readonly outcome: "commit" | "abort" | null;
  readonly at: Time | null;
}

/** The types that two-phase commit and Paxos Commit share. */
export interface Committing extends ProtocolTypes {
  readonly message: { readonly kind: string };
  readonly request: { readonly kind: "propose"; readonly value: string };
  readonly decision: { readonly outcome: "commit" | "abort"; readonly value: string };
}

const participants = nodes(committee.length);
const coordinator: NodeId = 0;

const network: Network = reliableNetwork({ kind: "uniform", min: milliseconds(5), max: milliseconds(15) });

/**
 * Five nodes commit a transaction atomically, and the coordinator crashes at the worst moment. Both protocols
 * face the same fault. Every node is a participant, and in Paxos Commit also an acceptor and a potential
 * leader.
 */
export const bmcCommit: Scenario<CommitOptions, Committing, CommitSummary> = scenario({
  name: "bmc-commit",
  title: "The coordinator crashes after all votes",
  defaults: {
    seed: 3,
    by: "two-phase commit",
    dies: "before it tells",
    patience: milliseconds(50),
    untilTime: milliseconds(600),
  },
  story: ({ by, dies, patience: timeout, untilTime }) => ({
    title: `${by}: ${dies === "never" ? "no crash" : "the coordinator crashes after all votes"}`,
    protocol: protocolFor(by, timeout),
    nodes: committee,
    network,
    schedule: [submit(coordinator, { kind: "propose", value: drains })],
    crashBefore: dies === "never" ? [] : [crashBeforeSending(coordinator, "commit")],
    untilTime,
    summary(run) {
      const outcomes = participants.map((node): ParticipantOutcome => {
        const learned = run.decisions.find((decided) => decided.node === node);
        return {
          name: committee[node]!,
          outcome: learned?.decision.outcome ?? null,
          at: learned?.at ?? null,
        };
      });
      const blocked = outcomes.filter(({ outcome }, node) => outcome === null && run.states[node] !== null);
      return { outcomes, blocked: blocked.map(({ name }) => name), messages: countMessages(run.trace) };
    },
  }),
});

function protocolFor(by: CommitOptions["by"], timeout: Duration): Protocol<Committing> {
  if (by === "two-phase commit") {
    return twoPhaseCommit<string>({ coordinator, participants, patience: timeout });
  }
  const all = { resourceManagers: participants, acceptors: participants, leaders: participants };
  return paxosCommit<string>({ ...all, patience: timeout });
}

/** Two concurrent proposals; every node votes for the one that arrives first. */
export const naiveFirstCome: Scenario<SeededOptions, NaiveVote<string>, VoteSummary> = scenario({
  name: "naive-first-come",
  title: "First come, first served: the corporation decides two plans",
  defaults: { seed: 1 },
  story: () => ({
    ...assembly,
    protocol: firstCome(corporators),
    schedule: [wardProposes("Kurla", 0, drains), wardProposes("Dadar", 0, pumps)],
  }),
});

const shortLabel =
  (verb: string) =>
  (data: unknown): string =>
    `${verb} ${JSON.stringify(data).includes("drains") ? "drains" : "pumps"}`;

/** Short labels for the figures of these votes. */
export const voteWords = {
  request: shortLabel("proposes"),
  message: shortLabel("proposal:"),
  decision: shortLabel("decides"),
};

/** Lesson 01's vote among three nodes, under the given rules. Bandra proposes "drains", and Dadar "pumps". */
export function voteOfThree(story: VoteStory, rules: Rules = {}): Run<RepairedVote> {
  return voteAmong(["Bandra", "Dadar", "Kurla"], story, rules);
}
