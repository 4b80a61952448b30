// `paxoslab --help` loads this module, so it must not import the rest of the cluster.
/** The faults that the nemesis can inject. */
export const faultKinds = ["kill", "cut", "pause", "delay", "fill"] as const;
export type FaultKind = (typeof faultKinds)[number];

/** The faults that are injected without `--nemesis`. */
export const defaultFaults: readonly FaultKind[] = ["kill", "cut", "pause"];

/** The third-party systems that `cluster run --target` can start. */
export const systemNames = ["etcd"] as const;
export type SystemName = (typeof systemNames)[number];

/** The consistency of reads: linearizable across the cluster, or served from the local state of one node. */
export const readKinds = ["linearizable", "serializable"] as const;
export type ReadKind = (typeof readKinds)[number];
