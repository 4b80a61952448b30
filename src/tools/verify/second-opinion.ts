// A search runs the model's code on copies, caches its results and leaves out states. Before its verdict counts as a proof, this
// file looks for a difference between that and the program as it was written.
import {
  Originals,
  PlainRuns,
  unlessInterrupted,
  whileWatched,
  type Explorer,
  type Model,
  type Report,
} from "../../engine/check/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { workDeadline } from "./deadline.ts";
import { explainingFaults } from "./faulty-run.ts";
import type { SearchResult } from "./search.ts";
import type { Watch } from "./step-watchdog.ts";

/** The second opinion may take this share of the search's time, but at least `min` and at most `max` seconds. */
const allowance = { share: 0.09, min: 0.28, max: 3 };

const overruled =
  "The search had missed this violation, and one of the random runs that check its verdict found it; there may be a shorter counterexample. " +
  "Unless the search rested on an assumption or on fingerprints, that is a bug in paxoslab: please report it.";

/**
 * Returns the report, unless it says that every property holds and a random run shows otherwise.
 * @throws StepFault or ModelFault if the model's code behaves differently on the original data.
 */
export function withSecondOpinion<V extends ProtocolTypes>(
  model: Model<V>,
  { report, seconds, calls }: Omit<SearchResult<Report<V>>, "before"> & Pick<Explorer<V>, "calls">,
  shouldStop: () => boolean,
  watch: Watch,
): Report<V> {
  if (report.ended !== "exhausted" || report.readsClock) return report;
  const limit = Math.min(allowance.max, Math.max(allowance.min, allowance.share * seconds));
  const [runs, originals] = [new PlainRuns(model, report), new Originals(model, calls!)];
  // The runs come first, because they can say how a faulty step is reached. Each part may use what the earlier ones have left.
  const parts = [
    { isLate: workDeadline(0.4 * limit), work: (): void => runs.play() },
    { isLate: workDeadline(0.85 * limit), work: (): void => originals.repeatSteps() },
    { isLate: workDeadline(limit), work: (): void => originals.repeatObservations() },
  ];
  for (const { isLate, work } of parts) {
    let isStopped = false;
    const bounded = (): unknown => unlessInterrupted(work, () => (isStopped = shouldStop()) || isLate());
    watch(() => explainingFaults(model, () => whileWatched(bounded)), limit);
    const { violation } = runs;
    if (violation !== null) return { ...report, ended: "violation", violation, gaps: [], warning: overruled };
    if (isStopped) return { ...report, ended: "stopped" };
  }
  return report;
}
