/** Infers a file's type, exercise and student from its name. */
import { basename, dirname, resolve } from "node:path";
import { catalogue } from "../../judge/core/index.ts";
import type { SubmissionTime } from "../class/schema.ts";

/** The archives that can be opened. */
export const isZip = (path: string): boolean => /\.zip$/i.test(path);
export const isTar = (path: string): boolean => /\.(tar|tar\.gz|tgz)$/i.test(path);
const archives = "zip|tar|tgz|rar|7z|zipx|gz|bz2|tbz2?|xz|txz|zst";
const anyArchive = new RegExp(`\\.(?:${archives})$`, "i");
const archiveExtension = new RegExp(`\\.(?:tar\\.\\w+|${archives})$`, "i");
/**
 * Whether the path has an archive's extension. Unsupported formats count too, because such a file may be a renamed zip file,
 * and otherwise should get a specific error message.
 */
export const isArchive = (path: string): boolean => anyArchive.test(path);
const notebookExtension = /\.ipynb(\.(json|txt))?$/i;
export const isNotebook = (path: string): boolean => notebookExtension.test(path);
/** Learning platforms export text that was typed or pasted into their submission form as an HTML file. */
export const isWebPage = (path: string): boolean => /\.html?$/i.test(path);

const workFileSuffix = /[ _-]{0,3}paxoslab-work[^/]*\.json(?:\.txt)?$/i;
/** Whether it has the name under which the site saves all of a learner's work. */
export const isWorkFile = (path: string): boolean => workFileSuffix.test(path);

/** Suffixes that browsers, editors and mail programs add: `acceptor.ts.txt`, `acceptor.ts.download`, `acceptor.ts~`. */
const addedSuffix = /(?:\.(?:txt|download|bak|backup|orig|old)|[~.\s])+$/i;
const program = /\.[mc]?[jt]sx?$/i;

const withoutAddedSuffix = (name: string): string => name.replace(addedSuffix, "");

/** Whether it is a program, and not a test or a declaration file of the exercise. */
export function isSource(path: string): boolean {
  const name = withoutAddedSuffix(basename(path));
  return program.test(name) && !/\.(d|test|spec|config)\.[mc]?[jt]sx?$/i.test(name);
}

/** A file name without its extension, if that is one of a program, an archive or a notebook. */
export function withoutExtension(name: string): string {
  if (isSource(name)) return withoutAddedSuffix(name).replace(program, "");
  if (isWorkFile(name)) return name.replace(workFileSuffix, "") || name;
  return name.replace(archiveExtension, "").replace(notebookExtension, "");
}

/** Whether a single file can be a submission. */
export const isSubmissionFile = (path: string): boolean =>
  isArchive(path) || isNotebook(path) || isSource(path) || isWorkFile(path);

/** A file name that contains the name of an exercise. */
interface SolutionName {
  readonly exercise: string;
  /** The text before the name of the exercise, where platforms put the student's name. */
  readonly before: string;
  /** 2 for `acceptor-2.ts`, `acceptor (2).ts` and `acceptor_b.ts`, as browsers, platforms and people number copies. */
  readonly copy: number;
  /** The rest of the suffix, such as `final` in `acceptor_final.ts`. Copies are ordered only within the same series. */
  readonly series: string;
  /** 0 for `acceptor.ts`; larger for less similar names. */
  readonly distance: number;
}

/** `Copy of acceptor`, in the languages of file managers. */
const copyOf = /(?<![^ _-])(?:copy of|kopie von|kopie van|copie de|copia de|cópia de|kopia) /giu;

/** The words that file managers and people add to a copy. */
const copyWord =
  "copy|kopie|kopia|copie|copia|cópia|kopi|final|fixed|new|latest|version|ver|v|attempt|try|[a-e]";
const separator = "[ _.\\u2013\\u2014-]";
const copySuffix = `(?:${separator}*\\(?\\d+(?!\\d)\\)?|${separator}+\\(?(?:${copyWord})\\)?(?![\\p{L}\\p{M}]))*`;

/**
 * A regex alternation of all exercise names, longest first, so that `asha_durable-acceptor.ts` does not match
 * `acceptor`.
 */
