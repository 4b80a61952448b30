import { textWidth } from "../space-time/svg.ts";
import type { Bar, HistoryFault, HistoryView } from "./view.ts";

/** The position of a bar, in pixels. */
export interface PlacedBar {
  readonly bar: Bar;
  readonly left: number;
  readonly right: number;
  /** The vertical centre. */
  readonly y: number;
  /** Its label may use the horizontal range from `roomFrom` to `roomTo`. */
  readonly roomFrom: number;
  readonly roomTo: number;
  /** The position of its linearization point, if it has one. */
  readonly pointX: number | null;
}

/** A fault as a band, in pixels. */
export interface PlacedFault {
  readonly fault: HistoryFault;
  readonly left: number;
  readonly right: number;
  /** The baseline of its label. */
  readonly y: number;
  /** The width available for its label. */
  readonly room: number;
}

export interface Layout {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly bars: readonly PlacedBar[];
  readonly faults: readonly PlacedFault[];
  readonly lanes: readonly { readonly client: number; readonly y: number }[];
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
}

const rowHeight = 44;
const faultHeight = 16;

export function layOut(view: HistoryView, below: number): Layout {
  const longest = Math.max(0, ...view.clients.map((client) => textWidth(view.nameOf(client), 12)));
  const left = view.isNarrow ? 10 : Math.min(170, longest + 38);
  const right = view.width - (view.isNarrow ? 10 : 28);
  const spans = [...view.bars, ...view.faults];
  const times = [...new Set(spans.flatMap(({ from, to }) => (to === null ? [from] : [from, to])))].sort(
    (a, b) => a - b,
  );
  const { x, step } = scaleOf(times, left + 14, right - 14, view.isLinear);
  const rows = rowsOf(view);
  const top = below + 6;
  const firstRow = top + 36 + faultHeight * view.faults.length;
  const yOf = (row: number): number => firstRow + rowHeight * row;
  const pointX = placeLinearizationPoints(view, x, step);
  const bars = rows.flatMap((row, index) =>
    row.bars.map((bar, position): PlacedBar => {
      const next = row.bars[position + 1];
      return {
        bar,
        left: x(bar.from),
        // An instantaneous call is widened so that its linearization point lies inside the bar.
        right: bar.to === null ? right : Math.max(x(bar.to), x(bar.from) + 0.85 * step),
        y: yOf(index),
        roomFrom: view.isNarrow ? left + 6 : x(bar.from),
        roomTo: next === undefined ? right : x(next.from) - 6,
        pointX: pointX.get(bar) ?? null,
      };
    }),
  );
  return {
    left,
    right,
    top,
    bottom: yOf(rows.length - 1) + 26,
    bars,
    faults: view.faults.map((fault, position) => {
      const start = x(fault.from);
      const end = fault.to === null ? right : Math.max(x(fault.to), start + 3);
      return { fault, left: start, right: end, y: top + 12 + faultHeight * position, room: right - start };
    }),
    lanes: rows.map(({ client }, index) => ({ client, y: yOf(index) })),
    ticks: dropOverlappingTicks(times.map((time) => ({ x: x(time), label: formatTime(time) }))),
  };
}

interface Scale {
  readonly x: (time: number) => number;
  /** The width of an instantaneous call. */
  readonly step: number;
}

function scaleOf(times: readonly number[], from: number, to: number, isLinear: boolean): Scale {
  if (isLinear) {
    const [first = 0, last = first] = [times[0], times.at(-1)];
    // Reserve 70 pixels for the label of a call that starts at the very end.
    const perUnit = (to - from - 70) / Math.max(1e-9, last - first);
    return { x: (time) => from + perUnit * (time - first), step: 18 };
  }
  const step = (to - from) / Math.max(1, times.length);
  const stepOf = new Map(times.map((time, index) => [time, index]));
  return { x: (time) => from + step * (stepOf.get(time) ?? 0), step };
}

/** Drops ticks whose labels would overlap the previous one. */
function dropOverlappingTicks(ticks: Layout["ticks"]): Layout["ticks"] {
  const kept: Layout["ticks"][number][] = [];
  for (const tick of ticks) {
    const room = tick.x - (kept.at(-1)?.x ?? -Infinity);
    if (room >= textWidth(tick.label, 11) + 8) kept.push(tick);
  }
  return kept;
}

/** Three decimals are enough in any unit. */
export const formatTime = (time: number): string => String(Math.round(time * 1_000) / 1_000);

interface Row {
  readonly client: number;
  readonly bars: Bar[];
}

/** Gives each client a row, plus extra rows for overlapping calls. On a narrow screen, every call has its own row. */
function rowsOf({ clients, bars, isNarrow }: HistoryView): readonly Row[] {
  if (isNarrow) return bars.map((bar) => ({ client: bar.client, bars: [bar] }));
  return clients.flatMap((client) => {
    const rows: Row[] = [];
    for (const bar of bars) {
      if (bar.client !== client) continue;
      const free = rows.find((row) => (row.bars.at(-1)!.to ?? Infinity) <= bar.from);
      if (free !== undefined) free.bars.push(bar);
      else rows.push({ client, bars: [bar] });
    }
    return rows;
  });
}

/** Linearization points at the same moment are drawn side by side, in their order. */
function placeLinearizationPoints(
  { bars }: HistoryView,
  x: (time: number) => number,
  step: number,
): ReadonlyMap<Bar, number> {
  const inOrder = bars.filter(({ point }) => point !== null).sort((a, b) => a.point!.rank - b.point!.rank);
  const atMoment = Map.groupBy(inOrder, ({ point }) => point!.at);
  return new Map(
    [...atMoment].flatMap(([at, simultaneous]) =>
      simultaneous.map(
        (bar, index) => [bar, x(at) + (step * (index + 1)) / (simultaneous.length + 1)] as const,
      ),
    ),
  );
}
