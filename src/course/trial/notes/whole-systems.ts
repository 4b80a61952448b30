import {
  nodes,
  unchanged,
  type NodeId,
  type Phrasebook,
  type Property,
  type Protocol,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { fastPaxosQuorums, type Report } from "../../../protocols/fast-paxos/index.ts";
import { soundBatching } from "../../../protocols/leaderless-log/index.ts";
import type { Model } from "../../../engine/check/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import { bmcSeat, comparedProtocols, rivalDesks } from "../../scenarios/index.ts";
import { sentIn } from "../../scenarios/scenario.ts";
import { lockedLedger, lockNodes, writesInOrder } from "../../systems/notes-on-trial/lock.ts";
import { bothPhases, writeWithout } from "../../systems/notes-on-trial/scenes.ts";
import { sameLogs, sequence } from "../../systems/notes-on-trial/sequence.ts";
import { fastPaxosModel, verify } from "../../verify/index.ts";
import { allRuns, findings, trial, type Findings, type Verdict } from "./trial.ts";

/**
 * Compares two ways to fail over from Bandra to Kurla. In the version as written, a single monitor switches Bandra off and Kurla
 * on. In the corrected ("mended") version, three acceptors use Paxos to agree on which node continues.
 */
export async function whoGoesOn(): Promise<Findings<"as written" | "mended">> {
  const result = await verify(
    {
      protocol: monitored,
      nodes: ["Bandra", "Kurla", "the monitor"],
      requests: [0, 1].map((node) => ({ node, request: { kind: "pay" as const } })),
      properties: [noSplitBrain],
    },
    { phrases: monitorPhrases },
  );
  const steps = result.counterexample?.story.length ?? 0;
  const isSafe = result.outcome.kind === "held";
  const votes = await allRuns({});
  return findings({
    "as written": {
      verdict: isSafe ? "sound" : "unsafe",
      because: `both wards pay after ${steps} steps`,
      run: result,
    },
    mended: {
      verdict: votes.outcome.kind === "held" ? "sound" : "unsafe",
      because: `a majority votes on who goes on: no bad run among ${votes.report.states.toLocaleString("en")} states`,
      run: null,
    },
  });
}

/** Compares running both phases for every command with running phase 1 once for all of them. */
export function phasesForEach(): Findings<"as written" | "mended"> {
  const { run, delays } = bothPhases();
  const messages = sentIn(run.trace).filter(({ node, to }) => to !== node).length;
  const leader = comparedProtocols[0]!.calm({ f: 1, seed: 1 }).atLeader!;
  const describeCost = (sent: number, waits: number): string =>
    `a command needs ${sent} messages, and ${waits} message delays`;
  return findings({
    "as written": {
      verdict: messages > leader.messages ? "wasteful" : "sound",
      because: describeCost(messages, delays),
      run,
    },
    mended: { verdict: "sound", because: describeCost(leader.messages, leader.delays), run: null },
  });
}

/**
 * A monitor (node 2) decides which of two nodes is the primary, initially Bandra. When it times out on
 * Bandra, it switches Bandra off and Kurla on.
 */
export interface Monitored {
  readonly state: { readonly isOn: boolean };
  readonly message: { readonly kind: "on" | "off" };
  readonly request: { readonly kind: "pay" };
  readonly persisted: never;
  readonly timer: "no answer";
  readonly decision: { readonly kind: "paid"; readonly by: NodeId };
}

const [bandra, kurla, monitor] = [0, 1, 2] as const;
const monitorTimeout = 100_000;

const monitored: Protocol<Monitored> = {
  name: "two wards and a monitor",
  initial: (self) => ({ isOn: self === bandra }),
  step(state, input, { self }) {
    switch (input.kind) {
      case "start":
        if (self !== monitor) return unchanged(state);
        return { state, effects: [setTimer("no answer", monitorTimeout)] };
      case "timer":
        return { state, effects: [send(bandra, { kind: "off" }), send(kurla, { kind: "on" })] };
      case "message":
        return { state: { isOn: input.message.kind === "on" }, effects: [] };
      case "request":
        if (!state.isOn) return unchanged(state);
        return { state, effects: [decide({ kind: "paid", by: self })] };
    }
  },
};

/**
 * No split brain: once Kurla has made a payment, Bandra, which does not know of it, must not make another.
 */
const noSplitBrain: Property<Monitored, { readonly last: NodeId; readonly isBroken: boolean }> = {
  name: "only one ward pays out of the fund",
  initial: { last: bandra, isBroken: false },
  watches: ["decide"],
  observe(memory, _, event) {
    if (event.kind !== "decide") return memory;
    const { by } = event.decision;
    return { last: by, isBroken: memory.isBroken || by < memory.last };
  },
  violation: ({ isBroken }) => (isBroken ? "Bandra paid after Kurla had taken over" : null),
};

const monitorPhrases: Phrasebook<Monitored> = {
  letter: ({ kind }) => `the order to switch ${kind}`,
  act: ({ kind }) => `sends the order to switch ${kind}`,
  wish: () => "to pay out of the fund",
  decision: () => "pays",
  card: { disk: () => ({}), memory: ({ isOn }) => ({ fund: isOn ? "may pay" : "may not pay" }) },
};

/** Computes the verdict on each of several short claims by running it. Lesson 12 quizzes on most of them. */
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
  const { outcome } = await verify(model, { onProgress: () => undefined });
  return outcome.kind === "held" ? "sound" : "unsafe";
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
