import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { PassThrough } from "node:stream";
import type { FastifyInstance } from "fastify";
import { catalogue, type CatalogueEntry } from "../../../judge/core/index.ts";
import { initialTypesMode } from "../../../kernel/service/index.ts";
import {
  afterAttempt,
  handedOut,
  isUntouched,
  layOut,
  noteProgress,
  readProgress,
  solutionFile,
  solutionText,
  stubText,
  updateExercise,
  ProgressError,
} from "../../../judge/study/index.ts";
import { withHint, type ExerciseProgress as ProgressRecord } from "../../../judge/study/progress-record.ts";
import { ReadyChecker } from "../../../judge/study/ready-checker.ts";
import { isSolutionHidden } from "../../../judge/study/reference-solutions.ts";
import { Solutions, progressForClient } from "../../shared/solutions.ts";
import type { Calls } from "../../host/calls.ts";
import type { CheckReply, CheckLine, ExerciseProgress } from "../../host/exercises.ts";
import { judgedCase, reportOf } from "../../host/report.ts";
import { notFound, HttpError } from "../http.ts";
import { importableIn } from "./importable.ts";
import { SolutionTypes } from "./solution-types.ts";
import { readTask } from "./task.ts";
import type { Language } from "../../host/kernel.ts";
import { shownPath } from "../../../judge/study/folders.ts";
import type { WorkStore } from "../../shared/storage/store.ts";
import type { WorkFolders } from "../storage/files.ts";

/** Updates an exercise's progress record and returns the client's view of it. */
type UpdateProgress = (
  slug: string,
  change: (before: ProgressRecord) => ProgressRecord,
) => Promise<ExerciseProgress>;

/** Implements the calls for exercises: storing solutions, judging them, and the language service. */
export function exerciseCalls(
  app: FastifyInstance,
  { exercises, work }: WorkFolders,
  store: WorkStore,
  hiddenSolutions: readonly string[],
) {
  const place = (slug: string): string => shownPath(solutionFile(slug, exercises));
  const solutions = new Solutions(store, { stub: stubText, place });
  const checkers = new ReadyChecker();
  const progressFile = join(work, "progress.json");
  app.addHook("preClose", async () => checkers.close());

  const updateProgress: UpdateProgress = async (slug, change) =>
    progressForClient(slug, (await noteProgress(slug, change, progressFile)).exercises[slug]);

  addCheckRoute(app, { exercises, work }, checkers, updateProgress);
  return {
    async exercise(name) {
      const { slug, title, minutes, lesson } = entryOf(name);
      const task = await readTask(slug);
      checkers.prepare(slug);
      await updateExercise(slug, exercises);
      const stub = await stubText(slug);
      return {
        slug,
        title,
        minutes,
        lesson,
        ...task,
        stub,
        importable: await importableIn(slug, stub),
        isReferenceHidden: isSolutionHidden(slug, hiddenSolutions),
        solution: await solutions.read(slug),
        attempts: await solutions.attempts(slug),
        progress: progressForClient(slug, (await readProgress(progressFile)).exercises[slug]),
      };
    },
    solution: async (slug) => solutions.read(entryOf(slug).slug),
    saveSolution: async (slug, text, revision) => solutions.save(entryOf(slug).slug, text, revision),
    keepAttempt: async (slug, text) => solutions.keep(entryOf(slug).slug, text),
    offerAttempt: async (slug, text) => solutions.offer(entryOf(slug).slug, text),
    settleSolution: async (slug, id) => solutions.settle(entryOf(slug).slug, id),
    async attempt(slug, name) {
      const text = await solutions.attempt(entryOf(slug).slug, name);
      if (text === null) throw notFound(`The attempt ${name}`);
      return text;
    },
    async reference(slug) {
      if (isSolutionHidden(entryOf(slug).slug, hiddenSolutions))
        throw new HttpError(403, `This course does not show the solution of ${slug}.`);
      await updateProgress(slug, (before) => ({ ...before, solutionShown: true }));
      return solutionText(slug);
    },
    async noteHint(slug, index) {
      await updateProgress(entryOf(slug).slug, (before) => withHint(before, index));
    },
    ...compilerCalls(app, exercises),
  } satisfies Partial<Calls>;
}

