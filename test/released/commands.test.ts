/** Scripts depend on the commands and flags of the last release, which `commands.txt` lists. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Command } from "commander";
import { describe, expect, it } from "vitest";
import { newProgram } from "../../src/cli/main.ts";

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
  // Only the help knows --help.
  const options = command.createHelp().visibleOptions(command);
  const option = options.find(({ long, short }) => word === long || word === short);
  if (option === undefined) return false;
  const [value] = others;
  if (value === undefined) return !option.required;
  if (value === "[value]") return option.optional;
  const takesValue = option.required || option.optional;
  return takesValue && (value === "<value>" || (option.argChoices ?? [value]).includes(value));
}
