import {
  fileLimits,
  formatMegabytes,
  LimitError,
  maxJsonValues,
  requireCount,
} from "../../platform/files/limits.ts";

const maxCells = 100_000;

/**
 * Checks that a notebook will still be within the limits after it is saved. Jupyter's layout indents every value and
 * stores each line of a string as a separate value, so a compact file can grow a hundredfold.
 *
 * @param notebook the parsed JSON, whose nesting depth has already been checked.
 * @throws LimitError
 */
export function requireWritable(path: string, notebook: unknown, cells: number): void {
  requireCount(path, cells, maxCells, "cells");
  let [values, bytes] = [0, 0];
  const addLine = (depth: number): void => {
    values += 1;
    bytes += depth + ",\n".length;
    if (values <= maxJsonValues && bytes <= fileLimits.notebook.bytes) return;
    const limit =
      values > maxJsonValues
        ? `${maxJsonValues.toLocaleString("en")} lines`
        : formatMegabytes(fileLimits.notebook.bytes);
    throw new LimitError(path, `saved in Jupyter's layout, it would exceed the limit of ${limit}`);
  };
  const add = (value: unknown, depth: number): void => {
    if (typeof value === "string") {
      bytes += value.length;
      while (innerLineBreak.test(value)) addLine(depth);
    } else if (typeof value === "object" && value !== null) {
      const inner = Object.values(value);
      // The closing bracket is indented too.
      if (inner.length > 0) bytes += depth;
      for (const child of inner) add(child, depth + 1);
    }
    addLine(depth);
  };
  // oxlint-disable-next-line no-control-regex -- The line breaks of `splitLines`.
  const innerLineBreak = /(?:\n|\r(?!\n)|[\v\f\u001c-\u001e\u0085\u2028\u2029])(?!$)/g;
  add(notebook, 0);
}
