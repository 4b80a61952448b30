/**
 * What released versions offer stays: programs, notebooks and scripts depend on it. The folder `exports` has all released names, a
 * file for each entry point of the package, and `commands.txt` the commands with their flags. Each release adds its own; none is
 * ever taken away. `npm run types` checks the types among the names.
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { describe, expect, it } from "vitest";
import { sourceOf } from "../support/source-of.ts";
import { newProgram } from "../../src/cli/main.ts";

const entryPoints = globSync("**/*.ts", { cwd: join(import.meta.dirname, "exports") }).map((file) =>
  file.replaceAll("\\", "/").replace(/\.ts$/, ""),
);

describe.each(entryPoints)("released entry point %s", (entryPoint) => {
  it("still exports each value", async () => {
    const values = (await import(join(import.meta.dirname, "exports", `${entryPoint}.ts`))) as Record<
      string,
      unknown
    >;
    const missing = Object.keys(values).filter((name) => values[name] === undefined);
    expect(missing).toEqual([]);
  });

  it("is exported by package.json", () => {
    expect(existsSync(sourceOf(entryPoint === "index" ? "paxoslab" : `paxoslab/${entryPoint}`))).toBe(true);
  });
});

describe("released commands", () => {
  const lines = readFileSync(join(import.meta.dirname, "commands.txt"), "utf8")
    .trim()
    .split("\n");

  it("are accepted with each of their flags", () => {
    const program = newProgram();
    expect(lines.filter((line) => !accepts(program, line.split(" ")))).toEqual([]);
  });
});

/** Looks the words up without running anything: commands first, then perhaps a flag and its value. */
function accepts(command: Command, [word, ...others]: readonly string[]): boolean {
  if (word === undefined) return true;
  if (!word.startsWith("-")) {
    const inner = command.commands.find((candidate) => candidate.name() === word);
    return inner !== undefined && accepts(inner, others);
  }
  // Deprecated flags may be hidden, and only the help knows --help.
  const options = [...command.options, ...command.createHelp().visibleOptions(command)];
  const option = options.find(({ long, short }) => word === long || word === short);
  if (option === undefined) return false;
  const [value] = others;
  if (value === undefined) return !option.required;
  if (value === "[value]") return option.optional;
  const takesValue = option.required || option.optional;
  return takesValue && (value === "<value>" || (option.argChoices ?? [value]).includes(value));
}
