import { describe, expect, it } from "vitest";
import { withParameters, type Notebook } from "../../../src/kernel/ipynb/index.ts";

function notebookOf(...cells: readonly (readonly [source: string, ...tags: string[]])[]): Notebook {
  return {
    nbformat: 4,
    nbformat_minor: 5,
    metadata: {},
    cells: cells.map(([source, ...tags], index) => ({
      cell_type: "code",
      id: `c${index}`,
      metadata: { tags },
      source,
      execution_count: null,
      outputs: [],
    })),
  };
}

/** What the cell with the parameters says, without its first line. */
function setBy(declaration: string, ...given: readonly string[]): string | undefined {
  const parameters = given.map((each) => {
    const [name = "", ...text] = each.split("=");
    return { name, text: text.join("=") };
  });
  const { notebook } = withParameters(notebookOf([declaration, "parameters"]), parameters);
  return notebook.cells[1]?.source.replace("// Parameters\n", "");
}

describe("withParameters keeps a parameter's type", () => {
  it.each([
    ["const n = 3", "n=5", "const n: number = 5;"],
    ["let name = 'A', n = -1", "name=5", `let name: string = "5";`],
    [`let mode: "fast" | "slow" = "slow"`, "mode=fast", `let mode: "fast" | "slow" = "fast";`],
    ["export const wards: readonly string[] = []", `wards=["A"]`, `const wards: readonly string[] = ["A"];`],
    ["let isDry = false", "isDry=true", "let isDry: boolean = true;"],
    ["let big = 1n", "big=12345678901234567890", "let big: bigint = 12345678901234567890n;"],
    ["let options = { a: 1 }", `options={"a": 2}`, `let options = {"a":2};`],
    ["let note = ''", 'note=a=b"`${c}', `let note: string = "a=b\\"\`\${c}";`],
    ["let n = 3", "n=many", `let n: number = "many";`],
  ])("%s, given %s", (declaration, given, line) => {
    expect(setBy(declaration, given)).toBe(line);
  });
});

it("withParameters injects its cell after the defaults, replacing one from an earlier run", () => {
  const notebook = notebookOf(
    ["1"],
    ["let n = 1", "parameters"],
    ["let n = 9", "injected-parameters"],
    ["n"],
  );
  const { notebook: changed, warnings } = withParameters(notebook, [{ name: "n", text: "5" }]);
  expect(changed.cells.map(({ source }) => source)).toEqual([
    "1",
    "let n = 1",
    "// Parameters\nlet n: number = 5;",
    "n",
  ]);
  expect(changed.cells[2]).toMatchObject({
    id: expect.any(String),
    metadata: { tags: ["injected-parameters"] },
  });
  expect(warnings).toEqual([]);
});

it("withParameters warns about a missing parameters cell and an undeclared parameter", () => {
  const [n] = [{ name: "n", text: "5" }];
  const without = withParameters(notebookOf(["n"]), [n]);
  expect(without.notebook.cells.map(({ source }) => source)).toEqual(["// Parameters\nlet n = 5;", "n"]);
  expect(without.warnings).toEqual([expect.stringContaining(`no cell tagged "parameters"`)]);
  const other = withParameters(notebookOf(["let m = 1", "parameters"]), [n]);
  expect(other.warnings).toMatchInlineSnapshot(`
    [
      "does not declare "n" in its cell tagged "parameters".",
    ]
  `);
});
