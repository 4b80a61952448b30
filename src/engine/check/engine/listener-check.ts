import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import { ModelFault } from "../step-fault.ts";
import { PairMap } from "./collections.ts";
import type { SearchTables } from "./search-tables.ts";

/**
 * Checks the premise of `listeners` after an exhaustive search: no violation disappears when a listener's step is moved
 * after the step of another node.
 *
 * A series of such swaps turns any run into one that the search has explored. Each swap happens in a monitor state that
 * the search reached by steps of other nodes followed by steps of listeners, so it suffices to try the swaps in those
 * states. Some of them may occur in no real run, which is why a false result does not prove the declaration wrong.
 */
export function mayDelayListeners<V extends ProtocolTypes>({
  monitors,
  listeners,
}: SearchTables<V>): boolean {
  /** For each monitor state, the labels of the listeners' steps from it. */
  const ofListeners: number[][] = [];
  const ofOthers: (readonly [monitorState: number, label: number])[] = [];
  const known = new PairMap();
  const addOther = (monitorState: number, label: number): void => {
    if (known.get(monitorState, label) >= 0) return;
    known.add(monitorState, label, 0);
    ofOthers.push([monitorState, label]);
  };
  const { transitions } = monitors;
  for (let at = 0; at < transitions.length; at += 3) {
    const [monitorState, label] = [transitions[at]!, transitions[at + 1]!];
    const node = monitors.nodeOf(label);
    if (node === undefined || transitions[at + 2]! < 0) continue;
    if (listeners.isListener[node]!) (ofListeners[monitorState] ??= []).push(label);
    else addOther(monitorState, label);
  }
  const after = (monitorState: number, label: number): number => {
    if (monitorState === broken) return broken;
    const next = monitors.after(monitorState, label);
    return monitors.broken === null ? next : broken;
  };
  try {
    for (const [monitorState, other] of ofOthers) {
      checkpoint();
      for (const listener of ofListeners[monitorState] ?? []) {
        const between = after(monitorState, listener);
        const delayed = after(after(monitorState, other), listener);
        if (delayed !== broken && delayed !== after(between, other)) return false;
        addOther(between, other);
      }
    }
    return true;
  } catch (error) {
    // A property throws when the steps are swapped. The search then restarts without the reduction, and reports the error if a
    // real run reaches it.
    if (error instanceof ModelFault) return false;
    throw error;
  }
}

/** Stands for any monitor state after a violation. */
const broken = -1;
