import { writeFile } from "node:fs/promises";
import { basename, extname } from "node:path";
import { getHeapStatistics } from "node:v8";
import { gunzipSync } from "node:zlib";
import { historyTimeline } from "../../../figures/index.ts";
import {
  HistoryError,
  nothingToJudge,
  readHistory,
  readValue,
  unwrittenValue,
  withInitial,
  withUnknownInitial,
  type AnySpecification,
  type RecordedHistory,
  isLog,
} from "../../../engine/history/index.ts";
import {
  decodeText,
  fileLimits,
  LimitError,
  readBytes,
  withUnixLineEnds,
  formatMegabytes,
} from "../../../platform/files/index.ts";
import { usableMemory } from "../../../platform/runtime/index.ts";
import {
  checkLinearizability,
  judgesCalls,
  type LinearizabilityOptions,
} from "../../../protocols/properties/index.ts";
import { FileError, importFile } from "../../protocol-file/import.ts";
import {
  badUsage,
  cannotBeRead,
  cannotBeWritten,
  CliError,
  rejectOverwriting,
} from "../../../platform/command/index.ts";
import { historyExitCode } from "../exit-codes.ts";
import { figureCell, reportPage } from "../report-page.ts";
import { formatCount, findConflictMarker } from "../../../text/index.ts";
import { withImportedFiles } from "../../protocol-file/imported-files.ts";

export interface HistoryFlags {
  /** A file that exports a custom specification. */
  readonly spec?: string;
  /** The initial value of the register or of every key, in JSON or EDN. */
  readonly initial?: string;
  readonly unknownInitial?: boolean;
  readonly maxSeconds?: number;
  readonly html?: string;
}

/** Checks a history, prints the verdict with any counterexample, and returns the exit code. */
export async function judgeHistory(file: string, flags: HistoryFlags): Promise<number> {
  const { spec, maxSeconds, html } = flags;
  await rejectOverwriting([{ name: "--html", path: html }], async () => [
    file,
    ...(await withImportedFiles(spec)),
  ]);
  const own = spec === undefined ? undefined : await loadSpecification(spec);
  const recorded = await load(file, own);
  const options = limits(maxSeconds);
  const history = withInitialValues(recorded, flags, options);
  const { object, calls, specification, failed, faults } = history;
  const verdict = checkLinearizability(calls, specification, options);
  const figure = historyTimeline(calls, { verdict, specification, faults });
  const nothing = nothingToJudge(history);
  const count = formatCount(calls.length, "call");
  const others =
    failed === 0 || calls.length === 0 ? "" : ` ${formatCount(failed, "other")} failed and had no effect.`;
  if (verdict.kind === "linearizable") {
    process.stdout.write(
      nothing === null
        ? `Linearizable: a sequential order explains ${calls.length === 1 ? "the only call" : `all ${count}`} of ${object}.${others}\n`
        : `Nothing was checked: ${nothing}, so no violation was possible.\n`,
    );
  }
  if (verdict.kind === "unknown") {
    const advice = `Try --max-seconds ${Math.ceil(10 * (maxSeconds ?? 6))}, or check part of the history.`;
    process.stdout.write(`Undecided: the ${count} of ${object} are too complex to check. ${advice}\n`);
  }
  if (verdict.kind === "not linearizable") {
    const { explanation, blamed } = verdict.counterexample;
    const unwritten = flags.unknownInitial ? null : unwrittenValue(history, calls[blamed]!);
    const hint = unwritten === null ? "" : `\n${initialHint(unwritten.value, history)}\n`;
    process.stdout.write(`${figure.text}\n\n${explanation}\n${hint}`);
  }
  if (html !== undefined) {
    await writeFile(html, await reportPage([figureCell(figure)])).catch((error: unknown) => {
      throw cannotBeWritten(html, error, historyExitCode.file);
    });
  }
  if (verdict.kind === "not linearizable") return historyExitCode.violated;
  return verdict.kind === "unknown" || nothing !== null ? historyExitCode.undecided : historyExitCode.ok;
}

