import Papa from "papaparse";

/**
 * What Moodle and Canvas do with an uploaded table, by the rules in their sources. So a test can upload a
 * file, and look at the grades that students then have.
 */

/** What a platform has stored about a student. */
export interface Stored {
  readonly grade: number | null;
  readonly comment?: string;
  /** When the grade or the comment was last changed. */
  readonly changedAt?: Date;
}

/** The students of a platform, by their numbers. */
export type Gradebook = ReadonlyMap<string, Stored>;

type Row = Readonly<Record<string, string>>;

const rowsOf = (csv: string): readonly Row[] =>
  Papa.parse<Row>(csv, { header: true, skipEmptyLines: true }).data;

export interface MoodleUpload {
  /** The maximum grade of the assignment. */
  readonly maximum: number;
  readonly at: Date;
  /** Whether “Allow updating records that have been modified more recently …” is ticked. */
  readonly isTicked?: boolean;
  /** Some versions take a grade of 0 for none. */
  readonly ignoresZero?: boolean;
}

/** Moodle's mod/assign/feedback/offline: importgradeslib.php and locallib.php. */
export function uploadedToMoodle(csv: string, before: Gradebook, upload: MoodleUpload): Gradebook {
  const after = new Map(before);
  for (const row of rowsOf(csv)) {
    const number = row["Identifier"]!.slice("Participant ".length);
    const stored = before.get(number);
    if (stored === undefined) continue;
    const writtenAt = Date.parse(row["Last modified (grade)"]!) || 0;
    const isStale = stored.changedAt !== undefined && stored.changedAt.getTime() > writtenAt + 60_000;
    if (isStale && upload.isTicked !== true) continue;
    const cell = row["Grade"]!;
    const grade = Number(cell);
    const isTaken =
      cell !== "" && grade >= 0 && grade <= upload.maximum && !(upload.ignoresZero === true && grade === 0);
    after.set(number, {
      grade: isTaken ? grade : stored.grade,
      // An empty cell replaces a comment, too.
      comment: row["Feedback comments"] ?? stored.comment ?? "",
      changedAt: upload.at,
    });
  }
  return after;
}

/**
 * One column, imported into an existing assignment of Canvas: gradebook_importer.rb compares each cell with
 * the stored score, and an empty cell is a change.
 */
export function uploadedToCanvas(csv: string, before: Gradebook, column: string): Gradebook {
  const after = new Map(before);
  for (const row of rowsOf(csv)) {
    const number = row["ID"]!;
    if (!before.has(number)) continue;
    const cell = row[column]!;
    after.set(number, { grade: cell === "" ? null : Number(cell) });
  }
  return after;
}

/**
 * Moodle's mod/assign/feedback/file/importziplib.php: the student's number is the second part of the name.
 *
 * @returns the number of the student who gets the file, and the name that it then has.
 */
export function recipientInMoodle(name: string): readonly [number: string, file: string] | null {
  const [, number = "", kind, plugin, ...file] = name.split("_");
  return /^\d+$/.test(number) && kind === "assignsubmission" && plugin === "file"
    ? [number, file.join("_")]
    : null;
}

/**
 * Canvas's infer_comment_context_from_filename: the first two numbers between underscores are the student's
 * and that of a file that the student has handed in.
 */
export function recipientInCanvas(name: string): readonly [student: string, file: string] | null {
  const [student, file] = name.split("_").filter((part) => /^\d+$/.test(part));
  return student === undefined || file === undefined ? null : [student, file];
}
