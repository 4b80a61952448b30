import { setTimeout as sleep } from "node:timers/promises";
import {
  createRandom,
  majoritySize,
  nodes as allNodes,
  type NodeId,
  type Random,
} from "../protocols/core/index.ts";
import { pluralise } from "../text/index.ts";
import type { FaultKind } from "./names.ts";
import type { LinkFault, Target } from "./target.ts";

/** A fault that is about to be injected. Times are in milliseconds. */
export interface PlannedFault {
  readonly kind: FaultKind;
  /** The affected nodes. For a partition, these are the minority side. */
  readonly nodes: readonly NodeId[];
  /** Whether to aim at the leader: whichever node leads when the fault is injected then replaces one of `nodes`. */
  readonly targetsLeader: boolean;
  /** The nodes that must not be affected, even if one is the leader. */
  readonly spared: readonly NodeId[];
  /** Whose disks stall before a power failure. */
  readonly stalls: Stall;
  readonly duration: number;
  /** The fault-free time before the fault. */
  readonly calmBefore: number;
}

/**
 * The sets of disks that can stall before a power failure. They expose different bugs: a response that relies on a single disk,
 * or one that relies on data which a majority holds only in memory.
 */
const stalls = ["majority without the leader", "leader", "majority with the leader"] as const;
type Stall = (typeof stalls)[number];

/** A fault that was injected, with its times in milliseconds since the clients started. */
export interface Fault extends Pick<PlannedFault, "kind" | "nodes"> {
  /** A description for the report. */
  readonly description: string;
  readonly from: number;
  readonly to: number;
  /** Whether the fault hit the presumed leader (see `Target.presumedLeader`). */
  readonly hitsLeader: boolean;
  /** Whether nodes lost writes that were not on disk yet. */
  readonly hitsUnsynced: boolean;
  /** The number of commands in flight when it took effect. */
  readonly inFlight: number;
  /** Whose disks were stalled in preparation for a kill, and since when. */
  readonly stall?: { readonly nodes: readonly NodeId[]; readonly from: number };
}

/**
 * Generates an endless sequence of random faults. The same seed gives the same sequence.
 *
 * @param neverCrash the nodes that no fault kills.
 */
export function* generateFaults(
  kinds: readonly FaultKind[],
  nodes: number,
  seed: number,
  neverCrash: readonly NodeId[] = [],
): Generator<PlannedFault> {
  const random = createRandom(seed);
  // Each kind occurs equally often, except that kills occur twice as often, because only they destroy unsynced writes.
  const round = kinds.length > 1 && kinds.includes("kill") ? [...kinds, "kill" as const] : kinds;
  for (let kills = 0; kinds.length > 0;) {
    for (const kind of random.shuffle(round)) {
      // Every second kill, starting with the first, is a power failure of all nodes.
      const isForAll = kind === "kill" && kills % 2 === 0;
      const spared = isCrash(kind) ? neverCrash : [];
      const exposed = allNodes(nodes).filter((node) => !spared.includes(node));
      const victims = isForAll ? exposed : pickVictims(kind, nodes, exposed, random);
      yield {
        kind,
        nodes: victims,
        targetsLeader: !isForAll && random.chance(0.8),
        spared,
        stalls: stalls[(kills >> 1) % stalls.length]!,
        duration: random.integer(200, kind === "kill" ? 700 : 2_500),
        calmBefore: random.integer(200, 1_000),
      };
      if (kind === "kill") kills++;
    }
  }
}

/** Whether a fault kills processes. A node with a full disk is killed and restarted. */
export const isCrash = (kind: FaultKind): boolean => kind === "kill" || kind === "fill";

function pickVictims(
  kind: FaultKind,
  count: number,
  exposed: readonly NodeId[],
  random: Random,
): readonly NodeId[] {
  const minority = Math.max(1, Math.floor((count - 1) / 2));
  const size = kind === "fill" ? 1 : random.integer(1, minority);
  return random
    .shuffle(exposed)
    .slice(0, size)
    .sort((a, b) => a - b);
}

function describeFault(kind: FaultKind, nodes: readonly NodeId[], count: number): string {
  const who = `${pluralise(nodes.length, "node")} ${nodes.join(", ")}`;
  switch (kind) {
    case "kill":
      return nodes.length === count ? "power failure: all nodes killed" : `${who} killed`;
    case "pause":
      return `${who} paused`;
    case "cut":
      return `${who} cut off`;
    case "delay":
      return `messages from ${who} delayed by ${messageDelay} ms`;
    case "fill":
      return `disk of ${who} full`;
  }
}

/** In milliseconds. */
const messageDelay = 80;

/**
 * After this many milliseconds without a response, assume that no more will come. It is generous, for busy machines.
 */
const quietPeriodMs = 1_500;

export interface NemesisOptions {
  readonly faults: Iterable<PlannedFault>;
  /** In milliseconds. */
  readonly duration: number;
  readonly now: () => number;
  /** The number of commands in flight. */
  readonly inFlight: () => number;
  /** Resolves with true as soon as any client gets a response, or with false after `within` milliseconds. */
  readonly answered: (within: number) => Promise<boolean>;
  readonly signal: AbortSignal;
  /** Called when a fault begins. */
  readonly onFault: (fault: Pick<Fault, "kind" | "nodes" | "description" | "hitsLeader">) => ActiveFault;
}

