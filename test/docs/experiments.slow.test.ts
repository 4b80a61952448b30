import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { commandsIn, expectOutput } from "./transcript.ts";

it("the commands of docs/experiments.md print what it shows", ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), "experiments-page-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const commands = commandsIn("docs/experiments.md");
  expect(commands).toHaveLength(2);
  for (const { args, output } of commands)
    expect(expectOutput({ args: [...args, "--no-cache"], output }, folder)).toBe(0);
}, 120_000);
