import { createContext, runInContext } from "node:vm";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Cell } from "../../../src/grader/prepare/cells.ts";
import { notebookProgram } from "../../../src/grader/prepare/notebook-program.ts";

/** The program of an exercise that asks for a function `solve`. */
const programOf = (...cells: readonly (string | Partial<Cell>)[]) =>
  notebookProgram({
    cells: cells.map((cell, nth) => ({
      number: nth + 1,
      source: "",
      count: null,
      exercise: null,
      ...(typeof cell === "string" ? { source: cell } : cell),
    })),
    exports: ["solve"],
    modules: ["paxoslab/core"],
  });

const answerOf = (...cells: readonly (string | Partial<Cell>)[]): unknown =>
  runInContext(`"use strict"; { ${programOf(...cells).text} solve(); }`, createContext());

const solve = "function solve() { return 1; }";

describe("the program extracted from a notebook", () => {
  it("has the statements that the solution needs, with their comments, and knows where each line comes from", () => {
    const program = programOf(
      'import { broadcast, withNode as add } from "paxoslab/core";\nimport { plot } from "paxoslab/figures";',
      "const state = await plot();\n\n// Adds the leader.\nconst helper = (state: number[]) => add(state, 0)",
      "export function solve() {\n  return helper([]);\n}\nsolve()",
    );
    expect(program.text).toMatchInlineSnapshot(`
      "import { withNode as add } from "paxoslab/core";
      // Adds the leader.
      const helper = (state: number[]) => add(state, 0);
      export function solve() {
        return helper([]);
      }
      "
    `);
    expect(program.lines.map(({ cell, line }) => `${cell}:${line}`).join(" ")).toBe(
      "1:1 2:3 2:4 3:1 3:2 3:3",
    );
    expect(program.choices).toEqual([]);
  });

  it.each([
    `%%time\n${solve}`,
    `%types off\n%%time\n${solve}`,
    `%npm install lodash\n${solve}`,
    `!ls data\n${solve}\n!echo the end`,
    `%%time\r\n${solve}\r\n`,
    `${solve}\ndisplay(solve());\nclearOutput();`,
    `${solve}\nawait study.check("solve", { solve });`,
    `${solve}\nconst result = solve(); if (result !== 2) throw new Error("wrong");`,
    `${solve}\n{ answer: solve(), again: solve() }`,
    `import * as tslab from "tslab";\n${solve}\ntslab.display.text(solve());`,
  ])("leaves out magics, displays and experiments: %j", (source) => {
    expect(programOf(source).text).toBe(`${solve}\n`);
  });

  it("ignores what the solution's own functions display", () => {
    expect(answerOf("function solve() { display(md`*here*`).update(2); return 1; }")).toBe(1);
  });

  it("keeps a line of a string that looks like a magic", () => {
    expect(answerOf("const solve = () => `a\n%npm b\n!c`;")).toBe("a\n%npm b\n!c");
  });

  it.each([
    "table.set(1, 2);",
    "for (const key of [1]) table.set(key, 2);",
    "function fill() { table.set(1, 2); }\nfill();",
    "function fill(map) { map.set(1, 2); }\nfill(table);",
  ])("includes statements that mutate the solution's data: %j", (change) => {
    expect(answerOf(`const table = new Map();\n${change}`, "const solve = () => table.get(1);")).toBe(2);
  });

  it("omits statements that only call the solution", () => {
    expect(answerOf("let calls = 0;\nconst solve = () => ++calls;", "solve();\nsolve();")).toBe(1);
  });

  it("accepts a function that is exported under the name that the exercise asks for", () => {
    expect(answerOf("const mine = () => 1;\nexport { mine as solve };")).toBe(1);
  });

  it("is incomplete if the function is only imported", () => {
    expect(programOf('import { solve } from "paxoslab/core";').isComplete).toBe(false);
  });
});

describe("when a notebook defines a name several times", () => {
  const [first, second] = ["const solve = () => 1;", "const solve = () => 2;"];

  it("the last one counts, and the choice is reported", () => {
    expect(answerOf({ source: first, exercise: "this" }, second)).toBe(2);
    expect(programOf(first, second).choices).toEqual([
      "The definition of solve in cell 2 was graded, not the one in cell 1.",
    ]);
  });

  it("identical definitions are not reported as a choice", () => {
    expect(programOf(first, first)).toMatchObject({ text: `${first}\n`, choices: [] });
  });

  it("the one that ran last counts, wherever it is on the page", () => {
    expect(answerOf({ source: first, count: 9 }, { source: second, count: 4 })).toBe(1);
    expect(answerOf({ source: first, count: 9 }, { source: second, count: null })).toBe(1);
  });

  it("one with a syntax error does not count, as in the kernel", () => {
    expect(programOf(first, "const solve = () => {")).toMatchObject({
      text: `${first}\n`,
      choices: [
        "The definition of solve in cell 1 was graded, not the one in cell 2, which does not compile.",
      ],
    });
  });

  it("those of another exercise do not replace the solution's", () => {
    const other = 'import { solve } from "paxoslab/core";\nconst helper = 2;';
    const own = "const helper = 1;\nconst solve = () => helper;";
    expect(answerOf(own, { source: other, exercise: "other" })).toBe(1);
  });

  it("an earlier one stays if a value was computed from it", () => {
    expect(answerOf(solve, "const old = solve;", "function solve() { return old() + 10; }")).toBe(11);
  });
});

it("the program extracted from a random notebook gives the same result as running all cells", async () => {
  const variable = fc.constantFrom("a", "b", "c");
  const term = fc.oneof(variable, fc.constantFrom("f()", "1", "2", "3"));
  const statement = fc.oneof(
    fc.tuple(variable, term, term).map(([name, x, y]) => `let ${name} = ${x} * 3 + ${y};`),
    fc.tuple(variable, term).map(([name, x]) => `${name} += ${x};`),
    fc.tuple(variable, variable).map(([x, y]) => `function f() { return ${x} * 5 + ${y}; }`),
    fc.tuple(term, term).map(([x, y]) => `function solve() { return ${x} * 7 + ${y}; }`),
    fc.constant("display(solve());"),
  );
  const start = ["let a = 1, b = 2;", "let c = 3;", "function f() { return 4; }", solve];
  // In the kernel, an initialiser cannot read the name that it declares.
  const isValid = (code: string): boolean => !/^let (\w) = .*(?:\b\1\b|f\(\))/.test(code);
  await fc.assert(
    fc.property(fc.array(statement.filter(isValid), { minLength: 4, maxLength: 12 }), (more) => {
      const cells = [...start, ...more];
      const kernel = createContext({ display: () => undefined });
      for (const cell of cells) runInContext(cell.replace(/^let/, "var"), kernel);
      expect(answerOf(...cells)).toBe(runInContext("solve()", kernel));
    }),
    { seed: 1, numRuns: 50 },
  );
});
