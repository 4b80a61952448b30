/** What the harness needs to know about one lesson's listing. */
import type { Model } from "../../engine/check/index.ts";
import { committee, type Property, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
import type { Stage } from "../../tools/verify/index.ts";
import type { ProcessClass } from "./class-source.ts";

type V = ProtocolTypes;

export type Request = NonNullable<Model<V>["requests"]>[number];

/** A run, with the model in which it is replayed for the class or for a copy of it. */
export interface ScriptedRun {
  /** Says how the run was found, after "Found with". */
  readonly name: string;
  readonly script: Script<V>;
  readonly modelOf: (Class: ProcessClass) => Model<V>;
}

/** A check that is not a search of a whole system. It returns a run that fails it, or a sentence on what it has shown. */
export type Trial = () => ScriptedRun | string;

/** The checks of one class, which has been asked for its quorums and its messages. */
export interface Checks {
  /** The searches, the smallest first, for the class or for a copy of it that lacks a line. */
  readonly stages: (Class: ProcessClass) => readonly Stage<V>[];
  /** Tries to decide two values with each number of nodes. */
  readonly quorums: Trial;
  /** Try the steps of the proof where the stages are too small to break them. They need the lesson's messages. */
  readonly steps: readonly Trial[];
  /** Looks for a state from which an undisturbed ballot or view decides nothing. The name of such a run says so. */
  readonly progress: Trial;
  /** The steps of the proof, with which to explain an attack in this model. */
  readonly proof: (model: Model<V>) => readonly Property<V>[];
  /** What the checks need and the class no longer has, such as "a message `promise` with the fields ballot and accepted". */
  readonly missing: readonly string[];
}

/** A run of the model of one stage. */
export interface Recording {
  readonly stage: number;
  readonly script: Script<V>;
}

export interface Subject {
  /** The searches of a class, which are a part of its checks. */
  readonly stages: (Class: ProcessClass) => readonly Stage<V>[];
  readonly checksOf: (Class: ProcessClass) => Checks;
  readonly notChecked: string;
  /** By letter. A recording only saves the search: it counts if it still ends in a violation when it is replayed. */
  readonly recorded: Readonly<Record<string, Recording>>;
}

/** The sizes of cluster for which quorums are tried. The ordinary ones come first, so that an attack shows one of those. */
export const sizes = [3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 2, 1];

const wards = [...committee, "Worli", "Byculla", "Chembur", "Mulund", "Borivali", "Malad", "Ghatkopar"];

export const wardNames = (n: number): readonly string[] => wards.slice(0, n);
