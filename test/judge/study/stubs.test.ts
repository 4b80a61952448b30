import { copyFile, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import {
  updateUntouched,
  isUntouched,
  layOut,
  stubText,
  updateExercise,
} from "../../../src/judge/study/stubs.ts";
import { hintsIn } from "../../../src/judge/study/hints.ts";
import { folderOfTest } from "../../support/folders.ts";

let folder: string;
beforeEach(() => void (folder = folderOfTest()));

const text = async (name: string): Promise<string> => readFile(join(folder, name), "utf8");

it("updateUntouched replaces only the files that the learner has not edited", async () => {
  await writeFile(join(folder, "lock.ts"), "// TODO\n");
  await writeFile(join(folder, "README.md"), "Write a lock.\n");
  await updateUntouched(folder, { "lock.ts": "// TODO\n", "README.md": "Write a lock.\n" });
  await writeFile(join(folder, "lock.ts"), "// mine\n");
  await updateUntouched(folder, { "lock.ts": "// TODO: lock\n", "README.md": "Write a fair lock.\n" });
  expect(await text("lock.ts")).toBe("// mine\n");
  expect(await text("README.md")).toBe("Write a fair lock.\n");
});

it("updateExercise updates an untouched stub from the first release", async () => {
  const today = await stubText("batcher");
  const file = join(folder, "batcher/batcher.ts");
  await mkdir(join(folder, "batcher"));
  await copyFile(join(import.meta.dirname, "../../released/stored/batcher.txt"), file);
  expect(await isUntouched("batcher", file)).toBe(true);
  await updateExercise("batcher", folder);
  expect(await text("batcher/batcher.ts")).toBe(today);
});

it("updateExercise keeps an edited solution", async () => {
  await layOut("batcher", folder);
  const file = join(folder, "batcher/batcher.ts");
  await writeFile(file, "// mine\n");
  await updateExercise("batcher", folder);
  expect(await text("batcher/batcher.ts")).toBe("// mine\n");
  expect(await isUntouched("batcher", file)).toBe(false);
});

it("hintsIn returns a README's <details> blocks in order", () => {
  const readme = [
    "# The acceptor",
    "<details><summary>Hint 1: look</summary>",
    "",
    "Look at `promised`.",
    "",
    "</details>",
    "Something else.",
    "<details><summary>Hint 2: think</summary>Think.</details>",
  ].join("\n");
  expect(hintsIn(readme)).toEqual([
    { title: "Hint 1: look", text: "Look at `promised`." },
    { title: "Hint 2: think", text: "Think." },
  ]);
});

it("hintsIn unwraps paragraphs, but not lists or code", () => {
  const text = ["Look at", "`promised`.", "", "- one", "- two", "", "```ts", "a;", "b;", "```"].join("\n");
  const [hint] = hintsIn(`<details><summary>Hint</summary>\n${text}\n</details>`);
  expect(hint?.text).toBe(text.replace("at\n", "at "));
});

it("layOut keeps the package.json of the learner's own project", async () => {
  await writeFile(join(folder, "package.json"), `{ "name": "mine" }`);
  await layOut("quorum", folder);
  expect(await text("package.json")).toBe(`{ "name": "mine" }`);
});
