/**
 * Reads the column "Status" of a table. Moodle joins several phrases with dashes, as in "Submitted for grading - 2 days late"
 * (`mod/assign/gradingtable.php`). The known phrases come from its language packs, with `#` in place of a duration.
 */
import { isTime } from "../course/times.ts";
import type { Member } from "./roster.ts";
import type { Leftover, PlatformLateness } from "./schema.ts";
import phrases from "./status-phrases.json" with { type: "json" };

function patternOf(known: string, rest = ""): RegExp {
  const alternatives = known.replaceAll(/[()]/g, "\\$&").replaceAll("'", "['’]").replaceAll("#", "\\d.*");
  return new RegExp(`^(?:${alternatives.replaceAll(", ", "|")})${rest}$`, "iu");
}

const submitted = patternOf(phrases.submitted);
const missing = patternOf(phrases.missing);
const draft = patternOf(phrases.draft);
const extension = patternOf(phrases.extension, "[ :]+(.+)");
const late = patternOf(phrases.late);
const wholeDays = new RegExp(`(\\d+)\\s(?:${phrases.days.replaceAll(", ", "|")})(?!\\p{L})`, "iu");
/** Lateness is computed from the time of the submission, and the progress of marking does not affect the points. */
const irrelevant = patternOf(`${phrases.late}, ${phrases.marking}`);

const partsOf = (status: string): readonly string[] =>
  status
    .normalize("NFC")
    .split(/(?<!\S)[-–](?!\S)/)
    .map((part) => part.trim())
    .filter((part) => part !== "");

interface Status {
  readonly extendedTo: readonly string[];
  readonly leftovers: readonly Leftover[];
}

/** @param isAccountedFor whether there is a file or a time for the submission that the status may report. */
export function readStatus(status: string, isAccountedFor: boolean): Status {
  const parts = partsOf(status);
  const extendedTo: string[] = [];
  const leftovers: Leftover[] = [];
  for (const name of parts) {
    const until = extension.exec(name)?.[1];
    // "No submission" is followed by the time for which it has been overdue.
    const isOverdue = missing.test(parts[0]!) && /\d/.test(name) && !/\d{4}/.test(name);
    const isKnown =
      isOverdue || missing.test(name) || irrelevant.test(name) || (isAccountedFor && submitted.test(name));
    if (until !== undefined && isTime(until)) extendedTo.push(until);
    else if (!isKnown) leftovers.push({ kind: draft.test(name) ? "draft" : "status", name });
  }
  return { extendedTo, leftovers };
}

/** What a row of a platform's table says about the lateness of its submission, if anything. */
export function latenessIn({ isOfMoodle, status = "", lateness }: Member): PlatformLateness | null {
  if (isOfMoodle) return latenessInMoodle(status);
  if (lateness === undefined) return null;
  if (!/[1-9]/.test(lateness)) return { name: "Gradescope", isLate: false };
  const days = Math.floor(Number.parseInt(lateness, 10) / 24) + 1;
  return { name: "Gradescope", isLate: true, status: `${lateness} late`, days: [days, days] };
}

/** Whether Moodle considers a submission late; null if the status is in a language or a form that does not tell. */
function latenessInMoodle(text: string): PlatformLateness | null {
  const status = partsOf(text).find((part) => late.test(part));
  if (status === undefined) {
    const isUnderstood = readStatus(text, true).leftovers.every(({ kind }) => kind === "draft");
    const hasSubmission = partsOf(text).some((part) => submitted.test(part) || draft.test(part));
    return isUnderstood && hasSubmission ? { name: "Moodle", isLate: false } : null;
  }
  // Moodle gives the two largest units of a duration, so "2 days" may be exact, or omit some minutes.
  const days = Number(wholeDays.exec(status)?.[1] ?? 0);
  const hasRest = /\d/.test(status.replace(wholeDays, ""));
  return { name: "Moodle", isLate: true, status, days: [hasRest ? days + 1 : days, days + 1] };
}