const anyExercise = (): string =>
  catalogue
    .map(({ slug }) => slug)
    .sort((a, b) => b.length - a.length)
    .join("|");

let known = { slugs: "", pattern: /$^/u };

/** Matches a prefix, an exercise and a copy number. It is rebuilt when a course adds exercises. */
function namePattern(): RegExp {
  const slugs = anyExercise();
  if (slugs !== known.slugs)
    known = { slugs, pattern: new RegExp(`^(.*?${separator})??(${slugs})(${copySuffix})$`, "iu") };
  return known.pattern;
}

/** Null if the name contains no exercise. */
export function solutionNameOf(path: string): SolutionName | null {
  const name = basename(path);
  // NFKC turns full-width letters into ordinary ones.
  const plain = name.normalize("NFKC");
  const bare = withoutAddedSuffix(plain);
  const isProgram = program.test(bare);
  const isNamed = namePattern().exec(bare.replace(program, "").replace(copyOf, ""));
  if (isNamed === null) return null;
  const [, before = "", written = "", after = ""] = isNamed;
  const exercise = written.toLowerCase();
  if (name === `${exercise}.ts`) return { exercise, before: "", copy: 0, series: "", distance: 0 };
  const hasNoExtension = !isProgram && bare === plain;
  if (hasNoExtension && before !== "") return null;
  const isOtherLanguage = isProgram && !/\.[mc]?tsx?$/i.test(bare);
  return {
    exercise,
    before: before.replace(/[ _.\u2013\u2014-]+$/, ""),
    ...parseCopySuffix(after),
    distance: 1 + (before === "" ? 0 : 1) + (isProgram && bare === plain ? 0 : 2) + (isOtherLanguage ? 4 : 0),
  };
}

const documentExtension = /\.(?:docx?|rtf|odt|pages|pdf|png|jpe?g|heic|txt|eml|msg)$/i;

/** Parses the name of a document that a student sent instead of a program, such as `Asha Rao acceptor.docx`. */
export const documentNameOf = (path: string): SolutionName | null =>
  documentExtension.test(path) ? solutionNameOf(path.replace(documentExtension, ".ts")) : null;

/** The number or letter in the text after the name of the exercise, and the rest of that text. */
function parseCopySuffix(after: string): Pick<SolutionName, "copy" | "series"> {
  const letter = /(?<!\p{L})[a-e]$/iu.exec(after)?.[0].toLowerCase();
  const numbers = after.match(/\d+/g) ?? [];
  return {
    copy: letter === undefined ? Number(numbers.at(-1) ?? 0) : letter.charCodeAt(0) - 96,
    series: (letter === undefined ? after : after.slice(0, -1)).replace(/[^\p{L}]/gu, "").toLowerCase(),
  };
}

/** The text after the name of an exercise, where Google Forms puts the student's: `acceptor - Asha Rao.ts`. */
export function nameAfterExercise(file: string): string | null {
  const pattern = new RegExp(`^(?:${anyExercise()}|paxoslab-work)(?: ?\\(\\d+\\))?(?: - |[_ ])(.+)$`, "iu");
  return pattern.exec(withoutExtension(file).replace(/\.json$/i, ""))?.[1] ?? null;
}

/**
 * Whether a name denotes a version, homework or copy rather than a student: `old`, `homework 2`, `my final version`.
 */
export const isVersion = (name: string): boolean => versions.test(name.normalize("NFKC"));

const versions = new RegExp(
  `^(?:(?:${copyWord}|old|older|newer|my|mine|the|first|second|last|backup|draft|test|template|stub|original|solution|homework|hw|week|day|exercise|exercises|lab|work|code|src|lib|\\d{1,3}(?!\\d))(?![\\p{L}\\p{M}])${separator}*)+$`,
  "iu",
);

