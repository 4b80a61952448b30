import { expect, test } from "vitest";
import { parseNotebook, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { outputDifferences } from "./output-differences.ts";

/** A notebook with one cell, which has these outputs. */
const showing = (...outputs: readonly object[]): Notebook =>
  parseNotebook(
    JSON.stringify({
      nbformat: 4,
      nbformat_minor: 5,
      metadata: {},
      cells: [
        {
          cell_type: "code",
          id: "search",
          metadata: {},
          execution_count: 1,
          source: "",
          outputs,
        },
      ],
    }),
    "one-cell.ipynb",
  );

const stream = (text: string, name = "stdout") => ({ output_type: "stream", name, text });
const display = (text: string) => ({
  output_type: "display_data",
  metadata: {},
  data: { "text/plain": text },
});
const printed = (text: string): Notebook => showing(stream(text));

const found = (states: number, rest: string): Notebook =>
  printed(`${states} unique states of 900 generated, depth 9, in ${rest}`);

const slow =
  "1.2 s (257 per second), 4.0 MB; the protocol's own code was called 2,497 times; 12 steps not taken, out of bounds.";
const fast =
  "90 ms, 3.9 MB; the protocol's own code was called 2,527 times; 9 steps not taken, out of bounds.";

test("outputDifferences ignores output that depends on the machine's speed", () => {
  expect(outputDifferences(found(310, slow), found(310, fast))).toEqual([]);
});

test("outputDifferences reports a different state count, unless the cell is exempt", () => {
  const [kernel, browser] = [found(310, slow), found(311, slow)];
  expect(outputDifferences(kernel, browser)).toEqual([
    expect.stringMatching(
      /^cell search, output 1: the kernel shows ".*310 unique.*, and the browser ".*311 unique/,
    ),
  ]);
  expect(outputDifferences(kernel, browser, new Set(["search"]))).toEqual([]);
});

test("outputDifferences ignores the last digits of a number, but not its eighth", () => {
  const kernel = printed("8.762160119728668");
  expect(outputDifferences(kernel, printed("8.762160119728664"))).toEqual([]);
  expect(outputDifferences(kernel, printed("8.762160219728668"))).toHaveLength(1);
});

test("outputDifferences ignores where finished progress has split the printed text, and no other split", () => {
  const [first, second] = [stream("held\n"), stream("violated\n")];
  const kernel = printed("held\nviolated\n");
  expect(outputDifferences(kernel, showing(first, display(""), second))).toEqual([]);
  expect(outputDifferences(kernel, showing(first, display("")))).toHaveLength(1);
  expect(outputDifferences(kernel, showing(first, display("310 states"), second))).toHaveLength(1);
  expect(outputDifferences(kernel, showing(first, stream("violated\n", "stderr")))).toHaveLength(1);
});
