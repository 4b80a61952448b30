import { describe, expect, it } from "vitest";
import { MagicError, codeOf, readMagics } from "../../../../src/notebook/kernel/service/magics.ts";
import { initialTypesMode } from "../../../../src/notebook/kernel/service/types-mode.ts";

describe("a line behind ! is a command", () => {
  it.each([
    ["!npm install lodash", "npm install lodash"],
    ["!ls -l", "ls -l"],
    ["! ./run.sh | head", "./run.sh | head"],
    ["// first\n!pwd\nconst x = 1", "pwd"],
  ])("%j, which runs before the rest", (source, command) => {
    const { commands, runnable } = readMagics(source);
    expect(commands).toEqual([{ command, mayFail: true }]);
    expect(runnable).toBe(source.replace(/^!.*/m, (line) => " ".repeat(line.length)));
  });

  it("in its turn further down", () => {
    const { commands, code, runnable } = readMagics("const x = 1\n!echo it's done\nx");
    expect(commands).toEqual([]);
    expect(code).toBe(`const x = 1\n${" ".repeat(15)}\nx`);
    expect(runnable).toBe(`const x = 1\nawait __kernel__.shell("echo it's done");\nx`);
  });

  it.each([
    ["a variable", "!done"],
    ["a global function", "!isNaN(1)"],
    ["a keyword", "!function () {}()"],
    ["a pattern", "!/a/.test('a')"],
    ["brackets", "!(1 > 2)"],
    ["the middle of an expression", "const x = 1 &&\n!other"],
    ["the middle of a text", "const css = `\n!important`"],
  ])("but not before %s", (_, source) => {
    const { commands, runnable } = readMagics(source, (name) => name === "done");
    expect([commands, runnable]).toEqual([[], source]);
  });
});

it("%%time and %types stand at the top, in any order; what follows stays where it is", () => {
  for (const source of ["%%time\n%types warn\nx", "%types warn\n%%time\nx"]) {
    expect(readMagics(source)).toMatchObject({ isTimed: true, types: { mode: "warn" } });
    expect(codeOf(source)).toMatch(/^ +\n +\nx$/);
  }
  expect(readMagics("x\n%%time")).toMatchObject({ isTimed: false });
});

it("lists the supported magics when given an unknown one", () => {
  expect(() => readMagics("%matplotlib inline")).toThrow(
    new MagicError(
      `Unknown magic "%matplotlib inline". This kernel supports %types, %%time, %npm and !command.`,
    ),
  );
});

it("the lines for package managers are taken out, unless they are text", () => {
  expect(readMagics("%npm install a\nimport a from 'a'\n%pnpm add b \na % npm")).toMatchObject({
    commands: [{ command: "npm install a" }, { command: "pnpm add b" }],
    code: "              \nimport a from 'a'\n            \na % npm",
  });
  const code = "md`Run this:\n%npm install a\n`";
  expect(readMagics(code)).toMatchObject({ commands: [], code });
});

describe("%types in the first line", () => {
  it.each([
    ["%types warn", "warn", "           "],
    ["%types off\nconst x = 1;", "off", "          \nconst x = 1;"],
    ["\n  %types error\nx", "error", "\n              \nx"],
    ["%types", undefined, "      "],
  ])("%j asks for %s", (source, mode, rest) => {
    expect(readMagics(source)).toMatchObject({ types: { mode }, code: rest });
  });

  it.each(["const x = 1", "x\n%types warn", "a %types", ""])("%j is only code", (source) => {
    expect(readMagics(source).types).toBeUndefined();
  });

  it("says what there is to choose from", () => {
    expect(() => readMagics("%types sometimes")).toThrow(
      new MagicError(`%types takes one of hint, error, warn, off, not "sometimes".`),
    );
  });
});

it("the environment sets the mode to begin with", () => {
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
