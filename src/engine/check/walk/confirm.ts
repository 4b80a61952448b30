import {
  sameData,
  type Model,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../../protocols/core/index.ts";
import type { NumberedStep } from "../engine/space.ts";
import { guarded } from "../guards.ts";
import type { Violation } from "../report.ts";
import { whileWatched } from "../surroundings.ts";
import { Cursor } from "./cursor.ts";
import { shortViolation, type ViolatingRun } from "./shorten.ts";

/** Decides whether the runs that another search reports are violations of a model. */
export class Confirmer<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  #cursor: Cursor<V> | undefined;

  constructor(model: Model<V>) {
    this.#model = model;
  }

  /**
   * Takes those actions of a run that the model allows. Returns a shortened violation if they lead to one, and otherwise null.
   *
   * @param onFound is called before the run is shortened, with its length.
   * @throws StepFault if the protocol's code breaks its contract.
   */
  confirm(script: Script<V>, onFound: (steps: number) => void): Violation<V> | null {
    return whileWatched(() => {
      const cursor = (this.#cursor ??= new Cursor(guarded(this.#model)));
      const run = follow(
        cursor,
        script.map((action) => this.#asInModel(action)),
      );
      if (run === null) return null;
      onFound(run.steps.length);
      return shortViolation(cursor, run);
    });
  }

  /** In a message set, every delivery leaves the message in flight. */
  #asInModel(action: ScriptAction<V>): ScriptAction<V> {
    return action.kind === "duplicate" && this.#model.network?.kind === "set"
      ? { ...action, kind: "deliver" }
      : action;
  }
}

/**
 * Takes those actions of a run that the model allows, up to the first violation.
 * @param onState is called in each state after the cursor has expanded it, with the steps that lead there.
 */
export function follow<V extends ProtocolTypes>(
  cursor: Cursor<V>,
  script: Script<V>,
  onState?: (state: Int32Array, steps: readonly NumberedStep[]) => void,
): ViolatingRun | null {
  const steps: NumberedStep[] = [];
  for (let [state, next] = [cursor.start, 0]; ;) {
    const violation = cursor.withFaultContext(steps, () => cursor.expand(state));
    if (violation !== null)
      return { steps: violation.step === null ? steps : [...steps, violation.step], violation };
    onState?.(state, steps);
    let choice = -1;
    while (choice < 0 && next < script.length) choice = choiceOf(cursor, script[next++]!);
    if (choice < 0) return null;
    steps.push(cursor.choices.step(choice));
    state = cursor.choices.state(choice);
  }
}

function choiceOf<V extends ProtocolTypes>(cursor: Cursor<V>, action: ScriptAction<V>): number {
  const { choices } = cursor;
  for (let choice = 0; choice < choices.count; choice++)
    if (sameData(cursor.script([choices.step(choice)]).at(-1), action)) return choice;
  return -1;
}
