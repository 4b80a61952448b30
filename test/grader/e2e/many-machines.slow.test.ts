/** Runs the commands of the recipes in docs/many-machines, one shard after another. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { parseDocument, visit } from "yaml";
import { needs } from "../../support/needs.ts";
import { oneHomework, right } from "../commands/grade/one-homework.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { program } from "../../support/program.ts";

/** A recipe's commands, including the merge in its opening comment. */
function commandsIn(name: string): readonly string[] {
  const text = readFileSync(new URL(`../../../docs/many-machines/${name}`, import.meta.url), "utf8");
  const scripts = name.endsWith(".sbatch") ? [text.slice(text.indexOf("\nset "))] : [];
  if (scripts.length === 0)
    visit(parseDocument(text), { Scalar: (_, { value }) => void scripts.push(String(value)) });
  return [...scripts, ...(text.match(/(?<=^# {3})npx .*/gm) ?? [])].filter((script) =>
    script.includes("semester grade"),
  );
}

it.for(["slurm-array.sbatch", "kubernetes-job.yaml", "github-matrix.yml"])(
  "%s grades a homework with its roster and late penalties",
  needs(whyNoBubblewrap()),
  async (name) => {
    const { folder, points } = await oneHomework({ "Bela Sen 2026-10-13 ballots.ts": right });
    const run = (command: string, index = "") => {
      // A plain `npx paxoslab` would fetch whatever the registry has under that name.
      const npx = /npx (?:--no --|--yes --package \S+\.tgz) paxoslab/;
      expect(command).toMatch(npx);
      const script = command.replace(npx, '"$NODE" "$PROGRAM"').replace("${{ matrix.part }}", index);
      const scheduler = {
        JOB_COMPLETION_INDEX: index,
        SLURM_ARRAY_TASK_ID: index,
      };
      const env = {
        ...process.env,
        ...scheduler,
        NODE: process.execPath,
        PROGRAM: program,
        SEED: "a secret",
      };
      return promisify(execFile)("bash", ["-c", script, name, "hw1"], { cwd: folder, env });
    };
    const [shard, merge] = commandsIn(name);
    for (const index of "0123") await run(shard!, index);
    await run(merge!);
    expect(points()).toEqual([0, 8, 0]);
  },
);
