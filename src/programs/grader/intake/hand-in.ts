/** The file that the exercise page makes for a learning platform. The page and the grader load this: nothing of Node in here. */

/** The stamp is the last line, so that the grader's messages have the line numbers of the editor. */
const stamp = /^\/\/ Handed in: ([a-z0-9-]+), (?:(\d+) of \d+ points so far|not checked), by (.*)\n?/gm;

/**
 * Moodle and Canvas keep any name of a file. In Google Classroom and in mail, the name is all that tells whose it is.
 *
 * @param points those of this text; null if it could not be checked.
 */
export function handInFile(
  { slug, text, student }: { readonly slug: string; readonly text: string; readonly student: string },
  points: { readonly points: number; readonly of: number } | null,
): { readonly name: string; readonly text: string; readonly points: string } {
  const plain =
    student
      .replaceAll(/[\s\p{Cc}/\\:*?"<>|]+/gu, " ")
      .replace(/^[. ]+/, "")
      .trim() || "student";
  const words = points === null ? "not checked" : `${points.points} of ${points.of} points so far`;
  const stamped = `${text.replaceAll(stamp, "").trimEnd()}\n\n// Handed in: ${slug}, ${words}, by ${plain}\n`;
  return { name: `${plain} - ${slug}.ts`, text: stamped, points: words };
}

const stampIn = (text: string): readonly (string | undefined)[] => [...text.matchAll(stamp)].at(-1) ?? [];

/** The exercise whose page has saved the file; null if the file does not say. */
const claimedExercise = (text: string): string | null => stampIn(text)[1] ?? null;

export const claimedAuthor = (text: string): string | null => stampIn(text)[3]?.trim() || null;

export const isHandInOf = (slug: string, text: string): boolean => claimedExercise(text) === slug;

/** What the file says of its points, which anybody can edit; null if it says nothing. */
export function claimedPoints(text: string): number | null {
  const points = stampIn(text)[2];
  return points === undefined ? null : Number(points);
}

/** Why the file may have been saved under the wrong name; null if its last line names this exercise, or none. */
export function otherExerciseText(slug: string, text: string): string | null {
  const claimed = claimedExercise(text);
  if (claimed === null || claimed === slug) return null;
  return (
    `Its last line says that this is the file of ${claimed}, but it was judged as ${slug}. ` +
    `Rename it after ${claimed}, or delete that line if it does solve ${slug}.`
  );
}
