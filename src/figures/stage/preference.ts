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
  const isCrowded = !playback.isFog && lanes.length > maxRows;
  return isCounterexample ?? isTimed ?? (isBroken || isCrowded || moves.length > maxSteps);
}
