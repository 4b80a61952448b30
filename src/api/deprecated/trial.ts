import { nodes, type ProtocolTypes } from "../../protocols/core/index.ts";
import { fastPaxosQuorums, type Report } from "../../protocols/fast-paxos/index.ts";
import { soundBatching } from "../../protocols/leaderless-log/index.ts";
import type { Model } from "../../engine/check/index.ts";
import { bmcLedgerStorm, bmcSeat, comparedProtocols } from "../../course/scenarios/index.ts";
import { seedsUpTo, sentIn } from "../../course/scenarios/scenario.ts";
import { fastPaxosModel, verify } from "../../tools/verify/index.ts";
import { findings, isSafe, trial, type Findings, type Verdict } from "../../course/trial/notes/trial.ts";
import { rivalDesks } from "./scenarios/rival-desks.ts";
import { lockedLedger, lockNodes, writesInOrder } from "./systems/notes-on-trial/lock.ts";
import { bothPhases, writeWithout } from "./systems/notes-on-trial/scenes.ts";
import { sameLogs, sequence } from "./systems/notes-on-trial/sequence.ts";

/** Compares running both phases for every command with running phase 1 once for all of them. */
export function phasesForEach(): Findings<"as written" | "mended"> {
  const { run, delays } = bothPhases();
  const messages = sentIn(run.trace).filter(({ node, to }) => to !== node).length;
  const leader = comparedProtocols[0]!.calm({ f: 1, seed: 1 }).atLeader!;
  // An exhaustive search of a log with several slots takes too long for a lesson.
  const runs = seedsUpTo(10).map((seed) => bmcLedgerStorm.run({ seed }).run);
  const violation = runs.find((run) => run.violation !== null)?.violation ?? null;
  const describeCost = (sent: number, waits: number): string =>
    `a command needs ${sent} messages and ${waits} message delays`;
  return findings({
    "as written": {
      verdict: messages > leader.messages ? "wasteful" : "sound",
      because: describeCost(messages, delays),
      run,
    },
    mended: {
      verdict: violation === null ? "sound" : "unsafe",
      because:
        violation?.problem ??
        `${describeCost(leader.messages, leader.delays)}; no violation in ${runs.length} randomised fault runs`,
      run: null,
    },
  });
}

/** Computes the verdict on each of several short claims by running it. */
export async function quizVerdicts(): Promise<Readonly<Record<string, Verdict>>> {
  const { note: ignoresNacks } = await trial({ note: { givesUp: () => false } });
  return {
    "next ballot for the next value": await checkSafety(ballotPerValue),
    "one refusal is ignored": ignoresNacks.verdict,
    "three of four have answered": await checkSafety(anyThreeVotes),
    "the batch is done": lostPayments() > 0 ? "unsafe" : "sound",
    "new members from the next slot on": isLogBroken() ? "unsafe" : "sound",
    "half of the followers": commitsWithoutOne() ? "sound" : "stuck",
    "the ledger compares lock numbers": await checkSafety(fenced),
  };
}

async function checkSafety<V extends ProtocolTypes>(model: Model<V>): Promise<Verdict> {
  return isSafe(await verify(model, { onProgress: () => undefined })) ? "sound" : "unsafe";
}

const ballotPerValue = {
  protocol: sequence(3, (ballot, index) => ({ ballot: ballot + index })),
  nodes: 3,
  requests: [{ node: 0, request: { kind: "propose" as const, values: ["drains", "pumps"] } }],
  properties: [sameLogs],
};

/** Fast Paxos with four acceptors and a wrong rule: any three votes choose a value, even if they differ. */
const anyThreeVotes = fastPaxosModel({
  quorums: fastPaxosQuorums(nodes(4)),
  rounds: 1,
  configuration: {
    rules: {
      choose(votes: readonly Report<string>[], quorums) {
        const value = votes[0]?.vval ?? null;
        return value !== null && quorums.isFastQuorum(votes.flatMap((vote) => vote.nodes)) ? { value } : null;
      },
    },
  },
});

const fenced = {
  protocol: lockedLedger({ hasLease: true, mayWrite: (token, highest) => token >= highest }),
  nodes: lockNodes,
  requests: [2, 3].map((node) => ({ node, request: { kind: "write" as const } })),
  properties: [writesInOrder],
  deadMessages: "kept" as const,
};

/**
 * Counts the payments that are lost when two nodes compete for the same slots with a faulty batching rule: a node discards its
 * batch as soon as the slot is decided, even if the other node's batch won.
 */
const lostPayments = (): number =>
  rivalDesks.run({ batching: { ...soundBatching, afterDecision: (waiting) => waiting } }).summary.lost.length;

/** Whether log safety is violated if a new configuration takes effect in the very next slot. */
const isLogBroken = (): boolean =>
  bmcSeat.run({ rules: { inForceFrom: (slot) => slot + 1 } }).run.violation !== null;

/**
 * Whether a write commits on three servers with one follower down, if the leader waits for acknowledgements from more than half
 * of its two followers.
 */
const commitsWithoutOne = (): boolean =>
  writeWithout(1, 3, (acks, followers) => acks > followers / 2).decisions.length > 0;
