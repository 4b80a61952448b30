/** Checks that a safe program cannot get stuck: from each state of a search, an undisturbed ballot or view must still decide. */
import { racingExplorer, outcomeAfter, type Model } from "../../engine/check/index.ts";
import {
  dataKey,
  frozenCopy,
  unchanged,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type SystemState,
  type Transition,
} from "../../protocols/core/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { Rehearsal } from "./rehearsal.ts";
import type { ScriptedRun } from "./subject.ts";

type V = ProtocolTypes;

/** A way to go on from any state. */
export interface Attempt {
  /** The nodes that take part. */
  readonly live: readonly NodeId[];
  readonly play: (run: Rehearsal) => void;
  /** The sentence for a run in which it decides nothing. */
  readonly failure: string;
}

/** An edit may make the model infinite, which the stages have then reported. */
const maxStates = 200_000;

/** @param scope the bounds of the model, in words. */
export function stuckRun(
  Class: ProcessClass,
  modelOf: (Class: ProcessClass) => Model<V>,
  attempts: readonly Attempt[],
  scope: string,
): ScriptedRun | string {
  const { properties: _, sometimes: __, ...model } = modelOf(Class);
  const protocol = remembering(model.protocol);
  const failures = attempts.map(() => new Map<string, boolean>());
  const played = ({ play }: Attempt, { nodes }: SystemState<V>, isExact = false): Rehearsal => {
    const run = new Rehearsal(
      isExact ? model.protocol : protocol,
      nodes.map(({ state }) => (isExact ? state : frozenCopy(state))),
    );
    play(run);
    return run;
  };
  const failedIn = (system: SystemState<V>): Attempt | undefined =>
    system.nodes.some(({ state }) => state === decided)
      ? undefined
      : attempts.find((attempt, index) => {
          if (attempt.live.some((node) => !system.nodes[node]!.isUp)) return false;
          const key = attempt.live.map((node) => dataKey(system.nodes[node]!.state)).join();
          const known = failures[index]!;
          return known.get(key) ?? known.set(key, played(attempt, system).decisions.length === 0).get(key)!;
        });
  const invariants = [
    { name: "progress", holds: (system: SystemState<V>) => failedIn(system) === undefined },
  ];
  const searched = { ...model, protocol: untilDecided(model.protocol), invariants };
  const search = racingExplorer(searched, { states: maxStates }, false);
  while (search.advance(1_000));
  const { violation, ended } = search.report();
  if (violation === null) return `${ended === "exhausted" ? "Proved" : "Only tried"} for ${scope}.`;
  const { state } = outcomeAfter(searched, violation.script);
  const attempt = failedIn(state)!;
  // The remembered steps have lost the order of their keys, on which an edit may depend.
  const { decisions, script } = played(attempt, state, true);
  if (decisions.length > 0) return `Only tried for ${scope}.`;
  return { name: attempt.failure, script: [...violation.script, ...script], modelOf };
}

/** The state of a node that has decided, after which a run cannot count as stuck. */
const decided = "decided";

const untilDecided = (protocol: Protocol<V>): Protocol<V> => ({
  ...protocol,
  step(state, input, context) {
    if (state === decided) return unchanged(state);
    const result = protocol.step(state, input, context);
    return result.effects.some(({ kind }) => kind === "decide") ? unchanged(decided) : result;
  },
});

/** The attempts from thousands of states take only a few hundred different steps. */
function remembering(protocol: Protocol<V>): Protocol<V> {
  const known = new Map<string, Map<string, Transition<V>>>();
  return {
    ...protocol,
    step(state, input, context) {
      const from = dataKey(state);
      const results = known.get(from) ?? known.set(from, new Map()).get(from)!;
      const key = `${context.self} ${input.kind === "message" ? `${input.from} ${dataKey(input.message)}` : dataKey(input)}`;
      return results.get(key) ?? results.set(key, frozenCopy(protocol.step(state, input, context))).get(key)!;
    },
  };
}
