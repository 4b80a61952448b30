/** Explains a history of `replicated-store` that is not linearizable. */
import type { Diagnosis, FailedRun } from "../diagnosis.ts";
import { lostWrite } from "./lost-write.ts";
import { overwrittenSlot } from "./overwritten-slot.ts";

/** @param suspectCalls the positions, among all calls of the run, of those that the failure is about. */
export const diagnoseStore = (run: FailedRun, suspectCalls: readonly number[]): Diagnosis | null =>
  overwrittenSlot(run) ?? lostWrite(run, suspectCalls);
