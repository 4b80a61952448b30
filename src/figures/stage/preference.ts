import type { Move, Playback } from "../playback/data.ts";

export const maxRows = 5;
const maxSteps = 40;

/**
 * Whether a run is first shown as a space-time diagram, which answers “how did this happen?” better than the stage does. That
 * is the question in a counterexample, a long run, a run with clocks and a run of many nodes.
 */
export function opensOnDiagram(playback: Playback, moves: readonly Move[]): boolean {
  const { lanes, situations, you, isCounterexample, isRiddle, isTimed } = playback;
  // A playback from an earlier release does not record all that the stage shows.
  if (playback.inFlight === undefined && !playback.isFog) return true;
  const isBroken =
    you === null && !isRiddle && situations[moves.at(-1)?.to ?? 0]!.ending?.verdict === "broken";
  // In a local view, a node to which the learner has sent nothing is only a thin strip.
  const receivers = moves.flatMap(({ sends = [] }) => sends.map(({ to }) => to));
  const rows = playback.isFog ? new Set([you, ...receivers]).size : lanes.length;
  return isCounterexample ?? isTimed ?? (isBroken || rows > maxRows || moves.length > maxSteps);
}
