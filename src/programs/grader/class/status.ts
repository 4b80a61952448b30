/**
 * Reads the column "Status" of a table. Moodle joins several phrases with dashes, as in "Submitted for grading - 2 days late"
 * (`mod/assign/gradingtable.php`). The known phrases come from its language packs, with `#` in place of a duration.
 */
import { isTime } from "../course/times.ts";
import type { Leftover } from "./schema.ts";
import phrases from "./status-phrases.json" with { type: "json" };

function patternOf(known: string, rest = ""): RegExp {
  const alternatives = known.replaceAll(/[()]/g, "\\$&").replaceAll("'", "['’]").replaceAll("#", "\\d.*");
  return new RegExp(`^(?:${alternatives.replaceAll(", ", "|")})${rest}$`, "iu");
}

const submitted = patternOf(phrases.submitted);
const missing = patternOf(phrases.missing);
const draft = patternOf(phrases.draft);
const extension = patternOf(phrases.extension, "[ :]+(.+)");
/** Lateness is computed from the time of the submission, and the progress of marking does not affect the points. */
const irrelevant = patternOf(`${phrases.late}, ${phrases.marking}`);

interface Status {
  readonly extendedTo: readonly string[];
  readonly leftovers: readonly Leftover[];
}

/** @param isAccountedFor whether there is a file or a time for the submission that the status may report. */
export function readStatus(status: string, isAccountedFor: boolean): Status {
  const parts = status
    .normalize("NFC")
    .split(/(?<!\S)[-–](?!\S)/)
    .map((part) => part.trim())
    .filter((part) => part !== "");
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
