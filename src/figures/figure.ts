import type { Config, Data, Layout } from "plotly.js";

/**
 * A figure as plain data, which can be stored, compared and displayed by any host. Every figure has a `title`, and
 * an `alt` description for readers who cannot see it.
 */
export type Figure = PlotlyFigure | SpaceTimeFigure | TimelineFigure | LogFigure | TreeFigure | TableFigure;

/** A chart, given as the `data`, `layout` and `config` that plotly.js expects. */
export interface PlotlyFigure {
  readonly kind: "plotly";
  readonly title: string;
  readonly alt: string;
  readonly data: readonly Data[];
  readonly layout: Partial<Layout>;
  readonly config: Partial<Config>;
}

/** A figure that is rendered as SVG, with a version in plain text for terminals. */
interface Drawing<Kind extends string> {
  readonly kind: Kind;
  readonly title: string;
  readonly alt: string;
  /** The drawing; needs no script. */
  readonly svg: string;
  /** What the drawing shows, as lines of text. */
  readonly text: string;
}

/** Nodes as lanes, messages as arrows between them. */
export interface SpaceTimeFigure extends Drawing<"space-time"> {
  /** Why the run made no (further) progress, if it stalled. */
  readonly outcome?: string;
  /** Whether the lab can let the reader edit the run; see `whatIf` in the simulator. */
  readonly isChangeable?: boolean;
}

/** Clients as lanes, their calls as bars from invocation to return. */
export interface TimelineFigure extends Drawing<"timeline"> {}

/** Nodes as rows, the slots of their logs as columns. */
export interface LogFigure extends Drawing<"log"> {}

/** A tree of blocks, each linked to its parent. */
export interface TreeFigure extends Drawing<"tree"> {}

/** Acceptors as rows, ballots as columns. */
export interface SheetFigure extends Drawing<"sheet"> {}

/** A figure of rows and columns, as `table` returns it. */
export interface TableFigure {
  readonly kind: "table";
  readonly title: string;
  readonly alt: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

/** The contents of one cell of a table. */
export type Cell = string | number;