/** Adds the route that judges a solution. It streams NDJSON: one line per check, then one with the full report. */
function addCheckRoute(
  app: FastifyInstance,
  { exercises, work }: WorkFolders,
  checkers: ReadyChecker,
  updateProgress: UpdateProgress,
): void {
  app.post<{ Params: { readonly slug: string }; Querystring: { readonly longerSeed?: unknown } }>(
    "/lab/api/exercises/:slug/check",
    async ({ params, query }, reply) => {
      const { slug } = entryOf(params.slug);
      const longerSeed = query.longerSeed === undefined ? undefined : Number(query.longerSeed);
      if (longerSeed !== undefined && !Number.isSafeInteger(longerSeed))
        throw new HttpError(400, "longerSeed must be an integer.");
      const stream = new PassThrough();
      const writeLine = (line: CheckLine): void => void stream.write(`${JSON.stringify(line)}\n`);
      const disconnected = new AbortController();
      stream.once("close", () => disconnected.abort());
      const check = async (): Promise<void> => {
        await layOut(slug, exercises);
        const file = solutionFile(slug, exercises);
        const checked = await checkers.check(slug, file, {
          withLines: true,
          judged: (result) => writeLine({ kind: "case", one: judgedCase(result) }),
          onProgress: (progress) => writeLine({ kind: "progress", progress }),
          signal: disconnected.signal,
          longerSeed,
          work,
        });
        if (disconnected.signal.aborted) return checkers.prepare(slug);
        const report = reportOf(checked);
        const isAttempt = report.kind === "judged" && !(await isUntouched(slug, file));
        const result = await updateProgress(slug, (before) =>
          isAttempt ? afterAttempt(before, report, new Date()) : before,
        ).then(
          (progress) => ({ report, progress }),
          async (error: unknown) => withoutSavedProgress(slug, report, work, error),
        );
        writeLine({ kind: "end", ...result });
        stream.end();
      };
      check().catch((error: Error) => stream.destroy(error));
      return reply.type("application/x-ndjson").send(stream);
    },
  );
}

/** A verdict is shown even if it cannot be recorded, together with the reason. */
async function withoutSavedProgress(
  slug: string,
  report: CheckReply["report"],
  work: string,
  error: unknown,
): Promise<CheckReply> {
  if (!(error instanceof ProgressError)) throw error;
  const { exercises } = await readProgress(join(work, "progress.json"));
  return {
    report: report.kind === "judged" ? { ...report, remarks: [...report.remarks, error.message] } : report,
    progress: progressForClient(slug, exercises[slug]),
  };
}

function compilerCalls(app: FastifyInstance, exercises: string): Pick<Calls, keyof Language> {
  const types = new SolutionTypes((problem) => app.log.warn(problem));
  app.addHook("preClose", async () => types.close());
  const hasTypes = initialTypesMode(process.env, () => undefined) !== "off";
  const ask = async <T>(slug: string, query: (folder: string) => Promise<T>): Promise<T | null> => {
    const own = dirname(solutionFile(entryOf(slug).slug, exercises));
    // Resolve imports from the solution's folder, or from the stub's if the solution does not exist yet.
    return hasTypes ? query(existsSync(own) ? own : handedOut(slug)) : null;
  };
  return {
    complete: async (slug, text, cursor) => ask(slug, async (folder) => types.complete(folder, text, cursor)),
    inspect: async (slug, text, cursor) => ask(slug, async (folder) => types.inspect(folder, text, cursor)),
    problems: async (slug, text) => ask(slug, async (folder) => types.problems(folder, text)),
  };
}

/** @throws HttpError 404 */
function entryOf(slug: string): CatalogueEntry {
  const entry = catalogue.find((one) => one.slug === slug);
  if (!entry) throw notFound(`The exercise "${slug}"`);
  return entry;
}
