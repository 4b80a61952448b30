import { expect } from "vitest";
import type { Knob, KnobValue, KnobValues } from "../../../src/figures/knobs/knob.ts";
import type { Cell, CodeCell } from "../../../src/kernel/ipynb/index.ts";
import { knobsIn } from "../../../src/lab/client/outputs/declared-knobs.ts";

/** What a learner can set: the knobs, by label, and a parameter in a visible cell. */
export interface Setting {
  readonly knobs?: KnobValues;
  readonly edit?: readonly [replace: string, by: string];
}

/** One setting for each value of a knob. */
export const knobAt = (label: string, values: readonly KnobValue[]): readonly Setting[] =>
  values.map((value) => ({ knobs: { [label]: value } }));

/** One setting for each text that may take the place of `replace`. */
export const editedTo = (replace: string, texts: readonly string[]): readonly Setting[] =>
  texts.map((by) => ({ edit: [replace, by] }));

export const knobsOf = (cells: readonly Cell[]): readonly Knob[] =>
  knobsIn(cells.flatMap((cell) => (cell.cell_type === "code" ? cell.outputs : [])));

/** Asserts that the settings reach both ends of each slider, and every position of each switch and menu. */
export function expectWholeRange(cells: readonly CodeCell[], settings: readonly Setting[]): void {
  const knobs = knobsOf(cells);
  for (const label of new Set(settings.flatMap((setting) => Object.keys(setting.knobs ?? {})))) {
    const knob = knobs.find((one) => one.label === label);
    if (knob === undefined) throw new Error(`The cells have no knob "${label}".`);
    const values = settings.map((setting) => setting.knobs?.[label] ?? knob.start);
    if (knob.kind === "number") {
      const numbers = values as readonly number[];
      expect([Math.min(...numbers), Math.max(...numbers)], label).toEqual([knob.from, knob.to]);
    } else
      expect(new Set(values), label).toEqual(
        new Set<KnobValue>(knob.kind === "switch" ? [false, true] : knob.choices),
      );
  }
}

/** The cells as they are run with this setting, after one that sets the knobs as the lab does. */
export function cellsWith(cells: readonly CodeCell[], { knobs = {}, edit }: Setting): readonly CodeCell[] {
  if (edit !== undefined) {
    const places = cells.reduce((sum, { source }) => sum + source.split(edit[0]).length - 1, 0);
    expect(places, `occurrences of "${edit[0]}"`).toBe(1);
  }
  const setKnobs = `Reflect.set(globalThis, Symbol.for("paxoslab.knobs"), ${JSON.stringify(knobs)});`;
  return [
    { ...cells[0]!, id: "set-knobs", source: setKnobs },
    ...cells.map((cell) => (edit === undefined ? cell : { ...cell, source: cell.source.replace(...edit) })),
  ];
}
