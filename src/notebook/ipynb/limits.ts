import { fileLimits, inMegabytes, LimitError, maxJsonValues, requireCount } from "../files/limits.ts";

const maxCells = 100_000;

/**
 * Checks that a notebook stays within the limits when it is saved. Jupyter's layout indents every value and stores every line
 * of a text as a value of its own, so a compact file can grow a hundredfold.
 *
 * @param notebook as parsed from JSON, with its nesting already checked.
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
        : inMegabytes(fileLimits.notebook.bytes);
    throw new LimitError(
      path,
      `saved in Jupyter's layout, it would have more than ${limit}, which is the limit`,
    );
  };
  const add = (value: unknown, depth: number): void => {
    if (typeof value === "string") {
      bytes += value.length;
      while (innerLineBreak.test(value)) addLine(depth);
    } else if (typeof value === "object" && value !== null) {
      const inner = Object.values(value);
      // The closing bracket is indented too.
      if (inner.length > 0) bytes += depth;
      for (const one of inner) add(one, depth + 1);
    }
    addLine(depth);
  };
  // oxlint-disable-next-line no-control-regex -- The line breaks of `splitLines`.
  const innerLineBreak = /(?:\n|\r(?!\n)|[\v\f\u001c-\u001e\u0085\u2028\u2029])(?!$)/g;
  add(notebook, 0);
}
