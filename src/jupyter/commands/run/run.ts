import { basename, dirname, resolve } from "node:path";
import { clearLine, cursorTo } from "node:readline";
import { stripVTControlCharacters } from "node:util";
import {
  translateNotebook,
  NotebookFileError,
  NotebookFormatError,
  readNotebook,
  readTranslation,
  type Notebook,
  renderHtml,
  runNotebook,
  withParameters,
  writeAtomically,
  writeNotebook,
  type CellProgress,
  type RunEnd,
  type RunResult,
} from "../../../kernel/ipynb/index.ts";
import {
  findKernelSpec,
  KernelNotFoundError,
  KernelStartError,
  type KernelSpec,
} from "../../../kernel/client/index.ts";
import { formatCount } from "../../../text/index.ts";
import { badUsage, CliError } from "../../../platform/command/index.ts";
import { runExitCode } from "../exit-codes.ts";
import { provideTslab } from "../../../kernel/commands/tslab.ts";
import { type RunFlags, planTargets, type Job, resolveNotebooks } from "./targets.ts";

/**
 * Runs each notebook in its own kernel, writes the requested files, and reports the results.
 *
 * @returns the exit code: 0 or that of the first failure.
 * @throws CliError when nothing was run.
 */
export async function runFiles(files: readonly string[], flags: RunFlags): Promise<number> {
  const jobs = await planTargets(await resolveNotebooks(files, flags), flags);
  const kernel = flags.execute ? await kernelNamed(flags.kernel) : undefined;
  if (kernel && flags.parameter && !/^(type|java)script$/i.test(kernel.language)) {
    const message = `--parameter sets variables in TypeScript and JavaScript; the kernel ${kernel.name} runs ${kernel.language}.`;
    throw badUsage(message);
  }
  const interrupt = interruptOnSignal();
  const results: NotebookResult[] = [];
  for (const job of jobs) {
    if (interrupt.aborted) break;
    results.push(
      await runJob(job, flags, async (notebook) =>
        kernel ? runFile(job, notebook, { kernel, flags, interrupt }) : exportFile(job, notebook),
      ),
    );
  }
  if (jobs.length > 1) printSummary(jobs, results, flags);
  const firstFailure = results.find(({ exitCode }) => exitCode !== 0);
  if (firstFailure !== undefined) return firstFailure.exitCode;
  if (interrupt.aborted) return runExitCode.interrupted;
  return results.every(({ isEmpty }) => isEmpty) ? runExitCode.nothingToRun : runExitCode.ok;
}

async function kernelNamed(name: string): Promise<KernelSpec> {
  await provideTslab(name, runExitCode.noKernel);
  try {
    return await findKernelSpec(name);
  } catch (error) {
    if (error instanceof KernelNotFoundError) throw new CliError(error.message, runExitCode.noKernel);
    throw error;
  }
}

/** A failure of the notebook or its environment is returned as a result. Any other error is a bug, and is rethrown. */
async function runJob(
  job: Job,
  flags: RunFlags,
  handle: (notebook: Notebook) => Promise<NotebookResult>,
): Promise<NotebookResult> {
  try {
    const notebook = await readNotebook(job.source, (repair) =>
      process.stderr.write(`paxoslab: ${repair}\n`),
    );
    return await handle(await inLanguage(notebook, job, flags));
  } catch (error) {
    const code = exitCodeOf(error);
    if (code === undefined) throw error;
    const { message } = error as Error;
    process.stderr.write(`paxoslab: ${message}\n`);
    return { exitCode: code, summary: message.replace(/\. Its last output was:[^]*/, ".") };
  }
}

/** Translates the notebook's prose into the requested language. */
async function inLanguage(notebook: Notebook, { source }: Job, { lang }: RunFlags): Promise<Notebook> {
  if (lang === undefined || lang === "english") return notebook;
  const translation = await readTranslation(source, lang);
  if (translation.size === 0)
    console.error(`paxoslab: ${source} has no ${lang} translation, so its prose stays in English.`);
  return translateNotebook(notebook, translation);
}

function exitCodeOf(error: unknown): number | undefined {
  if (error instanceof NotebookFileError) return runExitCode.file;
  if (error instanceof NotebookFormatError) return runExitCode.notANotebook;
  if (error instanceof KernelStartError) return runExitCode.kernelDied;
  return undefined;
}

/** Aborts on the first signal and ignores later ones, because npm may forward the same Ctrl-C a second time. */
function interruptOnSignal(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => controller.abort());
  }
  return controller.signal;
}

/** @param results in the order of `jobs`, but shorter if the run was interrupted. */
function printSummary(jobs: readonly Job[], results: readonly NotebookResult[], { execute }: RunFlags): void {
  const completed = results.filter(({ exitCode }) => exitCode === 0);
  console.log(
    `\n${completed.length} of ${jobs.length} notebooks ${execute ? "ran to the end" : "were exported"}.`,
  );
  for (const [index, { exitCode, summary }] of results.entries())
    if (exitCode !== 0) console.log(`  ${jobs[index]!.source}: ${summary}`);
}

/** The outcome of running one notebook. */
interface NotebookResult {
  readonly exitCode: number;
  /** A sentence without the name of the notebook. */
  readonly summary: string;
  /** Set if the notebook has no code cell. */
  readonly isEmpty?: true;
}

interface RunContext {
  readonly kernel: KernelSpec;
  readonly flags: RunFlags;
  readonly interrupt: AbortSignal;
}

