import {
  isAbove,
  majoritySize,
  milliseconds,
  nextBallot,
  nodes,
  sameBallot,
  unchanged,
  type Protocol,
} from "paxoslab/core";

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };

/** `get` returns the key's value, or null if it has none. `put` and `append` return "ok". */
export type Result = string | null;

export type ClientMessage =
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: Result };

export interface Options {
  /** The number of servers, which are the nodes 0 to `servers - 1`. Every higher node is a client. */
  readonly servers: number;
  /** How many log entries a server should apply between two snapshots. */
  readonly snapshotEvery: number;
}

/** The types of your protocol. Design the state and the disk, and add your own messages and timers. */
interface Types {
  readonly state: null;
  readonly persisted: null;
  readonly message: ClientMessage;
  readonly timer: never;
  readonly request: never;
  readonly decision: never;
}

export function server({ servers }: Options): Protocol<Types> {
  return {
    name: `replicated store with ${servers} servers`,
    initial: () => null,
    step: (state) => unchanged(state),
  };
}
