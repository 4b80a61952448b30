import type { Vocabulary } from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import { ModelFault } from "../step-fault.ts";
import { PairMap } from "./collections.ts";
import type { Parts } from "./parts.ts";

/**
 * Checks the premise of `listeners` after an exhaustive search: no violation disappears when the step of a listener is moved
 * behind the step of another node.
 *
 * Any run becomes one that the search has seen by a series of such swaps. Each swap happens at a memory that the search has
 * reached with the steps of other nodes followed by those of listeners, so it is enough to try the swaps at these memories. Some of
 * them may occur in no run, which is why a false result does not prove the declaration wrong.
 */
export function mayDelayListeners<V extends Vocabulary>({ observers, listeners }: Parts<V>): boolean {
  /** By memory, the sights of the listeners' steps. */
  const ofListeners: number[][] = [];
  const ofOthers: (readonly [memory: number, sight: number])[] = [];
  const known = new PairMap();
  const addOther = (memory: number, sight: number): void => {
    if (known.get(memory, sight) >= 0) return;
    known.add(memory, sight, 0);
    ofOthers.push([memory, sight]);
  };
  const { transitions } = observers;
  for (let at = 0; at < transitions.length; at += 3) {
    const [memory, sight] = [transitions[at]!, transitions[at + 1]!];
    const node = observers.nodeOf(sight);
    if (node === undefined || transitions[at + 2]! < 0) continue;
    if (listeners.isListener[node]!) (ofListeners[memory] ??= []).push(sight);
    else addOther(memory, sight);
  }
  const after = (memory: number, sight: number): number => {
    if (memory === broken) return broken;
    const next = observers.after(memory, sight);
    return observers.broken === null ? next : broken;
  };
  try {
    for (const [memory, other] of ofOthers) {
      checkpoint();
      for (const listener of ofListeners[memory] ?? []) {
        const between = after(memory, listener);
        const delayed = after(after(memory, other), listener);
        if (delayed !== broken && delayed !== after(between, other)) return false;
        addOther(between, other);
      }
    }
    return true;
  } catch (error) {
    // A property fails in the other order. The search without the reduction reports that, if a run gets there.
    if (error instanceof ModelFault) return false;
    throw error;
  }
}

/** In place of a memory: a property was violated on the way. */
const broken = -1;
