import type { LinkFaults } from "./links.ts";

/** The messages between the cluster's process and a node's process. */

export interface NodeSetup {
  readonly kind: "setup";
  readonly self: number;
  readonly nodes: number;
  readonly seed: number;
  /** Connections that do not start with this secret are closed. */
  readonly secret: string;
  readonly source: ProtocolSource;
  readonly service: ServiceName;
  /** The path of the journal file. */
  readonly journal: string;
}

export type ServiceName = "ledger" | "key-value";

/** Where the nodes' protocol comes from. */
export type ProtocolSource =
  | { readonly kind: "course" }
  /** A folder with exercise solutions. */
  | { readonly kind: "solutions"; readonly folder: string }
  | { readonly kind: "file"; readonly path: string };

export type ToNode =
  | NodeSetup
  /** The port of each node, or null if it is down. */
  | { readonly kind: "ports"; readonly ports: readonly (number | null)[] }
  | { readonly kind: "faults"; readonly faults: LinkFaults }
  /** Block for this many milliseconds, as if the process were paused. */
  | { readonly kind: "sleep"; readonly duration: number }
  | { readonly kind: "disk"; readonly state: DiskFault };

/** A stalled disk completes the sync in progress but no later one. */
export type DiskFault = "stalls" | "is full";

export type FromNode =
  | { readonly kind: "listening"; readonly port: number; readonly description: string }
  | { readonly kind: "full" }
  /** The node has writes that its stalled disk has not synced. */
  | { readonly kind: "stalled" }
  /** The number of messages that the node has sent since its last report. */
  | { readonly kind: "sent"; readonly messages: number }
  /** The protocol failed to load or threw an exception. */
  | { readonly kind: "failed"; readonly sentence: string }
  /** The file is not a protocol that a cluster can run. */
  | { readonly kind: "bad file"; readonly sentence: string };

/** The handshake, which is the first frame on a connection. */
export type Hello = { readonly secret: string; readonly from: number | "clients" };
