// The machine-readable output of `paxoslab verify`: JSON verdicts, recordings, tests and saved searches.
import { dirname, relative, sep } from "node:path";
import { deserialize, serialize } from "node:v8";
import {
  isVacuous,
  outcomeOf,
  type Counterexample,
  type ModelSource,
  type Recording,
  type Subject,
  type VerificationResult,
  type WalkPlan,
} from "../../verify/index.ts";
import type { MessageSetReport, Report, SavedSearch } from "../../../engine/check/index.ts";
import {
  fileLimits,
  readBytes,
  writeAtomically,
  formatMegabytes,
  describeFileError,
} from "../../../platform/files/index.ts";
import { formatData, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { shellArgument } from "../../../text/index.ts";
import { cannotBeRead, CliError } from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import type { Task, Verdict } from "./worker-client.ts";
import { version } from "../../../platform/runtime/index.ts";

export function searchJson(found: VerificationResult<ProtocolTypes>): object {
  const { report, counterexample } = found;
  return {
    ...found.outcome,
    ...(isVacuous(found) && { kind: "vacuous" }),
    protocol: found.protocol,
    properties: found.properties,
    bounds: found.bounds,
    ...countsOf(report),
    seconds: found.seconds,
    vacuous: found.vacuous,
    gaps: found.gaps,
    // If walks alongside a search found nothing, report only their number.
    ...(report.walks && { walks: counterexample === null ? report.walks.walks : report.walks }),
    sometimes: report.sometimes.map(({ name, witness }) => ({ name, seen: witness !== null })),
    counterexample: counterexample && {
      property: counterexample.property,
      problem: counterexample.problem,
      timing: counterexample.timing,
      history: counterexample.history,
      script: counterexample.script,
      ...(counterexample.loop && { loop: counterexample.loop }),
      story: counterexample.story.map(({ text }) => text),
    },
  };
}

function countsOf(report: Report<ProtocolTypes>): object {
  const { states, generated, depth, ended, outside, handlerCalls, bytes, deadMessages } = report;
  const {
    waiting,
    readsClock,
    growth,
    sources,
    warning,
    assumptions,
    notes,
    reducedStates,
    search = "exact",
  } = report;
  const counts = { states, generated, depth, ended, outside, handlerCalls, bytes, deadMessages };
  return {
    ...(states > 0 && { search }),
    ...counts,
    ...(reducedStates && { reducedStates }),
    ...(waiting && { waiting }),
    readsClock,
    ...(assumptions && { assumptions }),
    growth,
    ...(sources && { sources }),
    ...(warning && { warning }),
    ...(notes && { notes }),
  };
}

/** The JSON verdict of random walks that violated no property. */
export function walksJson(
  { protocol, properties, bounds, report, vacuous, gaps }: VerificationResult<ProtocolTypes>,
  outcome: Verdict["outcome"],
  { seed }: WalkPlan,
): object {
  return { kind: "walks", outcome, protocol, properties, bounds, seed, walks: report.walks, vacuous, gaps };
}

export function specificationJson(
  spec: Extract<Subject, { kind: "specification" }>["spec"],
  report: MessageSetReport<unknown>,
  seconds: number,
): object {
  const { states, generated, depth, violation } = report;
  return {
    kind: outcomeOf(report).kind,
    ...(violation && { property: violation.property }),
    protocol: spec.name,
    properties: spec.properties.map(({ name }) => name),
    states,
    generated,
    depth,
    seconds,
    gaps: [],
    vacuous: [],
    counterexample: violation && { ...violation, story: violation.script.map(formatData) },
    violation,
  };
}

export function recordingOf(
  {
    property,
    problem,
    script,
    loop,
  }: Pick<Counterexample<ProtocolTypes>, "property" | "problem" | "script" | "loop">,
  subject: Recording["subject"],
): Recording {
  const format = "paxoslab-counterexample";
  return { format, version: 1, paxoslab: version, subject, property, problem, script, ...(loop && { loop }) };
}

/**
 * The code with which a generated test imports the model.
 * @param isDefault whether the model is the file's default export.
 */
export function sourceOf({ subject, test }: Task, isDefault: boolean): ModelSource {
  if (subject.kind === "file") {
    const steps = relative(dirname(test ?? subject.path), subject.path).split(sep);
    const path = steps[0] === ".." ? steps.join("/") : `./${steps.join("/")}`;
    return {
      imports: [`import ${isDefault ? "" : "* as "}subject from ${JSON.stringify(path)};`],
      expression: "subject",
    };
  }
  return {
    imports: [`import { modelNamed } from "paxoslab/verify";`],
    expression: `modelNamed(${JSON.stringify(subject.name)}, ${JSON.stringify(subject.settings)})`,
  };
}

export async function readSearch(path: string): Promise<SavedSearch> {
  const wrongKind = new CliError(
    `${path} is not a saved search. Use --save-search to create one.`,
    verifyExitCode.file,
  );
  const checkStart = (start: Buffer): void => {
    if (!start.includes("paxoslab-search")) throw wrongKind;
  };
  const bytes = await readBytes(path, fileLimits.savedSearch, checkStart).catch((error: unknown) => {
    throw error === wrongKind ? error : cannotBeRead(path, error, verifyExitCode.file);
  });
  const found = Object(contentOf(bytes)) as Partial<SavedSearch> & { readonly paxoslab?: string };
  if (found.format !== "paxoslab-search") throw wrongKind;
  if (found.version === 1) return found as SavedSearch;
  const writer = found.paxoslab ?? "a later release";
  throw new CliError(
    `${path} was written by ${writer} in a newer format. Update paxoslab.`,
    verifyExitCode.file,
  );
}

/** Deserialises a file that {@link writeSearch} wrote. Returns null if the bytes cannot be deserialised. */
function contentOf(bytes: Buffer): unknown {
  try {
    return deserialize(bytes);
  } catch {
    return null;
  }
}

/** Saves a search. A failure is only a warning, so that the verdict is still printed. */
export async function writeSearch(path: string, saved: SavedSearch | null): Promise<void> {
  if (saved === null) {
    const why =
      "a search cannot be saved if it has outgrown --max-memory, or was stopped before its first step";
    process.stderr.write(`Nothing was written to ${path}: ${why}.\n`);
    return;
  }
  try {
    const bytes = serialize({ ...saved, paxoslab: version });
    const { bytes: max, kind } = fileLimits.savedSearch;
    if (bytes.length > max)
      throw new RangeError(
        `it would be ${formatMegabytes(bytes.length)}, and the limit for ${kind} is ${formatMegabytes(max)}`,
      );
    await writeAtomically(path, bytes);
    process.stderr.write(`Wrote ${path}. Continue with --resume ${shellArgument(path)}\n`);
  } catch (error) {
    process.stderr.write(`${path} cannot be written: ${describeFileError(error)}.\n`);
  }
}
