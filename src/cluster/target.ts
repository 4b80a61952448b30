import type { NodeId } from "../protocols/core/index.ts";
import type { FaultKind, ReadKind } from "./names.ts";

/** The system under test, as the nemesis and the clients see it: our own nodes, or those of a third-party system. */
export interface Target {
  /** Describes the code under test, for the report. */
  readonly description: string;
  readonly nodes: number;
  /** Kills the nodes simultaneously, as a power failure would. */
  kill(nodes: readonly NodeId[]): Promise<void>;
  restart(nodes: readonly NodeId[]): Promise<void>;
  /**
   * The best guess at the current leader. etcd is asked; among our own nodes, it is the one that recently sent the most messages.
   */
  presumedLeader(): NodeId;
  /** @param duration when `resume` will be called, in milliseconds. */
  pause(nodes: readonly NodeId[], duration: number): void;
  resume(nodes: readonly NodeId[]): void;
  setLinks(faults: readonly LinkFault[]): void;
  /**
   * Stalls the nodes' disks until they restart: a sync in progress completes, but no later one. Not every system supports this.
   */
  stallDisks?(nodes: readonly NodeId[]): void;
  /** Whether a node has writes that its stalled disk has not synced, and that a power failure would destroy. */
  hasUnsynced?(): boolean;
  /** Makes the nodes' disks reject all writes until they restart. */
  fillDisks?(nodes: readonly NodeId[]): void;
  /** The node that a client must contact on this attempt, or null if any node will do. */
  serverFor?(client: number, attempt: number): NodeId | null;
  /** Sends a command to a node once, without retrying. */
  ask(node: NodeId, command: NumberedCommand, timeout: number): Promise<Reply>;
  /** Whether a command can be retried under the same sequence number and still take effect at most once. */
  canRepeat(command: unknown): boolean;
  /** Resolves when every step that is running has returned, or has made the cluster fail. */
  finishSteps?(): Promise<void>;
  /** Rejects with {@link NodeFailed} if the cluster fails, for example because the protocol throws. */
  readonly failure: Promise<never>;
  end(): Promise<void>;
}

/** The outcome of a request. "refused" means that it definitely had no effect, whereas "no answer" leaves that open. */
export type Reply = { readonly result: unknown } | "refused" | "no answer";

/** The nodes' code failed to load or threw an exception, or a node exited unexpectedly. The message is meant for the user. */
export class NodeFailed extends Error {
  override readonly name = "NodeFailed";
}

/** The target system is not installed. The message explains how to install it. */
export class SystemMissing extends Error {
  override readonly name = "SystemMissing";
}

/** Messages from the node `from` are dropped if addressed to a node in `cut`, and are otherwise delayed. */
export interface LinkFault {
  readonly from: NodeId;
  readonly cut: readonly NodeId[];
  /** In milliseconds. */
  readonly delay: number;
}

export interface NumberedCommand {
  readonly client: number;
  readonly sequence: number;
  readonly command: unknown;
}

/** A third-party system, which clients use as a key-value store of strings with get, put and compare-and-set. */
export interface System {
  /** The faults that can be injected on this machine without special privileges. */
  readonly faults: readonly FaultKind[];
  /** @throws SystemMissing if it is not installed. */
  start(options: SystemOptions): Promise<Target>;
}

export interface SystemOptions {
  readonly nodes: number;
  readonly reads: ReadKind;
  /** The faults that will be injected. Proxies are placed between the nodes only if these include network faults. */
  readonly nemesis: readonly FaultKind[];
  readonly signal: AbortSignal;
}
