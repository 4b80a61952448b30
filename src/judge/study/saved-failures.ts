/**
 * Saves the schedule with which each stage of a project has failed, so that the next check replays it first. An edit changes
 * what the search explores, so without this a bug could seem fixed merely because the search no longer comes across it.
 *
 * The browser loads this module too, so do not import Node's modules here.
 */
import * as v from "valibot";
import { loadExercise, type Json, type SavedFailures, type Verdict } from "../core/index.ts";
import { sameData } from "../../protocols/core/index.ts";
import type { Judged } from "./solution-runner.ts";
import { LimitError } from "../../platform/files/browser.ts";

/** The file with the saved failures of one solution, on disk or in the browser. */
export interface FailureFile {
  /** For messages. */
  readonly name: string;
  /** Null if there is no file. */
  readonly read: () => Promise<string | null>;
  /** Null deletes the file. */
  readonly write: (text: string | null) => Promise<void>;
  /** Renames the file, and returns its new name. */
  readonly setAside: () => Promise<string>;
}

const format = "paxoslab saved failures";
const header = v.pipe(
  v.string(),
  v.parseJson(),
  v.looseObject({ format: v.literal(format), version: v.number() }),
);
const schedules = v.record(v.string(), v.unknown());

/** Schedules by the id of their stage. */
type StoredFailures = Readonly<Record<string, Json>>;

/** Runs a check with the saved failures of a project, updates them, and says so in the verdict's remarks. */
export async function withSavedFailures<Result extends Judged>(
  slug: string,
  file: FailureFile,
  check: (saved: SavedFailures) => Promise<Result>,
): Promise<Result> {
  const problems: string[] = [];
  const stored = await loadFailures(slug, file, problems).catch((error: Error) => {
    problems.push(`${error.message} This check ran without the saved failures, and left them unchanged.`);
    return null;
  });
  const saved = stored ?? {};
  const stages = (await loadExercise(slug)).stageNames!;
  const byName = [...stages].flatMap(([id, name]) => (saved[id] === undefined ? [] : [[name, saved[id]]]));
  const checked = await check(Object.fromEntries(byName));
  if (checked.kind === "not judged")
    return { ...checked, sentence: [checked.sentence, ...problems].join(" ") };
  if (stored === null) return withRemarks(checked, problems);
  const { failures, news, isNew } = updated(saved, stages, checked.verdict);
  try {
    if (!sameData(failures, saved)) await file.write(fileText(failures));
    if (isNew) news.push("This failure is saved, and the next check will replay it first.");
  } catch (error) {
    problems.push(`The saved failures are unchanged: ${(error as Error).message}`);
  }
  return withRemarks(checked, [...news, ...problems]);
}

export function withRemarks<Result extends Judged>(checked: Result, more: readonly string[]): Result {
  if (checked.kind !== "judged" || more.length === 0) return checked;
  const { verdict } = checked;
  return { ...checked, verdict: { ...verdict, remarks: [...(verdict.remarks ?? []), ...more] } };
}

/** Sets a damaged file aside, and adds that to `problems`. @throws Error if the file cannot be read or set aside. */
async function loadFailures(slug: string, file: FailureFile, problems: string[]): Promise<StoredFailures> {
  const startAgain = async (reason: string): Promise<StoredFailures> => {
    const aside = await file.setAside();
    problems.push(
      `${file.name} cannot be read: ${reason.replace(/\.$/, "")}. It was renamed to ${aside}, and this check ran without it.`,
    );
    return {};
  };
  return file.read().then(
    async (text) => parseFailures(slug, text).catch(async (error: Error) => startAgain(error.message)),
    async (error: unknown) => {
      if (error instanceof LimitError) return startAgain(error.reason);
      throw error;
    },
  );
}

/** @throws Error with the reason, if the text cannot be used. */
async function parseFailures(slug: string, text: string | null): Promise<StoredFailures> {
  if (text === null) return {};
  const parsed = v.safeParse(header, text);
  if (!parsed.success) throw new Error("it is not a file of saved failures");
  const { version, failures } = parsed.output;
  if (version !== 1 && version !== 2)
    throw new Error(`its format has version ${version}, and this version of Paxos Lab reads only 1 and 2`);
  if (!v.is(schedules, failures)) throw new Error('its field "failures" is not an object');
  const { scheduleProblem } = await loadExercise(slug);
  for (const [stage, schedule] of Object.entries(failures)) {
    const problem = scheduleProblem!(schedule);
    if (problem !== null) throw new Error(`the schedule of “${stage}” is invalid. ${problem}`);
  }
  // Format 1 was keyed by the names that the stages had then, from which their ids were made.
  const idOf = (key: string): string => (version === 1 ? key.replaceAll(" ", "-") : key);
  return Object.fromEntries(Object.entries(failures).map(([key, schedule]) => [idOf(key), schedule as Json]));
}

const fileText = (failures: StoredFailures): string | null =>
  Object.keys(failures).length === 0 ? null : `${JSON.stringify({ format, version: 2, failures })}\n`;

/**
 * A stage that was not reached keeps its saved failure, so that a typo which breaks the first stage loses nothing. So does a
 * stage that only another version of the project has. A bonus that has not been earned is not a failure, and is not saved.
 */
function updated(
  saved: StoredFailures,
  stages: ReadonlyMap<string, string>,
  verdict: Verdict,
): { failures: StoredFailures; news: string[]; isNew: boolean } {
  const unknown = Object.entries(saved).filter(([id]) => !stages.has(id));
  const failures = Object.fromEntries(unknown);
  const news = unknown.map(
    ([id]) => `The saved run of “${id}” was kept but not replayed, because the project has no such stage.`,
  );
  let isNew = false;
  const idsByName = new Map([...stages].map(([id, name]) => [name, id]));
  for (const { name, outcome } of verdict.cases) {
    const id = idsByName.get(name)!;
    const before = saved[id];
    const hasResult = outcome.kind === "passed" || outcome.kind === "failed";
    const now = outcome.kind === "failed" ? outcome.finding.schedule : hasResult ? undefined : before;
    if (now !== undefined) failures[id] = now;
    if (!hasResult) continue;
    // The same schedule may now fail in another way, so the news speaks of the run and not of the failure.
    const isSame = before !== undefined && sameData(before, now);
    if (before !== undefined)
      news.push(
        `The saved run of “${name}” was replayed first, and ${isSame ? "still fails" : "now passes"}.`,
      );
    isNew ||= now !== undefined && !isSame;
  }
  return { failures, news, isNew };
}
