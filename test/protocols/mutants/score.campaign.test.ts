import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { harmless } from "./harmless.ts";
import type { Outcome } from "./mutate.ts";
import { mutatedFiles } from "./scope.ts";

it.for(Object.keys(mutatedFiles))(
  "every mutant of %s is caught, harmless or a listed survivor",
  { timeout: 900_000 },
  async (protocol, { signal }) => {
    const script = join(import.meta.dirname, "mutate.ts");
    const { stdout } = await promisify(execFile)(process.execPath, [script, protocol], { signal });
    const { generated, uncaught } = JSON.parse(stdout) as Outcome;
    const excused = Object.values(harmless[protocol]!).flat();
    const survivors = uncaught.filter((id) => !excused.includes(id));
    expect(
      excused.filter((id) => !uncaught.includes(id)),
      "listed as harmless, but caught or gone",
    ).toEqual([]);
    await expect(`${survivors.join("\n")}\n`).toMatchFileSnapshot(`survivors/${protocol}.txt`);
    const row = [protocol, generated, generated - uncaught.length, excused.length, survivors.length];
    expect(readFileSync(join(import.meta.dirname, "README.md"), "utf8")).toContain(`| ${row.join(" | ")} |`);
  },
);
