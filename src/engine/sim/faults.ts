import {
  seconds,
  type Duration,
  type NodeId,
  type Random,
  type Time,
  type ProtocolTypes,
  type NetworkFault,
  type NodeFault,
  type Scheduled,
} from "../../protocols/core/index.ts";

/** How many faults of each kind {@link randomFaults} generates, and until when. */
export interface FaultProfile {
  /** All faults start after time 0 and are repaired by this time. */
  readonly until: Time;
  readonly crashes: number;
  /** The nodes that may crash; by default all. */
  readonly crashing?: readonly NodeId[];
  /** The fraction of crashes that lose the disk. Above 0, not even Paxos is safe. */
  readonly diskLoss?: number;
  readonly pauses: number;
  /** How long a pause may last; by default until all faults end. */
  readonly longestPause?: Duration;
  readonly partitions: number;
  /** One-way cuts. */
  readonly cuts: number;
}

/** A few faults of every kind within two seconds; every disk survives. */
export const defaultFaults: FaultProfile = {
  until: seconds(2),
  crashes: 3,
  pauses: 2,
  partitions: 2,
  cuts: 2,
};

/**
 * Generates a random schedule of faults together with their repairs. Every node is up and every partition has healed
 * by `profile.until`, so a live protocol must make progress after that.
 */
export function randomFaults<V extends ProtocolTypes>(
  nodes: readonly NodeId[],
  profile: FaultProfile,
  random: Random,
): readonly Scheduled<V>[] {
  const drawWindow = (longest = Infinity): FaultWindow => {
    const start = random.integer(0, profile.until - 1);
    return { start, end: random.integer(start + 1, Math.min(start + longest, profile.until)) };
  };
  const crashes = times(profile.crashes, () => {
    const [node, during] = [random.pick(profile.crashing ?? nodes), drawWindow()];
    const disk = random.chance(profile.diskLoss ?? 0) ? "lost" : "kept";
    return faultWithRepair(during, { kind: "crash", node }, { kind: "restart", node, disk });
  });
  const pauses = times(profile.pauses, () => {
    const node = random.pick(nodes);
    return faultWithRepair(
      drawWindow(profile.longestPause),
      { kind: "pause", node },
      { kind: "resume", node },
    );
  });
  const partitions = times(profile.partitions, (nth) => {
    const [label, during, groups] = [`partition ${nth}`, drawWindow(), splitNodes(nodes, random)];
    return faultWithRepair(during, { kind: "partition", label, groups }, { kind: "heal", label });
  });
  const cuts = times(profile.cuts, (nth) => {
    const [label, during, [from, to]] = [`cut ${nth}`, drawWindow(), splitNodes(nodes, random)];
    return faultWithRepair(during, { kind: "cut", label, from, to }, { kind: "heal", label });
  });
  return [...crashes, ...pauses, ...partitions, ...cuts].flat();
}

interface FaultWindow {
  readonly start: Time;
  readonly end: Time;
}

type Fault = NodeFault | NetworkFault;

const faultWithRepair = ({ start, end }: FaultWindow, fault: Fault, repair: Fault) => [
  { at: start, action: fault },
  { at: end, action: repair },
];

const times = <T>(count: number, make: (nth: number) => T): readonly T[] =>
  Array.from({ length: count }, (_, index) => make(index + 1));

function splitNodes(nodes: readonly NodeId[], random: Random): [readonly NodeId[], readonly NodeId[]] {
  const shuffled = random.shuffle(nodes);
  const size = random.integer(1, Math.max(1, nodes.length - 1));
  return [shuffled.slice(0, size), shuffled.slice(size)];
}
