import type { Script, ScriptAction, ProtocolTypes, Settings } from "../../protocols/core/index.ts";
import type { Loop } from "../../engine/check/index.ts";

/** A counterexample as JSON: the script, the model on which to replay it, and the violated property. */
export interface Recording {
  readonly format: "paxoslab-counterexample";
  readonly version: 1;
  /** The release that wrote the file. Missing up to 0.2.0. */
  readonly paxoslab?: string;
  readonly subject: RecordedSubject;
  readonly property: string;
  readonly problem: string;
  readonly script: Script<ProtocolTypes>;
  /** For an infinite run, where its cycle begins. */
  readonly loop?: Loop;
  /** For a file that exports `server`, the run as a schedule of rounds. The script is then empty. */
  readonly schedule?: unknown;
}

export type RecordedSubject =
  | { readonly kind: "model"; readonly name: string; readonly settings: Partial<Settings> }
  /** The user's model file, by the path given on the command line. */
  | { readonly kind: "file"; readonly path: string };

/** A file is not a valid recording. The message says why. */
export class RecordingError extends Error {
  override readonly name = "RecordingError";
}

/** @throws RecordingError */
export function parseRecording(text: string): Recording {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new RecordingError(`The file is not valid JSON (${(error as Error).message}).`);
  }
  const { format, version, paxoslab, subject, script, loop } = (data ?? {}) as Partial<Recording>;
  if (format !== "paxoslab-counterexample") {
    throw new RecordingError(
      `The file lacks "format": "paxoslab-counterexample", which verify --save writes.`,
    );
  }
  const advice = typeof paxoslab === "string" ? ` Update to paxoslab ${paxoslab}, which wrote it.` : "";
  if (version !== 1)
    throw new RecordingError(
      `The file has version ${String(version)}; this program reads version 1.${advice}`,
    );
  if (!Array.isArray(script) || script.some((action) => typeof action?.kind !== "string")) {
    throw new RecordingError(`"script" must be a list of actions.`);
  }
  if (script.length > maxActions) {
    const [found, limit] = [script.length, maxActions].map((count) => count.toLocaleString("en"));
    throw new RecordingError(`"script" has ${found} actions, and the limit is ${limit}.`);
  }
  for (const [index, action] of script.entries()) requireFields(action, `Action ${index + 1} of "script"`);
  if (loop !== undefined && !(Number.isInteger(loop?.from) && loop.from >= 0 && loop.from < script.length)) {
    throw new RecordingError(`"loop.from" must be the index of the action at which the cycle begins.`);
  }
  if (!isSubject(subject)) {
    throw new RecordingError(`"subject" must name the model or the file on which to replay the script.`);
  }
  return data as Recording;
}

/** The limit on the length of a script. The longest counterexamples come from random walks, which take at most 1,000 steps. */
const maxActions = 10_000;

function isSubject(subject: RecordedSubject | undefined): boolean {
  if (subject?.kind === "file") return typeof subject.path === "string";
  return subject?.kind === "model" && typeof subject.name === "string" && subject.settings instanceof Object;
}

/** The required fields of each kind of action, and whether each holds a node id or arbitrary data. */
const fieldsOf: Readonly<
  Record<ScriptAction<ProtocolTypes>["kind"], Readonly<Record<string, "node" | "data">>>
> = {
  deliver: { from: "node", to: "node", message: "data" },
  duplicate: { from: "node", to: "node", message: "data" },
  drop: { from: "node", to: "node", message: "data" },
  timer: { node: "node", timer: "data" },
  request: { node: "node", request: "data" },
  crash: { node: "node" },
  restart: { node: "node" },
};

/** @throws RecordingError */
function requireFields(action: ScriptAction<ProtocolTypes>, name: string): void {
  const kinds = Object.keys(fieldsOf);
  if (!kinds.includes(action.kind)) {
    throw new RecordingError(`${name} has the kind "${action.kind}"; expected one of ${kinds.join(", ")}.`);
  }
  const { outcome = 0 } = action as { readonly outcome?: number };
  if (!Number.isInteger(outcome) || outcome < 0)
    throw new RecordingError(`"outcome" of ${name} (${action.kind}) must be a non-negative integer.`);
  for (const [field, type] of Object.entries(fieldsOf[action.kind])) {
    const value = action[field as keyof typeof action] as unknown;
    if (value === undefined) throw new RecordingError(`${name} (${action.kind}) lacks "${field}".`);
    if (type === "node" && !Number.isInteger(value)) {
      throw new RecordingError(`"${field}" of ${name} (${action.kind}) must be a node id.`);
    }
  }
}

/** The source code with which a generated test constructs its model. */
export interface ModelSource {
  /** The imports that `expression` needs. */
  readonly imports: readonly string[];
  /** The model, as code: `singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2 })`. */
  readonly expression: string;
}

/**
 * Generates a Vitest regression test from a counterexample. It fails as long as the run is possible and violates a
 * property.
 */
export function asTest<V extends ProtocolTypes>(
  { property, script, loop }: { readonly property: string; readonly script: Script<V>; readonly loop?: Loop },
  { imports, expression }: ModelSource,
): string {
  const actions = script.map((action) => `    ${JSON.stringify(action)},`).join("\n");
  return `import { playedText, playIn } from "paxoslab/verify";
import { expect, it } from "vitest";
${imports.join("\n")}

it(${JSON.stringify(`${property}: the recorded counterexample no longer violates it`)}, () => {
  const model = ${expression};
  // The replay stops at the first action that is no longer possible.${loop === undefined ? "" : " The last actions repeat forever."}
  const run = playIn(model, [
${actions}
  ]${loop === undefined ? "" : `, ${JSON.stringify(loop)}`});
  expect(run.violation, playedText(run)).toBeNull();
});
`;
}