async function exportFile(job: Job, notebook: Notebook): Promise<NotebookResult> {
  await write(job, notebook);
  const summary = `exported to ${job.page}`;
  console.log(`${basename(job.source)}  ${summary}`);
  return { exitCode: runExitCode.ok, summary };
}

/** Runs one notebook, writes the outputs even if a cell failed, and returns the result. */
async function runFile(job: Job, notebook: Notebook, context: RunContext): Promise<NotebookResult> {
  const start = Date.now();
  const progress = new Progress(basename(job.source));
  const { timeout, parameter = [] } = context.flags;
  const parameterized = withParameters(notebook, parameter);
  for (const warning of parameterized.warnings) console.error(`paxoslab: ${job.source} ${warning}`);
  const run = await runNotebook(parameterized.notebook, {
    kernel: context.kernel,
    cwd: dirname(resolve(job.source)),
    signal: context.interrupt,
    onCell: (cell) => progress.show(cell),
    allowErrors: context.flags.allowErrors === true,
    checkFacts: context.flags.facts === true,
    ...(timeout === undefined ? {} : { timeoutPerCell: timeout * 1_000 }),
  }).finally(() => progress.end());
  const result = resultOf(run, Date.now() - start);
  printResult(job, run.end, result);
  for (const { cell, sentence } of run.untrue) {
    console.error(`paxoslab: ${job.source}, cell "${cell}": ${sentence}`);
  }
  await write(job, run.notebook);
  return result;
}

function resultOf({ end, untrue, failed }: RunResult, elapsed: number): NotebookResult {
  if (end.kind === "completed" && end.cells === 0 && untrue.length === 0)
    return { exitCode: runExitCode.ok, summary: "has no code cells, so nothing ran", isEmpty: true };
  if (end.kind === "completed") {
    const cells = formatCount(end.cells, "cell");
    const failures = failed === 0 ? "" : ` (${failed} failed)`;
    const summary = `${cells} ran in ${formatSeconds(elapsed)}${failures}`;
    if (untrue.length === 0) return { exitCode: runExitCode.ok, summary };
    const facts = formatCount(untrue.length, "fact in the prose does", "facts in the prose do");
    return { exitCode: runExitCode.untrue, summary: `${summary}, but ${facts} not match the outputs` };
  }
  const cell = `cell ${end.number} of ${end.total}`;
  switch (end.kind) {
    case "failed":
      return { exitCode: runExitCode.cellFailed, summary: `${cell} failed` };
    case "timed-out":
      return { exitCode: runExitCode.timedOut, summary: `${cell} took longer than ${end.timeout / 1_000} s` };
    case "died":
      return { exitCode: runExitCode.kernelDied, summary: `in ${cell} the kernel ${end.how}` };
    case "interrupted":
      return { exitCode: runExitCode.interrupted, summary: `${cell} was interrupted` };
  }
}

function printResult(job: Job, end: RunEnd, result: NotebookResult): void {
  if (end.kind === "completed") {
    console.log(`${basename(job.source)}  ${result.summary}`);
    return;
  }
  const firstLine = end.source.trimStart().split("\n", 1)[0] ?? "";
  console.error(`paxoslab: ${job.source}: ${result.summary}. The cell begins: ${firstLine}`);
  if (end.kind === "failed") {
    console.error(process.stderr.isTTY ? end.traceback : stripVTControlCharacters(end.traceback));
  }
}

/** @throws NotebookFileError */
async function write({ source, notebook: target, page }: Job, notebook: Notebook): Promise<void> {
  if (target !== undefined) await writeNotebook(target, notebook);
  if (page === undefined) return;
  const fallbackTitle = basename(source, ".ipynb");
  await writeAtomically(
    page,
    await renderHtml(notebook, { fallbackTitle, folder: dirname(resolve(source)) }),
  );
}

/** How often to update the elapsed time of a running cell, in milliseconds. */
const tickMs = 100;

/** Prints a line for each finished cell. In a terminal, it also shows the elapsed time of the running cell. */
class Progress {
  readonly #name: string;
  readonly #terminal = process.stdout.isTTY ? process.stdout : undefined;
  #ticker: NodeJS.Timeout | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  show(cell: CellProgress): void {
    clearInterval(this.#ticker);
    if (cell.state === "finished") {
      this.#clear();
      console.log(this.#line(cell, cell.elapsed));
    } else if (this.#terminal) {
      const start = Date.now();
      const redraw = (): void => this.#draw(this.#line(cell, Date.now() - start));
      redraw();
      this.#ticker = setInterval(redraw, tickMs);
    }
  }

  end(): void {
    clearInterval(this.#ticker);
    this.#clear();
  }

  #line({ number, total }: CellProgress, elapsed: number): string {
    return `${this.#name}  cell ${number}/${total}  ${formatSeconds(elapsed)}`;
  }

  #draw(line: string): void {
    this.#clear();
    // A line that wraps cannot be erased. Some terminals report 0 columns.
    this.#terminal?.write(line.slice(0, (this.#terminal.columns || 80) - 1));
  }

  #clear(): void {
    if (!this.#terminal) return;
    cursorTo(this.#terminal, 0);
    clearLine(this.#terminal, 0);
  }
}

function formatSeconds(milliseconds: number): string {
  return `${(milliseconds / 1_000).toFixed(2)} s`;
}
