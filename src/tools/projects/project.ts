import { seconds, type Protocol, type ProtocolTypes } from "../../protocols/core/index.ts";
import type { AnySpecification } from "../../protocols/properties/index.ts";
import type { ClientCall, Schedule, System } from "../../engine/rounds/index.ts";

/** The time within which a connected majority must answer a call once faults have ended. */
export const answerDeadline = seconds(5);

export interface ServerOptions {
  readonly servers: number;
  /** The number of applied log entries after which a server should compact its log. */
  readonly snapshotEvery: number;
}

/** The function `server` that a solution exports. */
export type ServerFactory = (options: ServerOptions) => Protocol<ProtocolTypes>;

/** What the clients of a project ask for, and how their results are judged. */
export interface Service {
  readonly specification: AnySpecification;
  /** The names of the basic operations. */
  readonly operations: readonly string[];
  /** Whether a schedule may use this name, which may also be a literal. */
  readonly isOperation: (name: string) => boolean;
  readonly workload: System["workload"];
  /** A noun phrase for an operation, such as `append of "b"`. */
  describe(operation: unknown): string;
  /** Says in a sentence what is wrong with a history that its last reply has made non-linearizable. */
  explain(calls: readonly ClientCall[]): string;
  /** Explains the awkward string that a failing run has probably stumbled over, if it has one. */
  advise(calls: readonly ClientCall[]): string | undefined;
}

export interface Project {
  readonly slug: string;
  readonly service: Service;
  /** The cluster sizes that a solution must support. */
  readonly servers: readonly number[];
  /** In the order in which they must be passed. */
  readonly stages: readonly Stage[];
}

/** Scripted runs that depend on the seed or would take too long across the border of a sandbox, so only the search runs them. */
export interface ScriptedWorkload {
  /** A noun phrase for the message of a pass, unless the runs have nothing of their own to tell a student about. */
  readonly covers?: string;
  readonly schedules: (seed: number) => readonly Schedule[];
}

export interface Stage {
  /** Saved failures refer to the stage by this id, so unlike the name it never changes. */
  readonly id: string;
  readonly name: string;
  readonly points: number;
  /** What the stage does and why it matters, for the student. */
  readonly why: string;
  /** A bonus is reported, but is not needed to pass and does not count towards the maximum. */
  readonly isBonus?: boolean;
  /** Fixed schedules that take few steps, cheapest first. */
  readonly scenarios: readonly Schedule[];
  /** If a server could pass some of the scenarios without the work that the stage is about: they count only if one of these passes. */
  readonly needs?: readonly Schedule[];
  /** The scenarios take so little of the time that a display of progress should ignore them. */
  readonly isMostlySearch?: boolean;
  /** They run after the adversary, whose failing runs are shorter. */
  readonly workloads?: readonly ScriptedWorkload[];
  /**
   * Runs the scenarios and then the stage's adversary and workloads, if it has any, and shrinks the first failure. It
   * yields every few milliseconds, so that the caller can show progress or pause.
   */
  search(server: ServerFactory, options?: SearchOptions): Generator<SearchProgress, SearchResult>;
}

export interface SearchOptions {
  /** By default 1. */
  readonly seed?: number;
  /**
   * The budget for the randomised searches, in steps of servers. By default it is the stage's own, multiplied by `effort`. With
   * a very small one, a stage that has an adversary leaves out its workloads.
   */
  readonly steps?: number;
  readonly effort?: number;
}

export interface SearchProgress {
  readonly phase: "scenarios" | "random runs" | "shrinking";
  /** The steps of servers so far, and roughly how many the search takes if it finds nothing. */
  readonly steps: number;
  readonly budget: number;
}

export interface SearchResult {
  /** A shrunk schedule that fails, or null if none was found. */
  readonly schedule: Schedule | null;
  readonly steps: number;
  /** What the search covered, in sentences. */
  readonly coverage: readonly string[];
}
