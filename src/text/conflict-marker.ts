/** Worded as a clause that can follow "FILE cannot be read:". */
export const conflictProblem = "it has Git conflict markers from an unfinished merge";

interface ConflictMarker {
  readonly offset: number;
  /** {@link conflictProblem} with the line. */
  readonly reason: string;
}

/**
 * Finds the first line that opens or closes a merge conflict. Use it only to explain why a text does not parse, because a
 * string or a comment may contain such a line.
 */
export function findConflictMarker(text: string): ConflictMarker | null {
  const offset = text.search(/(?:<{7}|>{7})(?<=(?:^\uFEFF?|\n).{7})[<>]?(?!\S)/);
  if (offset < 0) return null;
  let line = 1;
  for (let index = 0; index < offset; index++) if (text[index] === "\n") line += 1;
  return { offset, reason: `${conflictProblem} (line ${line})` };
}
