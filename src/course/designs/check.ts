/** The checker's verdict on a learner's design. */
import { ModelFault, muted, StepFault, whileWatched, type Model } from "../../engine/check/index.ts";
import { describeViolation } from "../../engine/sim/index.ts";
import { ifItFits } from "../../figures/index.ts";
import type { ProtocolTypes, Script } from "../../protocols/core/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import {
  inSlices,
  playIn,
  replayedResult,
  stagedResult,
  withWatchdog,
  type StagedResult,
  type Watch,
} from "../../tools/verify/index.ts";
import { ClassSource, playbackOfAttack, type ProcessClass, type ScriptedRun } from "../listings/index.ts";
import type { DesignCheck, DesignStage } from "./arenas.ts";
import { Attacker } from "./attacker.ts";

type V = ProtocolTypes;

export type DesignVerdict =
  /** The result displays the attack, or describes one that is too long for that. */
  | { readonly kind: "unsafe"; readonly result: StagedResult<V> | string }
  | { readonly kind: "no violation"; readonly bounds: readonly string[] }
  | { readonly kind: "not judged"; readonly reason: string; readonly result?: StagedResult<V> };

/** As in a listing's check, a step that takes longer than this never ends. */
const stepSeconds = 2;

/** Shortening and drawing a longer attack would take many seconds. */
const maxShownSteps = 150;

/** The work between two chances to show progress or to be interrupted. */
const slice = 50_000;

export async function checkDesign(check: DesignCheck, Class: ProcessClass): Promise<DesignVerdict> {
  try {
    return await withWatchdog(stepSeconds, async (watch) =>
      inSlices(searches(check, Class, watch), (name) => `Attacking ${Class.name} with ${name}`),
    );
  } catch (error) {
    if (error instanceof ModelFault || error instanceof StepFault)
      return { kind: "not judged", reason: error.message };
    throw error;
  }
}

function* searches(
  { stages, harness }: DesignCheck,
  Class: ProcessClass,
  watch: Watch,
): Generator<string, DesignVerdict> {
  const guarded = <T>(work: () => T): T => watch(() => muted(work), 10);
  const bounds: string[] = [];
  let doubt: string | undefined;
  for (const stage of stages) {
    const { name, work, arenaOf } = stage;
    const attacker = guarded(() => whileWatched(() => new Attacker(arenaOf(Class))));
    while (attacker.attack === null && attacker.work < work) {
      guarded(() => whileWatched(() => attacker.advanceTo(Math.min(work, attacker.work + slice))));
      yield name;
    }
    const { attack: script } = attacker;
    if (script !== null && script.length > maxShownSteps)
      return { kind: "unsafe", result: guarded(() => summaryOf(arenaOf(Class).model, script)) };
    if (script !== null)
      return {
        kind: "unsafe",
        result: guarded(() => resultOf(Class, { name, script, modelOf: (one) => arenaOf(one).model })),
      };
    if (attacker.doubt !== undefined)
      doubt ??= `It found no run with two decisions, but with ${name}, a node ${attacker.doubt}. The lesson's proof does not cover that.`;
    doubt ??= guarded(() => doubtAbout(stage, Class, attacker));
    bounds.push(`${name}: ${formatCount(attacker.states, "state")}`);
  }
  // These trials reach situations that are too deep for the attacker. They play the other nodes by the lesson's rules, which a
  // design may have changed, so what they find is no accusation.
  const checks = guarded(() => harness.subject.checksOf(Class));
  for (const trial of [checks.quorums, ...(checks.missing.length === 0 ? checks.steps : [])]) {
    const found = guarded(trial);
    const reason =
      "It found no run with two decisions, but in this trial with scripted nodes, the design breaks a rule on which the lesson's proof relies.";
    if (typeof found !== "string")
      return { kind: "not judged", reason, result: guarded(() => resultOf(Class, found)) };
  }
  return doubt === undefined ? { kind: "no violation", bounds } : { kind: "not judged", reason: doubt };
}

/**
 * A search that never gets a value decided has tested little.
 * Its runs must also repeat in the simulator, which they do not if the class keeps state outside its fields.
 */
function doubtAbout(
  { name, arenaOf }: DesignStage,
  Class: ProcessClass,
  { samples }: Attacker,
): string | undefined {
  const { model, values } = arenaOf(Class);
  for (const { script } of samples.slice(-4)) {
    const { impossible } = playIn(model, script());
    if (impossible !== null)
      return `With ${name}, a run of ${Class.name} could not be repeated. ${impossible}`;
  }
  const missing = values.filter(
    (value) => !samples.some(({ decided }) => decided.some((one) => one.includes(value))),
  );
  return missing.length === 0
    ? undefined
    : `With ${name}, no run of ${Class.name} decided ${formatList(missing.map((value) => `"${value}"`))}.`;
}

function resultOf(Class: ProcessClass, { name, script: found, modelOf }: ScriptedRun): StagedResult<V> {
  const model = modelOf(Class);
  return stagedResult([{ name, model }], [replayedResult(model, found)], {
    // A design may have messages that the sheet cannot read. The usual player then shows the run.
    draw: (_, script) =>
      ifItFits(() =>
        playbackOfAttack({ source: new ClassSource(Class), script, proof: () => [], modelOf }),
      ) ?? undefined,
  });
}

function summaryOf(model: Model<V>, script: Script<V>): string {
  const run = playIn(model, script);
  if (run.violation === null)
    throw new Error("Internal error: an attack violates nothing when it is replayed.");
  const count = (kind: string): number => script.filter((action) => action.kind === kind).length;
  return `After ${formatCount(count("request"), "request")} and ${formatCount(count("restart"), "restart")}, ${describeViolation(run)}. The run is too long to show.`;
}
