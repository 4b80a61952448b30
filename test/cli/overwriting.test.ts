import { existsSync, linkSync, readFileSync, symlinkSync } from "node:fs";
import { devNull } from "node:os";
import { join, sep } from "node:path";
import { expect, it } from "vitest";
import { newProgram } from "../../src/cli/main.ts";
import { rejectOverwriting } from "../../src/platform/command/index.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";
import { needsPosix } from "../support/needs.ts";

const files: Readonly<Record<string, string>> = {
  "lock.ts": `import "./helper.ts";\n`,
  "helper.ts": "export const nodes = 3;\n",
  "sweep.ts": "export default {};\n",
  "run.json": JSON.stringify({
    format: "paxoslab-counterexample",
    version: 1,
    subject: { kind: "model", name: "raft", settings: {} },
    script: [],
  }),
  "search.bin": "a search",
  "calls.edn": "a history",
  "shard.json": "a result",
  "shard.html": "a result",
  "notes.ipynb": "a notebook",
  "notes.html": "another notebook",
  "class.csv": "Name\nAsha\n",
  "course.yaml": "title: Mine\n",
  "report.json": JSON.stringify({ version: 1, seed: 1, exercises: ["quorum"], grades: [] }),
  "class/asha.ts": "export {};\n",
  "class/ravi/quorum.ts": "export {};\n",
  "work/progress.json": "{}",
  "work/exercises/quorum/quorum.ts": "// mine\n",
};

/** Runs a command in which a word that begins with `/` is a path in the folder. */
async function run(command: string, folder: string): Promise<unknown> {
  const args = command.split(" ").map((word) => (word.startsWith("/") ? join(folder, word) : word));
  return newProgram().parseAsync(args, { from: "user" });
}

it.each([
  ["verify /lock.ts --html /lock.ts", "lock.ts"],
  ["verify /lock.ts --test /lock.ts", "lock.ts"],
  ["verify /lock.ts --save /lock.ts", "lock.ts"],
  ["verify /lock.ts --save-search /lock.ts", "lock.ts"],
  ["verify /lock.ts --explore /lock.ts", "lock.ts"],
  ["verify /lock.ts --test /helper.ts", "helper.ts"],
  ["verify --replay /run.json --html /run.json", "run.json"],
  ["verify /lock.ts --resume /search.bin --save /search.bin", "search.bin"],
  ["history /calls.edn --html /calls.edn", "calls.edn"],
  ["history /calls.edn --spec /lock.ts --html /lock.ts", "lock.ts"],
  ["cluster run /lock.ts --history /lock.ts", "lock.ts"],
  ["cluster run /class --history /class/ravi/quorum.ts", "class/ravi/quorum.ts"],
  ["experiment /sweep.ts --out /sweep.ts", "sweep.ts"],
  ["experiment duel --baseline /shard.json --out /shard.json --format csv", "shard.json"],
  ["experiment merge /shard.json --out /shard.json --format csv", "shard.json"],
  ["experiment merge /shard.html --figure /shard.html", "shard.html"],
  ["grade /class/asha.ts --exercise quorum --out /class/asha.ts", "class/asha.ts"],
  ["grade /class --exercise quorum --out /class/asha.ts", "class/asha.ts"],
  ["grade /class --exercise quorum --out /class/ravi/quorum.ts", "class/ravi/quorum.ts"],
  ["grade /class --roster /class.csv --format csv --out /class.csv", "class.csv"],
  ["grade /class --course /course.yaml --out /course.yaml", "course.yaml"],
  ["grade /class --compare /report.json --format csv --out /report.json", "report.json"],
  ["grade --from /report.json --out /report.json", "report.json"],
  ["run /notes.ipynb --out /", "notes.ipynb"],
  ["work save /work/progress.json --work /work", "work/progress.json"],
  ["work save /work/exercises/quorum/quorum.ts --work /work", "work/exercises/quorum/quorum.ts"],
])("paxoslab %s leaves %s alone", async (command, input) => {
  const folder = writeFiles(folderOfTest(), files);
  await expect(run(command, folder)).rejects.toMatchObject({
    exitCode: 2,
    message: expect.stringContaining(`${join(folder, input)} is one of the inputs`),
  });
  expect(readFileSync(join(folder, input), "utf8")).toBe(files[input]);
});

it.each([
  "verify /lock.ts --save /out.html --html /out.html",
  "cluster run --history /out.html --html /out.html",
  "experiment merge /shard.json --out /out.html --figure /out.html",
])("paxoslab %s refuses to write two outputs to one file", async (command) => {
  await expect(run(command, writeFiles(folderOfTest(), files))).rejects.toThrow("would both be written to");
});

const writing = async (output: string, input: string): Promise<void> =>
  rejectOverwriting([{ name: "--out", path: output }], () => [input]);

it("rejectOverwriting recognises an input through a hard link or a detour", async () => {
  const folder = writeFiles(folderOfTest(), files);
  linkSync(join(folder, "lock.ts"), join(folder, "twin.ts"));
  for (const name of ["twin.ts", `class${sep}..${sep}lock.ts`, `absent${sep}..${sep}lock.ts`])
    await expect(writing(folder + sep + name, join(folder, "lock.ts"))).rejects.toThrow("one of the inputs");
});

it(
  "rejectOverwriting recognises an input through a symbolic link to it or to its folder",
  needsPosix,
  async () => {
    const folder = writeFiles(folderOfTest(), files);
    symlinkSync("class/asha.ts", join(folder, "link.html"));
    symlinkSync("class", join(folder, "pupils"));
    for (const name of ["link.html", "pupils/asha.ts"])
      await expect(writing(join(folder, name), join(folder, "class/asha.ts"))).rejects.toThrow(
        "one of the inputs",
      );
  },
);

it("rejectOverwriting ignores letter case exactly where the file system does", async () => {
  const folder = writeFiles(folderOfTest(), files);
  const isRejected = await writing(join(folder, "LOCK.ts"), join(folder, "lock.ts")).then(
    () => false,
    () => true,
  );
  expect(isRejected).toBe(existsSync(join(folder, "LOCK.ts")));
});

it("rejectOverwriting accepts a device, which has no contents to lose", needsPosix, async () => {
  await expect(writing(devNull, devNull)).resolves.toBeUndefined();
});
