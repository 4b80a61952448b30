/** The checker's verdict on a learner's design. */
import { ModelFault, muted, StepFault, whileWatched } from "../../engine/check/index.ts";
import { ifItFits } from "../../figures/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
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
  /** It displays the attack. */
  | { readonly kind: "unsafe"; readonly result: StagedResult<V> }
  | { readonly kind: "no violation"; readonly bounds: readonly string[] }
  | { readonly kind: "not judged"; readonly reason: string };

/** As in a listing's check, a step that takes longer than this never ends. */
const stepSeconds = 2;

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
  { harness, stages }: DesignCheck,
  Class: ProcessClass,
  watch: Watch,
): Generator<string, DesignVerdict> {
  const guarded = <T>(work: () => T): T => watch(() => muted(work), 10);
  const bounds: string[] = [];
  let unreached: string | undefined;
  for (const stage of stages) {
    const { name, work, arenaOf } = stage;
    const attacker = guarded(() => whileWatched(() => new Attacker(arenaOf(Class))));
    while (attacker.attack === null && attacker.work < work) {
      guarded(() => whileWatched(() => attacker.advanceTo(Math.min(work, attacker.work + slice))));
      yield name;
    }
    const { attack: script } = attacker;
    if (script !== null)
      return guarded(() => unsafe(Class, { name, script, modelOf: (one) => arenaOf(one).model }));
    unreached ??= guarded(() => doubtAbout(stage, Class, attacker));
    bounds.push(`${name}: ${formatCount(attacker.states, "state")}`);
  }
  // These trials reach situations that are too deep for the attacker, but need the lesson's messages.
  const checks = guarded(() => harness.subject.checksOf(Class));
  for (const trial of [checks.quorums, ...(checks.missing.length === 0 ? checks.steps : [])]) {
    const found = guarded(trial);
    if (typeof found !== "string") return guarded(() => unsafe(Class, found));
  }
  return unreached === undefined
    ? { kind: "no violation", bounds }
    : { kind: "not judged", reason: unreached };
}

/**
 * A search that never gets a value decided has tested little.
 * @throws ModelFault if the class does something else on one instance than on the copies that the search has stepped.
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

function unsafe(Class: ProcessClass, { name, script: found, modelOf }: ScriptedRun): DesignVerdict {
  const model = modelOf(Class);
  const result = stagedResult([{ name, model }], [replayedResult(model, found)], {
    // A design may have messages that the sheet cannot read. The usual player then shows the run.
    draw: (_, script) =>
      ifItFits(() =>
        playbackOfAttack({ source: new ClassSource(Class), script, proof: () => [], modelOf }),
      ) ?? undefined,
  });
  return { kind: "unsafe", result };
}
