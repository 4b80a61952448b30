import type { StepTaken, Trace } from "../../engine/sim/index.ts";
import type { NodeId, ProtocolTypes } from "../../protocols/core/index.ts";
import type { BrokenRule } from "../../figures/index.ts";
import type { Box, Column, Sheet } from "../../figures/sheet/index.ts";
import type { PaxosRule } from "./reading.ts";

/** A run that has already failed. */
export interface FailedRun {
  readonly trace: Trace;
  /** Any majority of them is a quorum. */
  readonly acceptors: readonly NodeId[];
  /** The number of the step that contains the event at this position of the trace. */
  readonly stepOf: (event: number) => number;
  /** The steps with their states, if they were recorded. */
  readonly steps?: readonly StepTaken<ProtocolTypes>[];
}

/** What a hint should be about. */
export type Topic =
  | PaxosRule
  | "counting"
  | "stable storage"
  | "serving calls"
  | "retrying"
  | "getting ahead";

export interface Diagnosis {
  readonly broken: BrokenRule;
  readonly topic?: Topic | undefined;
  /** The numbers of further steps that a reader needs. If this is set, the report lists few others. */
  readonly context?: readonly number[];
}

export type Mark = NonNullable<BrokenRule["marks"]>[number];

/** A violated property, explained by steps that break none of the five rules. The run opens at the first of them. */
export const violation = (
  property: "progress" | "agreement" | "linearizability",
  sentence: string,
  marks: readonly Mark[],
): BrokenRule => ({ rule: `property “${property}”`, sentence, step: marks[0]!.step, marks });

/** For a sheet whose own red marks would be guesses, or beside the point. */
export const withoutFaults = (sheet: Sheet): Sheet => ({
  ...sheet,
  columns: sheet.columns.map((column) => ({
    ...withoutFault(column),
    boxes: column.boxes.map(withoutFault),
  })),
});

export function withoutFault<Part extends Box | Column>(part: Part): Omit<Part, "fault"> {
  const { fault: _, ...rest } = part;
  return rest;
}
