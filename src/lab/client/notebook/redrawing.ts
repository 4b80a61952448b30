/** Shows a cell's outputs for other values of its knobs. As in the lab, the notebook keeps the outputs that it had. */
import {
  knobMime,
  withKnobValues,
  type KnobValue,
  type KnobValues,
  type Rerun,
} from "../../../figures/index.ts";
import type { Output } from "../../host/lessons.ts";
import { execute } from "./kernel-socket.ts";

/** The knobs of one cell are separate outputs with separate scripts. They share one of these through the first of them. */
export class Redrawing {
  readonly #area: Element;
  readonly #rerun: Rerun;
  readonly #status = document.createElement("p");
  readonly #results = document.createElement("div");
  #values: KnobValues = {};
  #isRunning = false;

  /** @param area the element whose children are the cell's outputs. */
  constructor(area: Element, rerun: Rerun) {
    this.#area = area;
    this.#rerun = rerun;
    this.#status.role = "status";
  }

  /** Of the changes that are made during a run, only the latest is run afterwards. */
  async turn(label: string, value: KnobValue): Promise<void> {
    this.#values = { ...this.#values, [label]: value };
    if (this.#isRunning) return;
    this.#isRunning = true;
    const lastKnob = [...this.#area.querySelectorAll(".paxoslab-knob")].at(-1)!;
    if (this.#results.parentElement !== lastKnob) lastKnob.append(this.#status, this.#results);
    for (let shown; shown !== this.#values;) await this.#run((shown = this.#values));
    this.#isRunning = false;
  }

  async #run(values: KnobValues): Promise<void> {
    const slow = setTimeout(() => (this.#status.textContent = "Running…"), 500);
    try {
      const outputs = await execute(this.#rerun.kernel, withKnobValues(this.#rerun.code, values));
      const error = outputs.find((output) => output.output_type === "error");
      if (error) throw new Error(`${error.ename}: ${error.evalue}`);
      for (const child of this.#area.children)
        if (!child.querySelector(".paxoslab-knob")) (child as HTMLElement).style.display = "none";
      this.#results.replaceChildren(...outputs.flatMap(nodesOf));
      this.#status.textContent = "";
    } catch (error) {
      const why = (error as Error).message.replace(/\.?$/, ".");
      this.#status.textContent = `The figure could not be updated. ${why} After a restart, run the cells above, and then this one.`;
    } finally {
      clearTimeout(slow);
    }
  }
}

function nodesOf(output: Output): readonly Node[] {
  const data = "data" in output ? output.data : { "text/plain": "text" in output ? output.text : "" };
  if (knobMime in data) return [];
  const { "text/html": html, "image/svg+xml": svg, "image/png": png, "text/plain": text = "" } = data;
  // Unlike `innerHTML`, a fragment runs its scripts.
  if (html ?? svg)
    return [document.createRange().createContextualFragment(`<div>${(html ?? svg) as string}</div>`)];
  if (png) return [Object.assign(new Image(), { src: `data:image/png;base64,${png as string}`, alt: text })];
  const pre = Object.assign(document.createElement("pre"), { textContent: text });
  pre.style.cssText = "margin:0;white-space:pre-wrap";
  return text === "" ? [] : [pre];
}
