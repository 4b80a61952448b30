import type { Model } from "../../engine/check/index.ts";
import type { ProtocolTypes, Script } from "../../protocols/core/index.ts";
import { counterexample, playIn } from "./counterexample.ts";
import type { VerificationResult } from "./result.ts";
import { verificationResult } from "./verify.ts";
import { reportOfWalks } from "./walk.ts";

/**
 * The verdict on a run that something other than a search has found, without the actions that the violation does not need.
 * @throws Error if the run violates nothing when it is replayed.
 */
export function replayedResult<V extends ProtocolTypes>(
  model: Model<V>,
  found: Script<V>,
): VerificationResult<V> {
  const violationIn = (script: Script<V>) => playIn(model, script).violation;
  const script = found.reduceRight<Script<V>>(
    (kept, _, at) => (violationIn(kept.toSpliced(at, 1)) === null ? kept : kept.toSpliced(at, 1)),
    found,
  );
  const broken = violationIn(script);
  if (broken === null) throw new Error("Internal error: an attack violates nothing when it is replayed.");
  const violation = { kind: "always", property: broken.property, problem: broken.problem, script } as const;
  const { walks: _, ...empty } = reportOfWalks<V>([]);
  const report = { ...empty, ended: "violation", violation } as const;
  // Whether exact clocks allow the run is a search of its own, which many timers make long.
  return verificationResult({
    model,
    report,
    seconds: 0,
    counterexample: counterexample(model, violation, undefined, false),
  });
}
