import type { ProtocolTypes } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import type { LogFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { withExplanation } from "../words.ts";
import { formatCount } from "../../text/index.ts";
import { drawLogs } from "./draw.ts";
import { paxosLogTerms, type LogOptions } from "./options.ts";
import { formatLogs, describePanel } from "./cells.ts";
import { panelsOf, type LogDrawing } from "./view.ts";

export {
  type LogReader,
  type LogOnDisk,
  type LogEntry,
  type LogOptions,
  type SlotSpan,
  type Moment,
  type LogTerms,
  raftLogTerms,
} from "./options.ts";

/** The number of slots drawn by default. */
const maxSlots = 24;

/**
 * Draws a replicated log with a row for each node and a column for each slot, at one or more moments of a trace.
 * Each cell shows the entry in the node's stable storage, and whether the node knows that it is chosen.
 *
 * @throws RangeError if there are no slots from `options.from` to `options.to`.
 */
export function logFigure<V extends ProtocolTypes, Command>(
  trace: Trace<V>,
  options: LogOptions<V, Command>,
): LogFigure {
  const panels = panelsOf(trace, options);
  const to = options.to ?? Math.max(0, ...panels.map(({ end }) => end - 1));
  const from = options.from ?? Math.max(0, to - maxSlots + 1);
  if (from > to) throw new RangeError(`logFigure: there are no slots from ${from} to ${to}.`);
  const { speech: terms = paxosLogTerms } = options;
  const drawing: LogDrawing<Command> = {
    title: options.title ?? `${trace.protocol}, seed ${trace.seed}: the log of each node`,
    subtitle: withExplanation(trace, options.subtitle),
    alt:
      `The logs of ${formatCount(trace.names.length, "node")}, ${terms.places} ${from + terms.first} to ${to + terms.first}, at ${formatCount(panels.length, "moment")}. ` +
      withExplanation(trace, panels.map((panel) => describePanel(panel, terms)).join(" ")),
    panels,
    from,
    to,
    names: trace.names,
    speech: terms,
    words: options.words ?? ((command) => JSON.stringify(command)),
    hasChosen: options.quorums !== undefined,
    spans: options.spans ?? [],
    width: options.width ?? 960,
    columns: options.columns ?? 1,
  };
  const { title, alt } = drawing;
  return displayable({ kind: "log", title, alt, svg: drawLogs(drawing), text: formatLogs(drawing) }, () =>
    drawLogs({ ...drawing, columns: 1 }, true),
  );
}