export interface ActiveFault {
  /** Called when the disks of these nodes stall. */
  readonly stall: (nodes: readonly NodeId[]) => void;
  /** Called when the fault takes effect, which for a crash may be after the disks have stalled for a while. */
  readonly strike: (hitsUnsynced: boolean) => void;
  readonly end: () => void;
}

/** Injects faults into a cluster one at a time, and heals the cluster after each. */
export async function injectFaults(target: Target, options: NemesisOptions): Promise<void> {
  const { faults, duration, now, answered, inFlight, signal, onFault } = options;
  for (const planned of faults) {
    // Wait until the cluster makes progress, because a fault reveals little otherwise.
    await answered(duration - now());
    await sleep(Math.min(planned.calmBefore, Math.max(0, duration - now())), undefined, { signal });
    if (now() >= duration) return;
    // A fault reveals most while commands are in flight.
    for (let wait = 0; wait < 100 && inFlight() === 0; wait++) await sleep(1, undefined, { signal });
    const leader = target.presumedLeader();
    const fault = targetLeader(leader, planned);
    const { kind, nodes } = fault;
    const description = describeFault(kind, nodes, target.nodes);
    const current = onFault({ kind, nodes, description, hitsLeader: nodes.includes(leader) });
    if (kind === "kill" && nodes.length === target.nodes) {
      await failPower(target, fault, options, current);
      continue;
    }
    // Stall the leader's disk first, to expose responses that depend on data it has not synced.
    if (kind === "kill" && nodes.includes(leader)) await stall(target, [leader], 300, options, current);
    current.strike(target.hasUnsynced?.() ?? false);
    await beginFault(target, fault);
    await sleep(fault.duration, undefined, { signal });
    await heal(target, fault);
    current.end();
  }
}

function targetLeader(leader: NodeId, fault: PlannedFault): PlannedFault {
  if (!fault.targetsLeader || fault.nodes.includes(leader) || fault.spared.includes(leader)) return fault;
  return { ...fault, nodes: [leader, ...fault.nodes.slice(1)].sort((a, b) => a - b) };
}

/**
 * Simulates a power failure: some disks stall, all nodes are killed, and a majority that includes the stalled disks
 * restarts first. This exposes any response that relied on data which had not reached a disk.
 */
async function failPower(
  target: Target,
  { nodes, duration, stalls }: PlannedFault,
  options: NemesisOptions,
  current: ActiveFault,
): Promise<void> {
  const { answered, signal } = options;
  const leader = target.presumedLeader();
  const others = nodes.filter((node) => node !== leader);
  const order = stalls === "majority without the leader" ? [...others, leader] : [leader, ...others];
  const early = order.slice(0, majoritySize(nodes.length));
  await stall(target, stalls === "leader" ? [leader] : early, quietPeriodMs, options, current);
  current.strike(target.hasUnsynced?.() ?? false);
  await target.kill(nodes);
  await sleep(duration, undefined, { signal });
  await target.restart(early);
  current.end();
  await answered(5_000);
  await target.restart(order.slice(early.length));
}

/**
 * Stalls disks and waits until responses cease. A response that still arrives either covers data that was synced before the
 * stall, or acknowledges unsynced data, which is the bug that this test looks for.
 */
async function stall(
  target: Target,
  nodes: readonly NodeId[],
  quietPeriodMs: number,
  { answered }: Pick<NemesisOptions, "answered">,
  current: ActiveFault,
): Promise<void> {
  if (target.stallDisks === undefined) return;
  current.stall(nodes);
  target.stallDisks(nodes);
  for (let more = 0; more < 20 && (await answered(quietPeriodMs)); more++);
}

async function beginFault(target: Target, { kind, nodes, duration }: PlannedFault): Promise<void> {
  switch (kind) {
    case "kill":
      return target.kill(nodes);
    case "pause":
      return target.pause(nodes, duration);
    case "cut":
      return target.setLinks(cutBetween(nodes, target.nodes));
    case "delay":
      return target.setLinks(nodes.map((from) => ({ from, cut: [], delay: messageDelay })));
    case "fill":
      return target.fillDisks?.(nodes);
  }
}

async function heal(target: Target, { kind, nodes }: PlannedFault): Promise<void> {
  switch (kind) {
    case "pause":
      return target.resume(nodes);
    case "cut":
    case "delay":
      return target.setLinks([]);
    case "fill":
      await target.kill(nodes);
      return target.restart(nodes);
    case "kill":
      return target.restart(nodes);
  }
}

function cutBetween(nodes: readonly NodeId[], count: number): readonly LinkFault[] {
  const others = allNodes(count).filter((node) => !nodes.includes(node));
  return [
    ...nodes.map((from) => ({ from, cut: others, delay: 0 })),
    ...others.map((from) => ({ from, cut: nodes, delay: 0 })),
  ];
}
