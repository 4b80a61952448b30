import { globSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { formatHistory } from "../../../engine/history/index.ts";
import { runWithFaults, type ClusterRun } from "../../run.ts";
import { NodeFailed, SystemMissing, type Target } from "../../target.ts";
import { FileError } from "../../../tools/protocol-file/import.ts";
import {
  CliError,
  requireHtmlExtension,
  requireWritable,
  writeOutputFile,
  ProgressLine,
  rejectOverwriting,
} from "../../../platform/command/index.ts";
import { clusterExitCode } from "../exit-codes.ts";
import { type ClusterFlags, resolveConfig, type ClusterConfig, resolveSource } from "./config.ts";
import { reportHtml, whyUntested, verdictText } from "./report.ts";
import { withImportedFiles } from "../../../tools/protocol-file/imported-files.ts";

/** The user's files that the nodes load. */
async function filesOf(protocolPath: string | undefined): Promise<readonly string[]> {
  const source = await resolveSource(protocolPath);
  if (source.kind === "course") return [];
  if (source.kind === "file") return withImportedFiles(source.path);
  const names = globSync(["*.ts", "*/*.ts"], { cwd: source.folder });
  return withImportedFiles(...names.map((name) => join(source.folder, name)));
}

/** Runs a cluster, prints the result, and returns the exit code. */
export async function runCluster(protocolPath: string | undefined, flags: ClusterFlags): Promise<number> {
  const { history, html } = flags;
  requireHtmlExtension("--html", html);
  const outputs = [
    { name: "--html", path: html },
    { name: "--history", path: history },
  ];
  await rejectOverwriting(outputs, async () => filesOf(protocolPath));
  await requireWritable([html, history], clusterExitCode.file);
  const config = await resolveConfig(protocolPath, flags).catch(rethrowExplained);
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  for (const signal of signals) process.on(signal, interrupt);
  const line = new ProgressLine();
  try {
    const run = await startAndRun(config, flags, stop.signal, line);
    if (run === null) return clusterExitCode.interrupted;
    line.clear();
    process.stdout.write(
      `${verdictText(run, strongerCommand(protocolPath, flags, config), config.unchecked)}\n`,
    );
    if (history !== undefined)
      await writeOutputFile(history, historyOf(run), clusterExitCode.file, writeFile);
    if (html !== undefined)
      await writeOutputFile(html, await reportHtml(run, config.unchecked), clusterExitCode.file, writeFile);
    if (run.verdict.kind === "not linearizable") return clusterExitCode.violated;
    // With `--nemesis none`, the user does not expect durability to be tested.
    const isUntested =
      whyUntested(run) !== null &&
      !(flags.nemesis?.length === 0 && run.calls.some(({ returnedAt }) => returnedAt !== null));
    return run.verdict.kind === "unknown" || run.unanswered > 0 || isUntested
      ? clusterExitCode.undecided
      : clusterExitCode.ok;
  } catch (error) {
    return rethrowExplained(error);
  } finally {
    line.clear();
    for (const signal of signals) process.off(signal, interrupt);
  }
}

/** Converts an error that the user can fix into a CliError with the right exit code. */
function rethrowExplained(error: unknown): never {
  if (error instanceof NodeFailed)
    throw new CliError(error.message, clusterExitCode.brokenStep, { cause: error });
  if (error instanceof SystemMissing || error instanceof FileError)
    throw new CliError(error.message, clusterExitCode.file, { cause: error });
  throw error;
}

/** Suggests a stronger test: a longer run, or another seed if the servers can fail over only once. */
function strongerCommand(
  protocolPath: string | undefined,
  { target, for: duration, seed }: ClusterFlags,
  { mayFailOverOnce }: ClusterConfig,
): string {
  const subject = target === undefined ? (protocolPath ?? "") : `--target ${target}`;
  const time = duration < 60_000 ? "60s" : `${Math.ceil(duration / 30_000)}m`;
  const more = mayFailOverOnce ? `--seed ${seed + 1}` : `--for ${time}`;
  const why = mayFailOverOnce ? "(a run may contain only one failover)" : "";
  return ["npx paxoslab cluster run", subject, more, why].filter(Boolean).join(" ");
}

/** Serialises the history. A register in a history file starts empty, so a write of the initial value is prepended. */
function historyOf({ object, calls, specification }: ClusterRun): string {
  const initial = {
    client: -1,
    operation: { kind: "write", value: specification.initial("") },
    invokedAt: -1,
    returnedAt: -1,
    result: "ok",
  };
  return formatHistory(object ?? specification.name, object === "register" ? [initial, ...calls] : calls);
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Returns null if the run was interrupted. In every case, all processes have exited by the time it settles. */
async function startAndRun(
  { nodes, start, workload, nemesis, spared, timeout }: ClusterConfig,
  flags: ClusterFlags,
  signal: AbortSignal,
  line: ProgressLine,
): Promise<ClusterRun | null> {
  const { for: duration, seed, clients, rate } = flags;
  line.show(() => `Starting ${nodes === 1 ? "a server" : `${nodes} nodes`}…`);
  let cluster: Target | undefined;
  try {
    cluster = await start(signal);
    signal.throwIfAborted();
    const run = await runWithFaults(cluster, workload(), {
      duration,
      nemesis,
      spared,
      timeout,
      seed,
      clients,
      rate,
      signal,
      onProgress: ({ now, answered, fault }) =>
        line.show(() => {
          const time = `${(Math.min(now, duration) / 1_000) | 0} of ${duration / 1_000} s`;
          return `${time}, ${answered.toLocaleString("en")} responses${fault === null ? "" : `; ${fault}`}`;
        }),
    });
    await cluster.end();
    return run;
  } catch (error) {
    // Ctrl-C also reaches the nodes, and one of them may exit before this process has handled the signal.
    await cluster?.end();
    if (signal.aborted) return null;
    throw error;
  }
}
