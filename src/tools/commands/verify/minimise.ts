import {
  counterexample,
  headline,
  minimise,
  verificationResult,
  type AnyModel,
  type VerificationResult,
} from "../../verify/index.ts";
import type { ProtocolTypes } from "../../../protocols/core/index.ts";

/** The limits that remain after a search or walks, for the minimisation that follows. */
export interface RemainingLimits {
  readonly shouldStop: () => boolean;
  readonly megabytes?: number;
}

/**
 * Looks among the shortest counterexamples for one with the fewest faults and requests. Because that takes time, the verdict
 * is first passed to `notify`.
 */
export function minimiseResult(
  model: AnyModel,
  found: VerificationResult<ProtocolTypes>,
  { shouldStop, megabytes }: RemainingLimits,
  notify: (text: string) => void,
): VerificationResult<ProtocolTypes> {
  const { report, seconds } = found;
  if (report.violation === null) return found;
  notify(`${headline(found)}\nMinimising the counterexample (Ctrl-C prints the smallest one so far).`);
  const smaller = minimise(model, report.violation, {
    // These searches are exact, so a count of reduced states says little about their size.
    states: Math.max(report.search === "reduced" ? 2_000_000 : 100_000, 4 * report.states),
    shouldStop,
    ...(megabytes !== undefined && { memory: megabytes * 2 ** 20 }),
  });
  if (shouldStop()) notify("Minimising was stopped, so there may be a smaller counterexample.");
  if (smaller.model === model) return found;
  return verificationResult({
    model: smaller.model,
    report: { ...report, violation: smaller.violation },
    seconds,
    counterexample: counterexample(smaller.model, smaller.violation),
  });
}
