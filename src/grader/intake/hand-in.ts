/**
 * The file that the exercise page produces for submission to a learning platform. The lab loads this module too, so it
 * must not use Node's APIs.
 */

/**
 * Matches the stamp, a comment that records the exercise, the points and the author. It is the file's last line, so that line
 * numbers in the grader's messages match those in the editor.
 */
const stamp =
  /^\/\/ Handed in: ([a-z0-9-]+), (?:(\d+(?:\.\d+)?) of \d+ points so far|not checked), by (.*)\n?/gm;

/**
 * Names and stamps a solution. The name includes the student's, because in Google Classroom and in email nothing else
 * identifies the author.
 *
 * @param points the solution's points, or null if it could not be checked.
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
  const stamped = `${withoutStamp(text)}\n// Handed in: ${slug}, ${words}, by ${plain}\n`;
  return { name: `${plain} - ${slug}.ts`, text: stamped, points: words };
}

export const withoutStamp = (text: string): string => `${text.replaceAll(stamp, "").trimEnd()}\n`;

const stampIn = (text: string): readonly (string | undefined)[] => [...text.matchAll(stamp)].at(-1) ?? [];

/** The exercise named in the file's stamp, or null if it has no stamp. */
const claimedExercise = (text: string): string | null => stampIn(text)[1] ?? null;

export const claimedAuthor = (text: string): string | null => stampIn(text)[3]?.trim() || null;

export const isHandInOf = (slug: string, text: string): boolean => claimedExercise(text) === slug;

/** The points claimed in the file's stamp, which anybody can edit, or null if it claims none. */
export function claimedPoints(text: string): number | null {
  const points = stampIn(text)[2];
  return points === undefined ? null : Number(points);
}

/** A warning if the file's stamp names a different exercise, which suggests it was saved under the wrong name. Otherwise null. */
export function otherExerciseText(slug: string, text: string): string | null {
  const claimed = claimedExercise(text);
  if (claimed === null || claimed === slug) return null;
  return (
    `Its last line says that this is the file of ${claimed}, but it was judged as ${slug}. ` +
    `Rename it after ${claimed}, or delete that line if it does solve ${slug}.`
  );
}
