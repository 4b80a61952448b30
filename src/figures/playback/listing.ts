/** The data with which the player shows an attack on a lesson's listing. */
import { sameData } from "../../protocols/core/index.ts";
import type { Column, Sheet } from "../sheet/sheet.ts";

export interface Listing {
  /** The methods that run in some step. */
  readonly methods: readonly Method[];
  /** For each step, what its node ran. */
  readonly steps: readonly Handling[];
  /** The letter of the line that is struck out. */
  readonly struck?: string;
  /** The 1-based number of the first step that this line would have changed. */
  readonly turn?: number;
  /** A sentence that says which step of the proof fails in this run, and why. */
  readonly proofStep?: string;
  /** The vote sheet before the first step and after each one, if it takes the place of the stage. */
  readonly sheets?: StoredSheets;
}

export interface Method {
  readonly name: string;
  /** Its first line, up to the opening brace. */
  readonly head: string;
  readonly lines: readonly CodeLine[];
}

export interface CodeLine {
  readonly text: string;
  /** The level of indentation, which is 1 in the body of a method. */
  readonly depth: number;
  readonly letter?: string;
}

export interface Handling {
  /** The methods that were entered, in order, each with the indices of the lines that it reached. */
  readonly ran: readonly (readonly [method: string, lines: readonly number[]])[];
  /** Says what ran instead of the listing's own handler. */
  readonly remark?: string;
}

/** A step changes one column, so the frames refer to the distinct columns by index. */
export interface StoredSheets {
  readonly columns: readonly Column[];
  readonly frames: readonly (Omit<Sheet, "columns"> & { readonly columns: readonly number[] })[];
}

export function storedSheets(sheets: readonly Sheet[]): StoredSheets {
  const columns: Column[] = [];
  function indexOf(column: Column): number {
    const index = columns.findIndex((other) => sameData(other, column));
    return index === -1 ? columns.push(column) - 1 : index;
  }
  const frames = sheets.map(({ rows, slots, quorum, columns: own }) => ({
    rows,
    ...(slots && { slots }),
    ...(quorum !== undefined && { quorum }),
    columns: own.map(indexOf),
  }));
  return { columns, frames };
}

export function sheetAt({ columns, frames }: StoredSheets, step: number): Sheet {
  const frame = frames[step]!;
  return { ...frame, columns: frame.columns.map((index) => columns[index]!) };
}