function withInitialValues(
  history: RecordedHistory,
  { initial, unknownInitial }: HistoryFlags,
  options: LinearizabilityOptions,
): RecordedHistory {
  if (unknownInitial && initial !== undefined) throw badUsage("Use either --initial or --unknown-initial.");
  try {
    if (unknownInitial) return withUnknownInitial(history, options);
    return initial === undefined ? history : withInitial(history, parseInitial(initial));
  } catch (error) {
    throw error instanceof HistoryError ? badUsage(error.message) : error;
  }
}

function parseInitial(initial: string): unknown {
  try {
    return readValue(initial);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw badUsage(
      `--initial needs one value in JSON or EDN, such as 0 or '"text"'; got ${JSON.stringify(initial)}.`,
    );
  }
}

function initialHint(value: unknown, { specification }: RecordedHistory): string {
  const json = JSON.stringify(value);
  // A bare word is read as a string too, and needs no quotes in any shell.
  const isWord = typeof value === "string" && /^:?[a-z]\w*$/i.test(value) && readValue(value) === value;
  const argument = isWord
    ? value
    : typeof value === "number" || typeof value === "boolean"
      ? json
      : `'${json}'`;
  const hint = `No successful or pending call writes ${json} to this object. If it is the initial value, add --initial ${argument}.`;
  return specification.name === "transactions"
    ? hint
    : `${hint}\nIf each key may start with any value, add --unknown-initial instead.`;
}

/**
 * The limits of the search for `--max-seconds`. Its memory use grows with every step, so it also stops once it uses half of
 * the machine's or container's memory.
 */
function limits(maxSeconds: number | undefined): LinearizabilityOptions {
  if (maxSeconds === undefined) return {};
  const end = performance.now() + maxSeconds * 1_000;
  const maxBytes = usableMemory() / 2;
  const isInTime = (): boolean => performance.now() < end && process.memoryUsage().rss < maxBytes;
  return { maxSteps: Infinity, goOn: isInTime };
}

async function load(file: string, own: AnySpecification | undefined): Promise<RecordedHistory> {
  let text = "";
  try {
    text = await readDecompressed(file);
    requireHeap(text);
    return readHistory(withUnixLineEnds(text), own);
  } catch (error) {
    if (error instanceof LimitError)
      throw new CliError(error.message, historyExitCode.file, { cause: error });
    if (!(error instanceof HistoryError)) throw cannotBeRead(file, error, historyExitCode.file);
    throw new CliError(
      `${file}: ${findConflictMarker(text)?.reason ?? error.message}`,
      historyExitCode.file,
      { cause: error },
    );
  }
}

/** The text of a file, which may be compressed. @throws LimitError */
async function readDecompressed(file: string): Promise<string> {
  const { bytes: max, kind, advice } = fileLimits.history;
  const bytes = await readBytes(file, fileLimits.history);
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b;
  try {
    return decodeText(isCompressed ? gunzipSync(bytes, { maxOutputLength: max }) : bytes).text;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_BUFFER_TOO_LARGE") throw error;
    throw new LimitError(
      file,
      `it unpacks to more than ${formatMegabytes(max)}, the limit for ${kind}; ${advice}`,
    );
  }
}

/** Heap bytes needed per character, call and token to read and check a history, as measured with registers. */
const heapFor = { character: 3, call: 1_800, token: 60 };
/** The part of the heap that only holds new objects, in bytes. */
const youngGeneration = 96 * 2 ** 20;

/**
 * Checks in advance that the history fits in the heap, because Node aborts without a useful message when the heap is full.
 * @throws HistoryError if it does not fit.
 */
