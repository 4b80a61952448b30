import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import type { Budgets } from "./budgets.ts";
import type { Event, NodeParts } from "./hosts.ts";
import type { MonitorCache } from "./monitors.ts";
import type { PathEnd, SavedStates } from "./state-store.ts";

/** A state-space reduction that a search abandons if it cannot confirm its premise. */
export type Reduction = "listeners" | "dead messages";

/**
 * The dead-message analysis that precedes a search: a `limited` one, a `complete` one if it is known to end, or `none` if it was
 * interrupted. A search must be resumed with the analysis that shaped its states.
 * Earlier versions ran an `uncounted` one, which repeats requests without limit.
 */
export type Analysis = "limited" | "complete" | "none" | "uncounted";

/** A search that a limit has stopped, as data that can be saved to a file and resumed. */
export interface SavedSearch {
  readonly format: "paxoslab-search";
  readonly version: 1;
  /** The data fields of the model, serialised for comparison. @internal */
  readonly model: Readonly<Record<string, string>>;
  /** @internal */
  readonly tables: SavedTables;
  /** @internal */
  readonly states: SavedStates;
  /** The first witness of each `sometimes` property on states. @internal */
  readonly stateSightings: readonly (readonly [index: number, arrival: PathEnd])[];
  /** Whether the search delivers even no-op messages, because a predicate reads the messages in flight. @internal */
  readonly seesMessages?: true;
  /** The reductions that the search has abandoned. @internal */
  readonly without?: readonly Reduction[];
  /** The places in which the collections of a class keep their order. @internal */
  readonly orders?: readonly string[];
  /** The usual order of the keys in a class's records. Earlier versions did not save it. @internal */
  readonly keyOrders?: readonly (readonly [string, readonly string[]])[];
  /** If it is missing, the analysis was `uncounted`. @internal */
  readonly analysis?: Analysis;
  /** Digests of the transition labels and of the states outside the constraint. Earlier versions did not save them. @internal */
  readonly digests?: { readonly sights: number; readonly constraint: number };
}

/** The interning tables that give the ids in states their meaning. Every list is indexed by id. */
export interface SavedTables {
  readonly states: readonly unknown[];
  readonly disks: readonly unknown[];
  readonly events: readonly Event<ProtocolTypes>[];
  readonly hosts: readonly NodeParts[];
  /** Each local state: its length, its host and its messages. */
  readonly locals: Int32Array;
  readonly budgets: Budgets<ProtocolTypes>["values"];
  readonly afterRequests: readonly number[];
  /** The cached states and transitions of the monitors. */
  readonly lessons: MonitorCache<ProtocolTypes>;
  /** The (host, event) pairs whose steps were computed. */
  readonly asked: Int32Array;
  /** A digest of the results of the steps in `asked`. */
  readonly answers: number;
}
