import { readFile } from "node:fs/promises";
import { Command } from "commander";
import { describe, expect, it } from "vitest";
import { addGradeCommand } from "../../src/grader/commands/grade.ts";
import { formats, defaultLimits } from "../../src/grader/index.ts";

const read = async (name: string): Promise<string> =>
  readFile(new URL(`../../docs/${name}.md`, import.meta.url), "utf8");
const page = await read("grading");
const subpages = await Promise.all(["submissions", "platforms", "copies", "custom-exercises"].map(read));

const program = new Command();
addGradeCommand(program);
const options = program.commands[0]!.options.map(({ long }) => long);

describe("docs/grading.md", () => {
  it("mentions, with its subpages, exactly the options of `grade`", () => {
    const text = [page, ...subpages].join("\n");
    const named = [...text.matchAll(/--[a-z][a-z-]+/g)].map(([option]) => option);
    expect(new Set(named)).toEqual(new Set(options));
  });

  it("states the default limits on processor time", () => {
    const [call, answering, whole] = [defaultLimits.call, defaultLimits.answering, defaultLimits.whole].map(
      (limit) => `${limit / 1_000} seconds`,
    );
    const [line = ""] = /^.*processor time.*\d+ seconds.*$/im.exec(page) ?? [];
    expect(line.match(/\d+ seconds/g)).toEqual([call, answering, whole]);
  });

  it("lists every report format", () => {
    const section = page.split("\n## ").find((text) => text.startsWith("Formats"))!;
    const rows = [...section.matchAll(/^\| `(\w+)` \|/gm)].map(([, name]) => name);
    expect(new Set(rows)).toEqual(new Set(formats));
  });
});
