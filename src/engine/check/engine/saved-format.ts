import type { Vocabulary } from "../../../protocols/core/index.ts";
import type { Budgets } from "./budgets.ts";
import type { Event, NodeParts } from "./hosts.ts";
import type { Lessons } from "./observers.ts";
import type { Arrival, SavedStates } from "./state-store.ts";

/** A way to save states that a search gives up if it cannot confirm the premise. */
export type Reduction = "listeners" | "dead messages";

/** A search that a limit has ended, as data that can be written to a file and taken up later. */
export interface SavedSearch {
  readonly format: "paxoslab-search";
  readonly version: 1;
  /** The parts of the model that are data, as text. */
  readonly model: Readonly<Record<string, string>>;
  readonly tables: SavedTables;
  readonly states: SavedStates;
  readonly stateSightings: readonly (readonly [index: number, arrival: Arrival])[];
  /** As of the `ProtocolSpace`. */
  readonly seesMessages?: true;
  /** The reductions that the search does without. */
  readonly without?: readonly Reduction[];
  /** Of what the properties see of each step, and of the states outside the constraint. Earlier versions did not save them. */
  readonly digests?: { readonly sights: number; readonly constraint: number };
}

/** What the ids in states mean. All lists are in the order of the ids. */
export interface SavedTables {
  readonly states: readonly unknown[];
  readonly disks: readonly unknown[];
  readonly events: readonly Event<Vocabulary>[];
  readonly hosts: readonly NodeParts[];
  /** Each local state: its length, its host and its messages. */
  readonly locals: Int32Array;
  readonly budgets: Budgets<Vocabulary>["values"];
  readonly afterRequests: readonly number[];
  readonly lessons: Lessons<Vocabulary>;
  /** What the protocol was asked, and a digest of all answers. */
  readonly asked: Int32Array;
  readonly answers: number;
}
