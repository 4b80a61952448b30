/** Runs the commands that a page of the manual shows in `console` blocks, and compares what they print with the page. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";

const root = join(import.meta.dirname, "../..");

export interface Shown {
  /** The arguments after `npx paxoslab`. */
  readonly args: readonly string[];
  /** The output as the page shows it. An ellipsis (…) stands for any text, including whole lines. */
  readonly output: string;
}

/** The `paxoslab` commands in the `console` blocks of a page such as "docs/experiments.md". */
export function commandsIn(page: string): readonly Shown[] {
  const blocks = readFileSync(join(root, page), "utf8").matchAll(/^```console\n([^]*?)^```/gm);
  const commands = [...blocks].flatMap(([, block = ""]) => block.split(/^\$ /m).slice(1));
  return commands.flatMap((text) => {
    const [, line, output = ""] = /^npx paxoslab (.*)\n([^]*)/.exec(text) ?? [];
    if (line === undefined) return [];
    return { args: Array.from(line.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word), output };
  });
}

/** Runs a command in a folder, expects the output that the page shows, and returns the exit code. */
export function expectOutput(
  { args, output }: Shown,
  cwd: string,
  env: NodeJS.ProcessEnv = {},
): number | null {
  const { stdout, stderr, status } = spawnSync(process.execPath, [join(root, "dist/cli/bin.js"), ...args], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NO_COLOR: "1", ...env },
  });
  expectExcerpt(stdout + stderr, output);
  return status;
}

/** Expects the parts of `excerpt` between ellipses to occur in `printed`, in order. Spacing is ignored. */
export function expectExcerpt(printed: string, excerpt: string): void {
  const collapsed = (text: string): string => text.replaceAll(/\s+/g, " ").trim();
  let rest = collapsed(printed);
  for (const part of excerpt.split("…").map(collapsed)) {
    expect(rest, `The whole output:\n${printed}\n`).toContain(part);
    rest = rest.slice(rest.indexOf(part) + part.length);
  }
}
