/** The outputs of a scene for which `show` is not enough. */
import type { Trace } from "../../engine/sim/index.ts";
import { show, spaceTime, type SpaceTimeOptions } from "../../figures/index.ts";

/** Where the lab stores a replacement for `spaceTime`, which replays a run with the faults that the reader has injected. */
const spaceTimeKey = Symbol.for("paxoslab.spaceTime");

/** Shows a space-time diagram into which the reader can inject faults. */
export function showSpaceTime(trace: Trace, options: SpaceTimeOptions): void {
  const draw = (Reflect.get(globalThis, spaceTimeKey) as typeof spaceTime | undefined) ?? spaceTime;
  show(draw(trace, options));
}

/** Prints a line of plain text, which `show` would render as Markdown. */
export function print(line: string): void {
  // oxlint-disable-next-line no-console -- every kernel turns this into the cell's output
  console.log(line);
}