/** The student of a file or folder, read from its name. */
export interface Owner {
  readonly student: string;
  /** A key that sorts a student's attempts chronologically. Empty if the name has no time or attempt number. */
  readonly attempt: string;
  /** Whether a learning platform generated the name, in which case equal names are the same person. */
  readonly isFromPlatform: boolean;
  /** Whether the assignment's name may precede the student's, as in Blackboard. */
  readonly isAfterAssignment?: true;
  /** What tells students with the same name apart: the platform's number, or an email address. */
  readonly person?: string;
  /** The exercise that the file is named after, if a person rather than a platform named the file. */
  readonly exercise?: string;
  readonly handedIn?: SubmissionTime;
}

/** `Asha Rao_4711_assignsubmission_file_`, followed by the file name if Moodle makes no folders. */
const moodle = /^(?<student>.+?)_assignsubmission_(?<kind>file|onlinetext)(?:_(?<file>.*))?$/;

/**
 * `raoasha_LATE_4711_90210_acceptor-1.ts`, with the numbers of the user and the file. Texts and links have no
 * second number.
 */
const canvas =
  /^(?<student>(?:(?!\d{4}-\d\d-\d\d).)+?)(?<late>_late)?_(?<user>\d+)_(?:(?<attempt>\d+)_(?<file>.+)|(?:text|link)\.html)$/i;

/** `LATE_anon_x7Y2k_90210_acceptor.ts`, for anonymous grading. */
const canvasAnonymous =
  /^(?<late>late_)?(?<student>anon_[a-z0-9]+)_(?:(?<attempt>\d+)_(?<file>.+)|(?:text|link)\.html)$/i;

const time = String.raw`\d{4}-\d\d-\d\d(?:[ T_-]\d\d[-:.h_]?\d\d(?:[-:._]?\d\d)?(?:Z|\.\d+Z?)?)?`;

/** `Homework 1_arao_attempt_2026-12-01-10-00-00_acceptor.ts` */
const blackboard = new RegExp(`^(?<student>.+)_attempt_(?<time>${time})(?:[_.](?<file>.*))?$`, "i");

/** `asha_2026-12-01-10-00-00`, `asha_attempt_2026-12-01T10:00:00`, `Asha Rao 2026-12-01 10-00 PM acceptor`. */
const timedName = new RegExp(
  `^(?<student>.+?)(?:[ _-]attempt)?[ _-](?<time>${time})(?:[ _-](?<file>.*))?$`,
  "i",
);

/** `1234-5678 - Asha Rao - Dec 1, 2026 1000 AM - acceptor.ts`, from Brightspace. */
const brightspace =
  /^(?<person>\d+)-\d+ ?- ?(?<student>.+?) ?- ?(?<day>\p{L}{3,} \d{1,2}, \d{4}) (?<hour>\d{1,2})(?<minute>\d\d) (?<half>[AP]M)(?: ?- ?(?<file>.*))?$/iu;

/** `asha_attempt_2` */
const numberedName = /^(?<student>.+?)[ _-]+(?:attempt|version)[ _-]*(?<attempt>\d+)$/i;

const platformNames = [moodle, canvasAnonymous, canvas, blackboard, brightspace];

/** The name that the student gave a file, without what a platform has put before it. */
export const uploadedName = (name: string): string =>
  platformNames.map((form) => form.exec(name)?.groups?.["file"]).find(Boolean) ?? name;

/** Whether a platform generated the name, in which case the file belongs to a student whatever its type. */
export const isNamedByPlatform = (name: string): boolean => platformNames.some((form) => form.test(name));

/** Platforms that import grades from a table. */
export type Platform = "canvas" | "moodle";

/** The platform that generated a file's or folder's name. */
export function platformOf(name: string): Platform | null {
  if (moodle.test(name)) return "moodle";
  return canvas.test(name) || canvasAnonymous.test(name) ? "canvas" : null;
}

/** The number that Canvas has given to an uploaded file; null for any other name. */
export function canvasUploadOf(name: string): number | null {
  const upload = (canvasAnonymous.exec(name) ?? canvas.exec(name))?.groups?.["attempt"];
  return upload === undefined || platformOf(name) !== "canvas" ? null : Number(upload);
}

export function ownerOf(path: string): Owner {
  const name = basename(resolve(path));
  return fromPlatform(name) ?? fromPerson(name, resolve(path));
}

