import { describe, expect, it } from "vitest";
import { serializeNotebook, type CodeCell, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { byCells, isAsHandedOut } from "../../../src/lab/server/lessons/by-cells.ts";
import { digestOf } from "../../../src/judge/study/stubs.ts";

const printed = (text: string) => [{ output_type: "stream", name: "stdout", text } as const];

function lesson(change: Partial<CodeCell> = {}, language = "text/x.typescript"): string {
  const cell: CodeCell = {
    id: "a",
    cell_type: "code",
    source: "1",
    metadata: {},
    outputs: [],
    execution_count: null,
    ...change,
  };
  const metadata = { language_info: { name: "typescript", mimetype: language } };
  return serializeNotebook({ nbformat: 4, nbformat_minor: 5, metadata, cells: [cell] } satisfies Notebook);
}

const [first, next] = [lesson(), lesson({ source: "2" })];
const opened = lesson({}, "text/typescript");
const run = lesson({ execution_count: 1, outputs: printed("mine") });

describe("when the course has changed a lesson, a copy", () => {
  it.each([
    ["that was never opened", "outdated", first],
    ["that was opened", "outdated", opened],
    ["that was run", "outdated", run],
    [
      "that was unfolded and inspected",
      "outdated",
      lesson({ metadata: { jupyter: {}, tags: [], slideshow: { slide_type: "" } } }),
    ],
    ["with other code", "edited", lesson({ source: "1 " })],
    ["with a tag", "edited", lesson({ metadata: { tags: ["mine"] } })],
    ["with a slide type", "edited", lesson({ metadata: { slideshow: { slide_type: "skip" } } })],
    ["that is damaged", "edited", "{"],
  ])("%s is %s", (_, state, copy) => {
    expect(byCells.stateOf(copy, next, byCells.digestOf(first))).toBe(state);
  });

  it("from 0.4.0, which recorded the whole file, is outdated unless it was run or edited", () => {
    const copies = [first, opened, run, lesson({ source: "3" })];
    expect(copies.map((copy) => byCells.stateOf(copy, next, digestOf(first)))).toEqual([
      "outdated",
      "outdated",
      "edited",
      "edited",
    ]);
  });

  it("of unknown origin is kept", () => {
    expect(byCells.stateOf(first, next, undefined)).toBe("edited");
  });
});

it("new stored results replace the old ones, but not those of the learner's own run", () => {
  const redrawn = lesson({ outputs: printed("ours") });
  expect(byCells.stateOf(opened, first, byCells.digestOf(first))).toBe("current");
  expect(byCells.stateOf(opened, redrawn, byCells.digestOf(first))).toBe("outdated");
  expect(byCells.stateOf(run, redrawn, byCells.digestOf(first))).toBe("current");
});

it.each([
  ["its cells", byCells.digestOf(first), [true, true, false, false, false]],
  ["the whole file, as in 0.4.0", digestOf(first), [true, false, false, false, false]],
])(
  "isAsHandedOut rejects a copy that was run, edited or damaged, by the digest of %s",
  (_, recorded, expected) => {
    expect([first, opened, run, next, "{"].map((copy) => isAsHandedOut(copy, recorded))).toEqual(expected);
  },
);
