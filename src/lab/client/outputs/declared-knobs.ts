import { type Knob, knobMime } from "../../../figures/index.ts";
import type { Output } from "../../host/lessons.ts";

/** The knob that an output declares, or null for an ordinary output. */
export function knobOf(output: Output): Knob | null {
  if (output.output_type !== "display_data") return null;
  return (output.data[knobMime] as Knob | undefined) ?? null;
}

/** The knobs that a cell declares, deduplicated by label. */
export function knobsIn(outputs: readonly Output[]): readonly Knob[] {
  const knobs = new Map<string, Knob>();
  for (const output of outputs) {
    const knob = knobOf(output);
    if (knob) knobs.set(knob.label, knob);
  }
  return [...knobs.values()];
}
