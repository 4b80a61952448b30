/** What every kind of sheet is laid out from, and what its layout says. */
import type { Frame } from "./marks.ts";
import type { Slot } from "./sheet.ts";

/** Where the boxes of a sheet go, in pixels. */
export interface SheetLayout {
  readonly width: number;
  readonly height: number;
  /** Where the names begin. */
  readonly inset: number;
  /** The indices of the columns that are drawn. */
  readonly shown: readonly number[];
  /** How many columns there was no room for. */
  readonly omitted: number;
  /** Where the pile begins, and how many thin columns it has room for. They are neither `shown` nor `omitted`. */
  readonly pile?: { readonly x: number; readonly pitch: number; readonly places: number };
  readonly names: readonly string[];
  readonly boxWidth: number;
  readonly boxHeight: number;
  /** The space between two columns, in the middle of which a promise is drawn. */
  readonly gap: number;
  /** Whether the columns are too narrow for words, so that values are drawn as shapes alone, and red marks have no label. */
  readonly isTight: boolean;
  /** Whether the columns of a log are too narrow for both a value's word and its shape. */
  readonly isNarrow?: boolean;
  /** The slots of a log wrap like lines of music. */
  readonly lines?: readonly Line[];
  /** If a figure of a log wraps, its unused slots get a few words instead of empty boxes. */
  readonly rest?: Slot | undefined;
  /** The sentences about the red marks of a log or of PBFT, wrapped to stand below the columns. */
  readonly notes?: readonly string[];
  readonly x: (column: number) => number;
  /** Measured from the top of the columns' heads in their line. With the number of rows, it gives the top of the feet. */
  readonly y: (row: number) => number;
  /** The box of a row in a column, or the column's head if the row is null. */
  readonly frameOf: (row: number | null, column: number) => Frame;
}

export interface Line {
  /** The top of its columns' heads. */
  readonly top: number;
  readonly panels: readonly Panel[];
}

/** A slot's columns, and after them a narrow one for what the nodes have applied. */
export interface Panel {
  readonly slot: Slot;
  readonly shown: readonly number[];
  readonly x: number;
  readonly width: number;
  /** The middle of its ballots' columns. */
  readonly middle: number;
}

export interface Page extends Pick<SheetLayout, "names" | "inset" | "boxHeight"> {
  /** Where the columns begin, and how much room they have. */
  readonly left: number;
  readonly room: number;
  readonly isLive: boolean;
}
