import { describeViolation, simulate, withOrigin, type Run } from "../../engine/sim/index.ts";
import { spaceTime, voteSheet, type SheetFigure, type SpaceTimeFigure } from "../../figures/index.ts";
import type { Protocol, ProtocolTypes } from "../../protocols/core/index.ts";
import { timesOf, type Entrant } from "./entrant.ts";
import { TimedRun, type Trial } from "./timed-run.ts";

type V = ProtocolTypes;

/** Repeats a run with its trace. If no sheet can show it, as with messages of a learner's own design, its end is drawn in space and time. */
export function drawUnsafeRun(
  name: string,
  entrant: Entrant,
  conditions: Trial,
  seed: number,
): SheetFigure | SpaceTimeFigure {
  const timed = new TimedRun(entrant, conditions, seed);
  const run = simulate({ ...timed.setup, trace: "full" });
  const { trace } = run;
  const liars = conditions.fault === "leader lies" ? timed.victims : [];
  // In a log, "client 0" is not node 0.
  const problem = entrant.isLog ? run.violation!.problem : describeViolation(run);
  const title = `${name}, seed ${seed}: ${liars.map((liar) => `${trace.names[liar]} lies, and `).join("")}${problem}`;
  try {
    const logSheet = entrant.logSheetFor?.(trace);
    const protocol = {
      ...entrant.protocol,
      ...(logSheet && { phrases: { picture: { logSheet } } }),
    } as Protocol<V>;
    const repeat = (change: object): Run<V> =>
      simulate({ ...new TimedRun(entrant, conditions, seed).setup, trace: "full", ...change });
    // A sheet reads the messages as the protocol of the run's origin declares.
    withOrigin(run, { protocol, properties: [], setup: null, repeat });
    return entrant.sheetOf?.(trace, title, liars) ?? voteSheet(trace, { title });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const from = Math.max(0, run.endedAt - timesOf(conditions).retry);
    return spaceTime(trace, { title, from, caption: error.message.split("\n")[0]! });
  }
}
