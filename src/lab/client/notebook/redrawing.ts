/** Shows a cell's outputs for other values of its knobs. As in the lab, the notebook keeps the outputs that it had. */
import type { Knob, KnobValue, KnobValues, Rerun } from "../../../figures/index.ts";
import { knobOf, knobsIn } from "../outputs/declared-knobs.ts";
import { rerunCell } from "./kernel-socket.ts";
import { outputView } from "./output-view.ts";

/** The knobs of one cell are separate outputs with separate scripts. They share one of these, in the first of them. */
export class Redrawing {
  readonly #area: Element;
  readonly #rerun: Rerun;
  readonly #draw: (knobs: readonly Knob[], values: KnobValues) => void;
  readonly #status = document.createElement("p");
  readonly #results = document.createElement("div");
  #show: ReturnType<typeof outputView> | undefined;
  #knobs = new Map<string, Knob>();
  #values: KnobValues = {};
  #isRunning = false;

  /** @param draw draws the controls, which are in `output`. */
  constructor(output: Element, rerun: Rerun, draw: (knobs: readonly Knob[], values: KnobValues) => void) {
    this.#area = output.closest(".jp-OutputArea")!;
    this.#rerun = rerun;
    this.#draw = draw;
    this.#status.role = "status";
    output.append(this.#status, this.#results);
  }

  /** Adds knobs, or replaces those with the same labels. */
  add(...knobs: readonly Knob[]): void {
    for (const knob of knobs) this.#knobs.set(knob.label, knob);
    this.#draw([...this.#knobs.values()], this.#values);
  }

  /** Of the changes that are made during a run, only the latest is run afterwards. */
  async turn(label: string, value: KnobValue): Promise<void> {
    this.#values = { ...this.#values, [label]: value };
    this.add();
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (let shown; shown !== this.#values;) await this.#run((shown = this.#values));
    this.#isRunning = false;
  }

  async #run(values: KnobValues): Promise<void> {
    const slow = setTimeout(() => (this.#status.textContent = "Running…"), 500);
    try {
      const outputs = await rerunCell(this.#rerun, values);
      // One knob's range may depend on another's value. A cell that fails may not have reached all of its knobs.
      if (!outputs.some((output) => output.output_type === "error")) this.#knobs.clear();
      this.add(...knobsIn(outputs));
      (this.#show ??= outputView(this.#area, this.#results))(outputs.filter((output) => !knobOf(output)));
      for (const child of this.#area.children)
        if (!child.contains(this.#results)) (child as HTMLElement).style.display = "none";
      this.#status.textContent = "";
    } catch (error) {
      this.#status.textContent = `The output could not be updated. ${(error as Error).message}`;
    } finally {
      clearTimeout(slow);
    }
  }
}
