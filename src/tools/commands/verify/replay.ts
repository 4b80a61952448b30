import {
  datedLines,
  endingOf,
  cycleOf,
  phrasesForRun,
  playIn,
  describeViolation,
  runLines,
  statesIn,
  timingOf,
  type Recording,
  type AnyModel,
  tellWithAnomalies,
  propertiesOf,
} from "../../verify/index.ts";
import { guardedModel, ModelFault, muted, namesOf } from "../../../engine/check/index.ts";
import { modelIn } from "../../protocol-file/exported-model.ts";
import { FileError, importAgain } from "../../protocol-file/import.ts";
import { recordedProtocol, type StepRecord } from "../../step-guard/index.ts";
import type { Verdict } from "./worker-client.ts";

/** Replays a recorded counterexample in the simulator. @throws FileError if the recording does not fit the model. */
export function replay(author: AnyModel, { script, loop, property }: Recording): Verdict {
  const model = guardedModel(author);
  requireNodes(script, namesOf(model).length);
  const run = playIn(model, script, loop);
  const { violation, impossible } = run;
  const problem = describeViolation(run);
  const phrases = phrasesForRun(author, run.trace);
  const narration = tellWithAnomalies(run.trace, phrases);
  const cycle = loop && impossible === null ? cycleOf(loop, script.length, narration) : undefined;
  const story = narration.map(({ text }) => text);
  const vacuity = whyVacuous(model, property);
  const isTimed =
    violation !== null &&
    loop === undefined &&
    model.time === undefined &&
    timingOf(model, script) === "unknown";
  const outcome =
    violation !== null ? (isTimed ? "not decided" : "violated") : vacuity === null ? "held" : "vacuous";
  return {
    outcome,
    text: [
      ...runLines(
        model.time === undefined ? story : datedLines(narration),
        statesIn(run.trace, narration, phrases),
        cycle,
      ),
      "",
      endingOf(run),
      ...(isTimed ? [perhapsImpossible] : []),
      ...(violation === null && vacuity !== null ? [`VACUOUS: ${vacuity}`] : []),
    ].join("\n"),
    json: {
      outcome,
      violation: violation && { ...violation, problem },
      impossible,
      story: story.map((line, index) => `${index + 1}. ${line}`),
    },
  };
}

/**
 * Replays a counterexample on a freshly loaded copy of the user's file. The copy that found it has seen other runs, and may
 * owe the violation to what it remembers of them.
 * @throws ModelFault if the violation does not recur.
 */
export async function confirmOnFreshCopy(
  path: string,
  { script, loop, property }: Pick<Recording, "script" | "loop" | "property">,
  record: StepRecord,
): Promise<void> {
  const fresh = await freshModel(path, record);
  if (muted(() => playIn(fresh, script, loop)).violation?.property !== property)
    throw impureFile(path, property);
}

export async function freshModel(path: string, record: StepRecord): Promise<AnyModel> {
  const { model } = modelIn(await importAgain(path), path);
  return { ...model, protocol: recordedProtocol(model.protocol, record) };
}

export const impureFile = (path: string, property: string): ModelFault =>
  new ModelFault(
    `A run violated "${property}", but does not when it is replayed on a freshly loaded copy of ${path}. So the file is not pure: ` +
      "`step` or a predicate keeps data from other runs, for example in a variable of the module. " +
      "Keep such data in a node's state or in a property's memory.",
  );

const perhapsImpossible =
  "This run may be impossible in real time, because the protocol reads the clock, which does not advance here.";

/** Explains why a replay without a violation proves nothing, or returns null if it is meaningful. */
function whyVacuous(model: AnyModel, broken: string): string | null {
  const names = propertiesOf(model);
  if (names.length === 0) return "Nothing was checked: the model has no `properties`.";
  return names.includes(broken)
    ? null
    : `The run was recorded because it violates "${broken}", but this model has no such property.`;
}

/** Rejects a recording that mentions nodes which this model does not have. */
function requireNodes(script: Recording["script"], count: number): void {
  const nodes = script.flatMap(
    (action: Recording["script"][number] & { node?: number; from?: number; to?: number }) =>
      [action.node, action.from, action.to].filter((node) => node !== undefined),
  );
  const unknown = nodes.find((node) => !(node >= 0 && node < count));
  if (unknown === undefined) return;
  throw new FileError(
    `The recording does not fit this model: it mentions node ${unknown}, but the nodes are 0 to ${count - 1}.`,
  );
}
