/** The properties of a cell that determine how long it takes to study. */
export interface StudiedCell {
  readonly kind: "markdown" | "code" | "raw";
  readonly source: string;
  /** Whether the learner has to write the cell's code. */
  readonly isExercise?: boolean;
}

/** The speed of a careful reader on material with unfamiliar terms. */
const wordsPerMinute = 200;
/** The maximum number of characters counted per cell. A longer cell holds data, and would take seconds to count. */
const maxCountedLength = 100_000;
/** The time to read a code cell, run it and look at its output. */
const minutesPerCode = 1;
/** The time to write the code of an exercise cell. */
const minutesPerExercise = 5;

/** Estimates how many minutes a learner needs for these cells, not counting exercises outside the lesson. */
export function studyMinutes(cells: readonly StudiedCell[]): number {
  const minutes = cells.map(({ kind, source, isExercise = false }) => {
    if (kind === "code") return isExercise ? minutesPerExercise : minutesPerCode;
    // Skip the explanations of wrong choices, since a learner reads at most one of them.
    const read = source.slice(0, maxCountedLength).replace(/^Why not the others:[^]*/m, "");
    return (read.match(word)?.length ?? 0) / wordsPerMinute;
  });
  return minutes.reduce((sum, cellMinutes) => sum + cellMinutes, 0);
}

/** Rounds an estimate for display, to at least one minute. */
export const wholeMinutes = (minutes: number): number => Math.max(1, Math.round(minutes));

const word = /[\p{L}\p{N}][\p{L}\p{N}'’.-]*/gu;
