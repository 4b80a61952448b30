import { describe, expect, it } from "vitest";
import { MagicError, codeOf, readMagics } from "../../../src/kernel/service/magics.ts";
import { initialTypesMode } from "../../../src/kernel/service/types-mode.ts";

describe("readMagics with a line that starts with !", () => {
  it.each([
    ["!npm install lodash", "npm install lodash"],
    ["!ls -l", "ls -l"],
    ["! ./run.sh | head", "./run.sh | head"],
    ["// first\n!pwd\nconst x = 1", "pwd"],
  ])("extracts the leading shell command from %j", (source, command) => {
    const { commands, runnable } = readMagics(source);
    expect(commands).toEqual([{ command, mayFail: true }]);
    expect(runnable).toBe(source.replace(/^!.*/m, (line) => " ".repeat(line.length)));
  });

  it("turns a command after other code into a shell call in place", () => {
    const { commands, code, runnable } = readMagics("const x = 1\n!echo it's done\nx");
    expect(commands).toEqual([]);
    expect(code).toBe(`const x = 1\n${" ".repeat(15)}\nx`);
    expect(runnable).toBe(`const x = 1\nawait __kernel__.shell("echo it's done");\nx`);
  });

  it.each([
    ["a variable", "!done"],
    ["a global function", "!isNaN(1)"],
    ["a keyword", "!function () {}()"],
    ["a regular expression", "!/a/.test('a')"],
    ["brackets", "!(1 > 2)"],
    ["the middle of an expression", "const x = 1 &&\n!other"],
    ["the middle of a string", "const css = `\n!important`"],
  ])("does not see a command in the case of %s", (_, source) => {
    const { commands, runnable } = readMagics(source, (name) => name === "done");
    expect([commands, runnable]).toEqual([[], source]);
  });
});

it("readMagics accepts leading %%time and %types in either order, and keeps line numbers", () => {
  for (const source of ["%%time\n%types warn\nx", "%types warn\n%%time\nx"]) {
    expect(readMagics(source)).toMatchObject({ isTimed: true, types: { mode: "warn" } });
    expect(codeOf(source)).toMatch(/^ +\n +\nx$/);
  }
  expect(readMagics("x\n%%time")).toMatchObject({ isTimed: false });
});

it("readMagics lists the supported magics when given an unknown one", () => {
  expect(() => readMagics("%matplotlib inline")).toThrow(
    new MagicError(
      `Unknown magic "%matplotlib inline". This kernel supports %types, %%time, %npm and !command.`,
    ),
  );
});

it("readMagics extracts %npm and %pnpm lines, except inside template literals", () => {
  expect(readMagics("%npm install a\nimport a from 'a'\n%pnpm add b \na % npm")).toMatchObject({
    commands: [{ command: "npm install a" }, { command: "pnpm add b" }],
    code: "              \nimport a from 'a'\n            \na % npm",
  });
  const code = "md`Run this:\n%npm install a\n`";
  expect(readMagics(code)).toMatchObject({ commands: [], code });
});

describe("readMagics with %types", () => {
  it.each([
    ["%types warn", "warn", "           "],
    ["%types off\nconst x = 1;", "off", "          \nconst x = 1;"],
    ["\n  %types error\nx", "error", "\n              \nx"],
    ["%types", undefined, "      "],
  ])("%j selects the mode %s", (source, mode, rest) => {
    expect(readMagics(source)).toMatchObject({ types: { mode }, code: rest });
  });

  it.each(["const x = 1", "x\n%types warn", "a %types", ""])("%j is ordinary code", (source) => {
    expect(readMagics(source).types).toBeUndefined();
  });

  it("lists the valid modes when given an unknown one", () => {
    expect(() => readMagics("%types sometimes")).toThrow(
      new MagicError(`%types takes one of hint, error, warn, off, not "sometimes".`),
    );
  });
});

it("initialTypesMode reads PAXOSLAB_KERNEL_TYPES, and warns about an invalid value", () => {
  const problems: string[] = [];
  const mode = (value?: string): string =>
    initialTypesMode({ PAXOSLAB_KERNEL_TYPES: value }, (sentence) => problems.push(sentence));
  expect([mode(), mode("warn"), mode("never")]).toEqual(["hint", "warn", "hint"]);
  expect(problems).toMatchInlineSnapshot(`
    [
      "PAXOSLAB_KERNEL_TYPES must be one of hint, error, warn, off, not "never"; ignored.",
    ]
  `);
});