function requireHeap(text: string): void {
  // In every format, one of these words occurs once per call.
  let calls = 0;
  for (const _ of text.matchAll(/[:"]invoke/g)) calls++;
  const { heap_size_limit: limit } = getHeapStatistics();
  const heap = Math.max(limit - youngGeneration, limit / 8);
  // A file with few calls may still hold many values. A log is exempt, because only its lines with calls are parsed.
  const mayHaveTooMany = (heapFor.character + heapFor.token) * text.length > heap && !isLog(text);
  const tokens = mayHaveTooMany ? countTokens(text) : 0;
  const needed = heapFor.character * text.length + Math.max(heapFor.call * calls, heapFor.token * tokens);
  if (needed <= heap) return;
  const amount =
    heapFor.call * calls >= heapFor.token * tokens
      ? formatCount(calls, "call")
      : formatCount(tokens, "value");
  const megabytes = (bytes: number): number => Math.ceil(bytes / 2 ** 20);
  throw new HistoryError(
    `Its ${amount} need about ${megabytes(needed)} MB of memory, but Node may use only ${megabytes(heap)} MB. ` +
      `Check part of it, such as one key, or set NODE_OPTIONS=--max-old-space-size=${megabytes(1.5 * needed)}.`,
  );
}

/**
 * Estimates the number of values by counting words and brackets. A regular expression would take several times as long.
 */
function countTokens(text: string): number {
  const [space, comma] = [" ".charCodeAt(0), ",".charCodeAt(0)];
  const isBracket = new Uint8Array(128);
  for (const bracket of "()[]{}") isBracket[bracket.charCodeAt(0)] = 1;
  let [count, isInWord] = [0, false];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    const isGap = code <= space || code === comma;
    const standsAlone = isBracket[code] === 1;
    if (standsAlone || (!isGap && !isInWord)) count++;
    isInWord = !isGap && !standsAlone;
  }
  return count;
}

/**
 * Returns the specification of the file's `linearizability` property if it exports a model, and otherwise its default
 * export.
 */
async function importSpecification(file: string): Promise<unknown> {
  const module = await importFile(file);
  const { properties } = { ...module, ...Object(module["default"]) } as { readonly properties?: unknown };
  return (
    (Array.isArray(properties) && properties.find(judgesCalls)?.judges?.specification) || module["default"]
  );
}

/**
 * Loads a custom specification from a file.
 *
 * @throws CliError if a function is missing. Errors in `outcomes` are reported when it is called.
 */
export async function loadSpecification(file: string): Promise<AnySpecification> {
  const specError = (problem: string, cause?: unknown): CliError =>
    new CliError(`${file}: ${problem}`, historyExitCode.file, { cause });
  const exported = await importSpecification(file).catch((error: unknown) => {
    throw error instanceof FileError
      ? new CliError(error.message, historyExitCode.file, { cause: error })
      : error;
  });
  const { name, initial, outcomes } = Object(exported) as Partial<AnySpecification>;
  if (typeof initial !== "function" || typeof outcomes !== "function") {
    throw specError(
      "its default export must be a specification with the functions `initial` and `outcomes`; docs/examples/stack.ts is an example.",
    );
  }
  return {
    ...(exported as AnySpecification),
    name: name ?? basename(file, extname(file)),
    outcomes(state, operation) {
      const possible = attempt(() => outcomes(state, operation));
      if (
        Array.isArray(possible) &&
        possible.every((outcome) => typeof outcome === "object" && outcome !== null && "state" in outcome)
      )
        // EDN and JSON have no `undefined`.
        return possible.map((outcome) => ({ ...outcome, result: outcome.result ?? null }));
      const call = `\`outcomes\` for ${JSON.stringify(operation)}`;
      throw specError(
        `${call} must return a list such as [{ state, result }], but returned ${JSON.stringify(possible)}.`,
      );

      function attempt<T>(ask: () => T): T {
        try {
          return ask();
        } catch (error) {
          throw specError(`\`outcomes\` threw for ${JSON.stringify(operation)}: ${messageOf(error)}`, error);
        }
      }
    },
  };
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
