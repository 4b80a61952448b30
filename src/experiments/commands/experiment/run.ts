import { availableParallelism } from "node:os";
import { extname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import envPaths from "env-paths";
import {
  catalogue,
  mergeShards,
  planSweep,
  SweepError,
  type Experiment,
  type Precision,
  type Sweep,
  type Value,
} from "../../sweeps/index.ts";
import {
  adviceIfSplit,
  expandPatterns,
  type Shard,
  badUsage,
  ProgressLine,
} from "../../../platform/command/index.ts";
import { experimentExitCode } from "../exit-codes.ts";
import {
  compareWith,
  seedsNeededText,
  readSweep,
  type CompareTarget,
  type ComparisonReport,
} from "./comparison.ts";
import { load } from "./load.ts";
import { asCliError, writeResults, requireOutput, printFailures, type OutputFlags } from "./output.ts";
import { resolvePrecision, mainMeasure, runUntilPrecise, type PrecisionOption } from "./precise.ts";
import { runSweep, type Progress, type SweepTask, type SweepResult } from "./sweep.ts";

export interface ExperimentFlags extends OutputFlags {
  /** The unparsed values for each parameter. */
  readonly set?: Readonly<Record<string, readonly string[]>>;
  readonly seeds?: number;
  readonly firstSeed?: number;
  readonly jobs?: number;
  readonly shard?: Shard;
  /** A parameter and the two unparsed values to compare. */
  readonly compare?: Readonly<Record<string, readonly string[]>>;
  /** The path of an earlier result. */
  readonly baseline?: string;
  readonly precision?: PrecisionOption;
  /** The cache folder, or false to disable the cache. */
  readonly cache?: string | false;
}

/** Resolves with the exit code. */
export async function runExperiment(nameOrPath: string | undefined, flags: ExperimentFlags): Promise<number> {
  if (nameOrPath === undefined) return list(flags);
  const { compareTarget, precision, ...task } = await asCliError(async () => planTask(nameOrPath, flags));
  const comparisonOf = (sweep: Sweep): ComparisonReport | null =>
    compareTarget === null ? null : compareWith(sweep, compareTarget);
  const comparesDesigns = compareTarget?.kind === "designs";
  const result =
    precision === null
      ? await runInterruptibly(task)
      : await runUntilPrecise(task, precision, runInterruptibly, (sweep) =>
          comparesDesigns ? comparisonOf(sweep)?.comparisons : undefined,
        );
  const { sweep, wasInterrupted, note } = result;
  const comparison = await asCliError(async () => comparisonOf(sweep));
  await writeResults(sweep, flags, comparison);
  printFailures(sweep, nameOrPath);
  if (comparison !== null && comparesDesigns && precision === null)
    process.stderr.write(seedsNeededText(sweep, comparison, mainMeasure(sweep)));
  process.stderr.write(`${countsText(result)}\n${note === undefined ? "" : `${note}\n`}`);
  if (wasInterrupted) {
    process.stderr.write(resumeAdvice(task));
    return experimentExitCode.interrupted;
  }
  return exitCodeOf(sweep);
}

function list(flags: ExperimentFlags): number {
  // Commander sets `cache` even if neither --cache nor --no-cache was given.
  const flag = Object.keys(flags).find((flag) => flag !== "cache");
  if (flag !== undefined) throw badUsage("These options need the name of an experiment to run.");
  const lines = catalogue.flatMap(({ name, question, parameters }) => [
    `    ${name.padEnd(20)} ${question}`,
    `    ${"".padEnd(20)} ${Object.entries<readonly unknown[]>(parameters).map(gridLine).join("; ")}`,
  ]);
  process.stdout.write(
    `Run one of these experiments with paxoslab experiment NAME, or your own with paxoslab experiment FILE.ts.\nEach is listed with its parameters, which --set overrides.\n\n${lines.join("\n")}\n`,
  );
  return experimentExitCode.ok;
}

/** Formats a parameter with its values, abbreviating a long list. */
function gridLine([name, values]: readonly [string, readonly unknown[]]): string {
  const shown = values.length > 8 ? [...values.slice(0, 3), "…", values.at(-1)] : values;
  return `${name}: ${shown.join(" | ")}`;
}

interface Task extends SweepTask {
  readonly compareTarget: CompareTarget | null;
  readonly precision: Precision | null;
}

async function planTask(nameOrPath: string, flags: ExperimentFlags): Promise<Task> {
  const file = resolveExperiment(nameOrPath);
  await requireOutput(flags, [flags.baseline], file);
  const experiment = await load(file);
  const { seeds, firstSeed, shard, precision } = flags;
  if (shard !== undefined && (precision ?? flags.compare ?? flags.baseline) !== undefined)
    throw new SweepError("A shard contains only some of the runs. Merge all shards before you compare them.");
  const compareTarget = await compareTargetOf(experiment, flags);
  const set = { ...flags.compare, ...flags.set };
  const overrides = Object.entries({ seeds, firstSeed, shard }).filter(([, value]) => value !== undefined);
  const plan = planSweep(experiment, { set: settingsFor(experiment, set), ...Object.fromEntries(overrides) });
  return {
    plan,
    file,
    jobs: flags.jobs ?? availableParallelism(),
    cacheFolder: cacheFolderOf(flags, nameOrPath),
    compareTarget,
    precision: precision === undefined ? null : resolvePrecision(experiment, precision),
  };
}

async function compareTargetOf(
  experiment: Experiment,
  { compare, baseline }: ExperimentFlags,
): Promise<CompareTarget | null> {
  if (compare !== undefined && baseline !== undefined)
    throw new SweepError("Specify either --compare or --baseline, not both.");
  if (baseline !== undefined) return { kind: "baseline", earlier: await readSweep(baseline) };
  if (compare === undefined) return null;
  const [[by, values] = ["", []], ...others] = Object.entries(settingsFor(experiment, compare));
  const [first, second, ...rest] = values;
  if (first !== undefined && second !== undefined && rest.length === 0 && others.length === 0)
    return { kind: "designs", by, between: [first, second] };
  throw new SweepError(
    `--compare takes two values of one parameter, such as "${by}=${experiment.parameters[by]!.slice(0, 2).join(",")}".`,
  );
}

/** The cache sees an experiment's code, but not the files or variables that it reads. Only the built-in ones are known to read none. */
function cacheFolderOf({ cache }: ExperimentFlags, nameOrPath: string): string | null {
  if (typeof cache === "string") return cache;
  if (cache === false || !catalogue.some(({ name }) => name === nameOrPath)) return null;
  return join(envPaths("paxoslab", { suffix: "" }).cache, "experiments");
}

/** The first Ctrl-C waits for the runs in progress, and the second abandons them. */
async function runInterruptibly(task: SweepTask): Promise<SweepResult> {
  const [stop, kill] = [new AbortController(), new AbortController()];
  const line = new ProgressLine();
  const start = Date.now();
  const onSignal = (): void => (stop.signal.aborted ? kill : stop).abort();
  process.on("SIGINT", onSignal);
  try {
    return await asCliError(async () =>
      runSweep({
        ...task,
        stop: stop.signal,
        kill: kill.signal,
        onProgress: (progress) => line.show(() => progressText(progress, Date.now() - start)),
      }),
    );
  } finally {
    process.off("SIGINT", onSignal);
    line.clear();
  }
}

function exitCodeOf({ runs }: Sweep): number {
  return runs.some((run) => "error" in run) ? experimentExitCode.runFailed : experimentExitCode.ok;
}

function countsText({ known, computed, sweep: { missing } }: SweepResult): string {
  const counts = [
    `${computed.toLocaleString("en")} computed`,
    ...(known === 0 ? [] : [`${known.toLocaleString("en")} cached`]),
    ...(missing === 0 ? [] : [`${missing.toLocaleString("en")} missing`]),
  ];
  return `Runs: ${counts.join(", ")}.`;
}

function resumeAdvice({ cacheFolder }: SweepTask): string {
  return cacheFolder === null
    ? "Interrupted. Without a cache, the same command will start from the beginning. Add --cache DIR to keep the runs.\n"
    : "Interrupted. Run the same command to resume.\n";
}

/** `paxoslab experiment merge`. Resolves with the exit code. */
export async function mergeFiles(files: readonly string[], flags: OutputFlags): Promise<number> {
  const paths = await expandPatterns(files);
  await requireOutput(flags, paths);
  const shards = await Promise.all(paths.map(readSweep));
  const sweep = await asCliError(async () => mergeShards(shards));
  await writeResults(sweep, flags);
  printFailures(sweep, sweep.experiment);
  return exitCodeOf(sweep);
}

/**
 * Parses the values of `--set` according to the type of each parameter.
 *
 * @throws SweepError for an unknown parameter or a value of the wrong type.
 */
export function settingsFor(
  { name, parameters }: Experiment,
  options: Readonly<Record<string, readonly string[]>>,
): Readonly<Record<string, readonly Value[]>> {
  const settings = Object.entries(options).map(([parameter, texts]) => {
    const defaults = Object.hasOwn(parameters, parameter) ? parameters[parameter] : undefined;
    if (defaults === undefined) {
      const known = Object.keys(parameters).join(", ") || "none";
      throw new SweepError(`${name} has no parameter ${parameter}; its parameters are: ${known}.`);
    }
    return [
      parameter,
      rejoinCommas(texts, defaults).map((text) => parseValue(text, parameter, defaults)),
    ] as const;
  });
  return Object.fromEntries(settings);
}

/** `--set` splits at every comma, so this rejoins the pieces of a known value that itself contains commas. */
function rejoinCommas(texts: readonly string[], defaults: readonly Value[]): readonly string[] {
  const [first, ...rest] = texts;
  if (first === undefined) return [];
  for (let count = texts.length; count > 1; count--) {
    const together = texts.slice(0, count).join(",");
    if (defaults.includes(together)) return [together, ...rejoinCommas(texts.slice(count), defaults)];
  }
  return [first, ...rejoinCommas(rest, defaults)];
}

function parseValue(text: string, parameter: string, defaults: readonly Value[]): Value {
  const got = `got ${JSON.stringify(text)}.${adviceIfSplit(text)}`;
  switch (typeof defaults[0]) {
    case "number":
      if (text.trim() !== "" && Number.isFinite(Number(text))) return Number(text);
      throw new SweepError(`The parameter ${parameter} takes numbers, such as ${defaults[0]}; ${got}`);
    case "boolean":
      if (text === "true" || text === "false") return text === "true";
      throw new SweepError(`The parameter ${parameter} takes true or false; ${got}`);
    default:
      // A string parameter is an enumeration: the experiment's code would not understand any other value.
      if (defaults.includes(text)) return text;
      throw new SweepError(`The parameter ${parameter} can be ${defaults.join(", ")}; ${got}`);
  }
}

/** Formats the progress of a sweep with an estimate of the remaining time. */
export function progressText({ total, known, computed }: Progress, elapsedMs: number): string {
  const done = `${(known + computed).toLocaleString("en")} of ${total.toLocaleString("en")} runs`;
  if (computed === 0) return `${done} (Ctrl-C stops and keeps the results)`;
  const secondsLeft = (elapsedMs / 1_000 / computed) * (total - known - computed);
  return `${done}, about ${durationText(secondsLeft)} to go (Ctrl-C stops and keeps the results)`;
}

function durationText(seconds: number): string {
  if (seconds < 90) return `${Math.ceil(seconds)} s`;
  if (seconds < 90 * 60) return `${Math.ceil(seconds / 60)} min`;
  return `${Math.ceil(seconds / 3_600)} h`;
}

/** Resolves a built-in experiment's name, or a path, to the module that exports the experiment. */
export function resolveExperiment(nameOrPath: string): string {
  if (/\.[mc]?[jt]s$/.test(nameOrPath)) return resolve(nameOrPath);
  if (!catalogue.some(({ name }) => name === nameOrPath)) {
    const known = catalogue.map(({ name }) => name).join(", ");
    throw new SweepError(
      `Unknown experiment "${nameOrPath}". Choose one of ${known}, or pass your own *.ts file.`,
    );
  }
  return fileURLToPath(new URL(`../../catalogue/${nameOrPath}${extname(import.meta.url)}`, import.meta.url));
}
