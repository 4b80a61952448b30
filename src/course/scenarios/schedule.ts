import {
  milliseconds,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import {
  simulate,
  type CrashBefore,
  type Latency,
  type Network,
  type NetworkFault,
  type NodeFault,
  type Run,
  type Setup,
} from "../../engine/sim/index.ts";
import { committee, corporators, corporatorsOf, representativeOf, wardOf, type Ward } from "./wards.ts";

/** A schedule entry that is independent of the protocol. */
type At<Action> = { readonly at: Time; readonly action: Action };

export const crash = (node: NodeId, at: Time = 0): At<NodeFault> => ({ at, action: { kind: "crash", node } });

/** Restarts a node, either with its disk intact or with an empty one. */
export const restart = (node: NodeId, at: Time, disk: "kept" | "lost" = "kept"): At<NodeFault> => ({
  at,
  action: { kind: "restart", node, disk },
});

/** Crashes a node and later restarts it with its disk intact. */
export const outage = (node: NodeId, from: Time, until: Time) => [crash(node, from), restart(node, until)];

/** Partitions the network, so that nodes in different groups cannot reach each other. */
export const separate = (
  label: string,
  groups: readonly (readonly NodeId[])[],
  at: Time = 0,
): At<NetworkFault> => ({ at, action: { kind: "partition", label, groups } });

/** Heals the partition or cut with this label. */
export const reconnect = (label: string, at: Time): At<NetworkFault> => ({
  at,
  action: { kind: "heal", label },
});

/** A partition that heals. */
export const partition = (label: string, groups: readonly (readonly NodeId[])[], from: Time, until: Time) => [
  separate(label, groups, from),
  reconnect(label, until),
];

/** Submits a client request to a node. */
export const submit = <const R>(node: NodeId, request: R, at: Time = 0): At<Submitted<R>> => ({
  at,
  action: { kind: "request", node, request },
});

type Submitted<R> = { readonly kind: "request"; readonly node: NodeId; readonly request: R };

/**
 * Cuts the links from the nodes in `from` to those in `to`, in that direction only. `reconnect` heals them.
 */
export const cutLinks = (
  label: string,
  from: readonly NodeId[],
  to: readonly NodeId[],
  at: Time = 0,
): At<NetworkFault> => ({ at, action: { kind: "cut", label, from, to } });

/** Pauses a node. Its incoming messages are queued until it resumes. */
export const pause = (node: NodeId, at: Time = 0): At<NodeFault> => ({ at, action: { kind: "pause", node } });

export const resume = (node: NodeId, at: Time): At<NodeFault> => ({ at, action: { kind: "resume", node } });

/** The node crashes in the middle of a step, just before it sends its first message of this kind. */
export const crashBeforeSending = <V extends ProtocolTypes & { readonly message: { readonly kind: string } }>(
  node: NodeId,
  kind: V["message"]["kind"],
): CrashBefore<V> => ({ node, effect: (effect) => effect.kind === "send" && effect.message.kind === kind });

/** A network that neither loses nor duplicates messages. */
export function reliableNetwork(latency: Latency, ordering: Network["ordering"] = "any"): Network {
  return { latency, loss: 0, duplication: 0, ordering };
}

/** A reliable network on which every message takes the same time. */
export const constantNetwork = (latency: Duration, ordering?: Network["ordering"]): Network =>
  reliableNetwork({ kind: "constant", latency }, ordering);

/** Every message takes 10 ms, and none is lost. */
export const steadyNetwork: Network = constantNetwork(milliseconds(10));

/** Like `steadyNetwork`, but every link is FIFO. */
export const tenMilliseconds: Network = { ...steadyNetwork, ordering: "fifo" };

export const fiveMilliseconds: Network = constantNetwork(milliseconds(5));

/** Gives the links that satisfy `isSlow` a constant `latency`. */
export function withSlowLinks(
  network: Network,
  latency: Duration,
  isSlow: (from: NodeId, to: NodeId) => boolean,
): Network {
  const slow = { latency: { kind: "constant", latency } } as const;
  return { ...network, link: (from, to) => (isSlow(from, to) ? slow : undefined) };
}

/** Longer than any scene, for timers that should not fire. */
export const never = milliseconds(10_000);

/** Simulates the first `count` nodes of the committee, by default with seed 1 on `steadyNetwork`. */
export const simulateCommittee = <V extends ProtocolTypes>(
  count: number,
  setup: Pick<Setup<V>, "protocol"> & Partial<Setup<V>>,
): Run<V> => simulate<V>({ nodes: committee.slice(0, count), seed: 1, network: steadyNetwork, ...setup });

/** Schedules a request that makes a ward's representative propose a value. */
export const wardProposes = (ward: Ward, at: Time, value: string) =>
  submit(representativeOf(ward), { kind: "propose", value }, at);

/** Two groups for a partition: a ward's corporators, and everybody else. */
export const wardAndOthers = (ward: Ward) => [
  corporatorsOf(ward),
  corporators.filter((corporator) => wardOf(corporator) !== ward),
];