function fromPlatform(name: string): Owner | null {
  const inMoodle = moodle.exec(name)?.groups;
  if (inMoodle) {
    // A file takes precedence over online text that was submitted with it.
    const kind = inMoodle["kind"] === "file" ? "1" : "0";
    const attempt = kind + copyNumber(inMoodle["file"] ?? "");
    return { student: inMoodle["student"]!, attempt, isFromPlatform: true };
  }
  const inCanvas = (canvasAnonymous.exec(name) ?? canvas.exec(name))?.groups;
  if (inCanvas) {
    const { student = "", user, late, attempt = "", file = "" } = inCanvas;
    return {
      student: user === undefined ? student : `${student}_${user}`,
      attempt: copyNumber(file) + attempt.padStart(12, "0"),
      isFromPlatform: true,
      ...(late !== undefined && { handedIn: { isLate: true } }),
    };
  }
  const inBrightspace = brightspace.exec(name)?.groups;
  if (inBrightspace) {
    const { student = "", person = "", day, hour, minute, half } = inBrightspace;
    const moment = new Date(`${day} ${hour}:${minute} ${half} UTC`);
    const at = Number.isNaN(moment.getTime()) ? "" : moment.toISOString().slice(0, 19);
    return { student, person, attempt: at, isFromPlatform: true, ...(at !== "" && { handedIn: { at } }) };
  }
  const inBlackboard = blackboard.exec(name)?.groups;
  const withTime = inBlackboard ?? timedName.exec(withoutExtension(name))?.groups;
  if (!withTime) return null;
  const at = toIsoTime(withTime["time"]!);
  return {
    student: withTime["student"]!,
    attempt: withTime["time"]!.replaceAll(/\D/g, ""),
    isFromPlatform: true,
    ...(inBlackboard && { isAfterAssignment: true }),
    handedIn: { at: inBlackboard ? at : withQualifier(at, withTime["file"] ?? "") },
  };
}

function fromPerson(name: string, path: string): Owner {
  // A folder may have the name of an exercise.
  const solution = name.includes(".") ? (solutionNameOf(name) ?? documentNameOf(name)) : null;
  if (solution !== null) {
    // `acceptor.ts` contains no student, so use the name of its folder.
    const student = solution.before === "" ? basename(dirname(path)) : solution.before;
    const isFromPlatform = /_\d+$/.test(solution.before);
    return { student, attempt: copyNumber(name), isFromPlatform, exercise: solution.exercise };
  }
  const bare = (isSubmissionFile(name) ? nameAfterExercise(name) : null) ?? withoutExtension(name);
  const { student, attempt } = numberedName.exec(bare)?.groups ?? {};
  return student === undefined
    ? { student: bare, attempt: "", isFromPlatform: false }
    : { student, attempt: attempt!.padStart(12, "0"), isFromPlatform: true };
}

/** Converts `2026-12-01-10-00-00` and similar forms to `2026-12-01T10:00:00`. */
function toIsoTime(name: string): string {
  const [, day, hour, minute, second = "00"] = /^(.{10})(?:.(\d\d)\D?(\d\d)\D?(\d\d)?)?/.exec(name)!;
  return hour === undefined ? day! : `${day}T${hour}:${minute}:${second}${/z$/i.test(name) ? "Z" : ""}`;
}

/** Words that change the meaning of the time before them: `PM`, and a zone such as `UTC`, `EST` or `+0530`. */
const qualifier =
  /^(?:(?:[AP]M|[ap]m|(?:UTC|GMT)(?:[+-]\d+)?|[A-Z]{1,2}T|[A-Z]{2}[SD]T|\+\d{4})(?:[ _-]|$))+/;

/** @param rest the part of a file's name that follows the time. */
function withQualifier(at: string, rest: string): string {
  const [words = ""] = (at.includes("T") && qualifier.exec(rest)) || [];
  return `${at} ${words.replaceAll(/_|-(?!\d)/g, " ")}`.trim();
}

/** The number that platforms add to the name of a file when it is submitted again. */
const copyNumber = (file: string): string => String(solutionNameOf(file)?.copy ?? 0).padStart(4, "0");
