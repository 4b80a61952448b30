/** Gives the explorers the steps of a script as its counterexample numbers and narrates them. */
import { muted, type Model } from "../../engine/check/index.ts";
import { describeTrace, type Trace } from "../../engine/sim/index.ts";
import {
  hintsIn,
  isStartCrash,
  withHints,
  type ProtocolTypes,
  type Script,
} from "../../protocols/core/index.ts";
import type { Move, Playback } from "../../figures/index.ts";
import { counterexamplePlaybackOf, type Store } from "../../figures/player/index.ts";
import { playIn } from "./counterexample.ts";
import { phrasesForRun } from "./field-hints.ts";

/** A script has fewer actions than its run has steps, because first starts are not actions, and a crash may be part of one. */
export interface ScriptPlayback {
  readonly playback: Playback;
  readonly moves: readonly Move[];
  /** For each action, the index of its first move; null for a crash during a first start. */
  readonly firstMoves: readonly (number | null)[];
}

const traceOf = <V extends ProtocolTypes>(model: Model<V>, script: Script<V>): Trace<V> =>
  muted(() => playIn(model, script)).trace;

/**
 * The model with what a run of it reveals about its fields. If the script is empty, every field is shown.
 * @param branch another run, which may reveal further fields that hold ids.
 */
export function withHintsFrom<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  branch?: Script<V>,
): Model<V> {
  const phrases = phrasesForRun(model, traceOf(model, script));
  const hints = hintsIn(phrases);
  if (hints === undefined || branch === undefined) return { ...model, phrases };
  const { idPaths } = hintsIn(phrasesForRun(model, traceOf(model, branch)))!;
  return { ...model, phrases: withHints(phrases, { ...hints, idPaths: [...hints.idPaths, ...idPaths] }) };
}

/** @param store if given, receives the cards and messages, and every node has a lane. */
export function scriptPlayback<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  store?: Store<V>,
): ScriptPlayback {
  const trace = traceOf(model, script);
  const playback = counterexamplePlaybackOf(trace, {
    title: "",
    isDated: model.time !== undefined,
    ...(model.phrases && { phrases: model.phrases }),
    ...(store && { store, nodes: trace.names }),
  });
  let next = describeTrace(traceOf(model, script.filter(isStartCrash))).length;
  const firstMoves = script.map((action) => {
    if (isStartCrash(action)) return null;
    const first = next;
    next += "crashAfter" in action && action.crashAfter !== undefined ? 2 : 1;
    return first;
  });
  return { playback, moves: playback.situations.flatMap(({ moves }) => moves), firstMoves };
}
