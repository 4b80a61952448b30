/** Runs and phrasebooks, kept for lesson 12 of earlier releases. */
import { milliseconds, seconds, type NodeId, type Phrasebook } from "../../../protocols/core/index.ts";
import type { Decision } from "../../../protocols/leaderless-log/index.ts";
import type { SingleDecree } from "../../../protocols/single-decree/index.ts";
import { simulate, type Run, type Scheduled } from "../../../engine/sim/index.ts";
import { committeeRun, propose } from "../../../course/scenarios/index.ts";
import { crash, steadyNetwork as network, submit } from "../../../course/scenarios/schedule.ts";
import { bandra, kurla } from "../../../course/scenarios/wards.ts";
import { lockedLedger, lockNodes, type LockedLedger, type LockRules } from "./notes-on-trial/lock.ts";
import { rolesBy, type PaxosRules } from "../../../course/systems/notes-on-trial/paxos.ts";
import type { Broadcast, Numbered, Sequence } from "./notes-on-trial/sequence.ts";

/**
 * Kurla leads round 9 and crashes after phase 1. Bandra then tries for a minute to take over, starting at
 * round 9.
 */
export function takeoverAtNine(isHigher: PaxosRules["isHigher"]): Run<SingleDecree<string>> {
  const nextBallot: PaxosRules["nextBallot"] = (node, highest) => ({
    round: (highest?.round ?? 8) + 1,
    node,
  });
  const kurlaSchedule = [propose(kurla, "pumps"), crash(kurla, milliseconds(15))];
  const roles = rolesBy({ isHigher, nextBallot });
  const options = { wards: 3, network, roles, properties: [], untilTime: seconds(60) };
  return committeeRun([...kurlaSchedule, propose(bandra, "drains", milliseconds(30))], options);
}

/** Bandra gets the lock and crashes before it can write. Kurla waits for the lock. */
export function ownerCrashes(rules: LockRules): Run<LockedLedger> {
  const write = (time: number, node: NodeId): Scheduled<LockedLedger> =>
    submit(node, { kind: "write" }, milliseconds(time));
  return simulate<LockedLedger>({
    protocol: lockedLedger(rules),
    nodes: lockNodes,
    seed: 1,
    network,
    schedule: [write(0, 2), crash(2, milliseconds(15)), write(20, 3)],
    untilTime: seconds(60),
  });
}

/** Short figure labels for the decisions of the leaderless log. */
export const deskWords = {
  decision(announced: unknown): string {
    const decision = announced as Decision;
    switch (decision.kind) {
      case "proposed":
        return `tries slot ${decision.slot}`;
      case "settled":
        return decision.mine.desk === decision.chosen.desk
          ? `gets slot ${decision.slot}`
          : `loses slot ${decision.slot}`;
      case "applied":
        return `slot ${decision.slot} is decided`;
      case "answered":
        return `answers client ${decision.client}`;
    }
  },
};

export const broadcastPhrases: Phrasebook<Broadcast> = {
  letter: ({ kind }) => (kind === "propose" ? "the transaction" : "the acknowledgement"),
  act: ({ kind }) => (kind === "propose" ? "proposes the transaction" : "logs and acknowledges it"),
  wish: () => "to write",
  decision: () => "commits the transaction",
};

const formatPosition = ({ ballot, slot }: Numbered): string =>
  slot === undefined ? `ballot ${ballot}` : `ballot ${ballot}, slot ${slot}`;

export const sequencePhrases: Phrasebook<Sequence> = {
  letter: (message) =>
    message.kind === "accept"
      ? `the request to accept ${message.value} (${formatPosition(message)})`
      : `the notice that ${message.value} was accepted (${formatPosition(message)})`,
  act: (message) =>
    `${message.kind === "accept" ? "asks to accept" : "accepts"} ${message.value} (${formatPosition(message)})`,
  wish: ({ values }) => `to get ${values.join(", then ")} chosen`,
  decision: ({ slot, value }) => `puts ${value} into slot ${slot} of its log`,
};
