import {
  ModelFault,
  SecondOpinion,
  unlessInterrupted,
  whileWatched,
  type Explorer,
  type Model,
  type Report,
} from "../../engine/check/index.ts";
import { TwinError, type ProtocolTypes } from "../../protocols/core/index.ts";
import { explainingFaults } from "./faulty-run.ts";
import type { Watch } from "./step-watchdog.ts";
import { yieldToEventLoop } from "./walk.ts";

/** The watchdog starts a check again if a part of it takes much longer than expected, so this is generous. */
const expectedSeconds = 10;

/**
 * Returns the report, unless it says that every property holds and a random run shows otherwise.
 * @throws StepFault or ModelFault if the model's code behaves differently on the original data.
 */
export async function withSecondOpinion<V extends ProtocolTypes>(
  model: Model<V>,
  { report, calls }: { readonly report: Report<V> } & Pick<Explorer<V>, "calls">,
  shouldStop: () => boolean,
  watch: Watch,
): Promise<Report<V>> {
  if (report.violation !== null) return report;
  const isProof = report.ended === "exhausted" && !report.readsClock;
  if (!isProof && shouldStop()) return report;
  const opinion = new SecondOpinion(model);
  const work = (): Report<V> | undefined =>
    unlessInterrupted(
      () => (isProof ? opinion.on(report, calls!) : (opinion.onClasses(), report)),
      shouldStop,
    );
  const result = watch(() => explainingFaults(model, () => whileWatched(work)), expectedSeconds);
  await yieldToEventLoop();
  try {
    opinion.requireIdle();
  } catch (error) {
    throw error instanceof TwinError ? new ModelFault(error.message, { cause: error }) : error;
  }
  return result ?? (isProof ? { ...report, ended: "stopped" } : report);
}
