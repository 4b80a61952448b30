import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { filesInBrowser } from "../../../src/lab/client/in-browser/storage.ts";
import { Solutions, type SolutionFiles } from "../../../src/lab/shared/solutions.ts";
import { blockBrowserStorage, storeFile } from "../client/browser-storage.ts";
import { folderOfTest } from "../../support/folders.ts";
import { solutionFilesOnDisk } from "../../../src/lab/server/work-folder.ts";

interface Backend {
  readonly files: SolutionFiles;
  /** Another program or page writes a file of the exercise "ballots". */
  readonly writeElsewhere: (name: string, text: string) => Promise<unknown>;
}

async function onDisk(): Promise<Backend> {
  const folder = folderOfTest();
  const writeElsewhere = async (name: string, text: string): Promise<void> => {
    const file = join(folder, "exercises/ballots", name);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  };
  return { files: solutionFilesOnDisk(join(folder, "exercises")), writeElsewhere };
}

async function inBrowser(): Promise<Backend> {
  await blockBrowserStorage();
  return {
    files: filesInBrowser(async () => "// the stub\n"),
    writeElsewhere: async (name, text) => storeFile(`exercises/ballots/${name}`, text),
  };
}

describe.each([
  ["on a disk", onDisk],
  ["in a browser", inBrowser],
])("Solutions %s", (_, backend) => {
  test("returns the stub until a solution is saved", async () => {
    const { files } = await backend();
    const solutions = new Solutions(files);
    const stub = await files.stub("ballots");
    expect(await solutions.read("ballots")).toMatchObject({ text: stub, revision: null });
    const saved = await solutions.save("ballots", "// mine\n", null);
    expect(saved).toMatchObject({ kind: "saved", solution: { text: "// mine\n" } });
    expect(await solutions.read("ballots")).toEqual("solution" in saved && saved.solution);
  });

  test("reports a conflict with another program's change, unless the texts are equal", async () => {
    const { files, writeElsewhere } = await backend();
    const solutions = new Solutions(files);
    await solutions.save("ballots", "// mine\n", null);
    const { revision } = await solutions.read("ballots");
    await writeElsewhere("ballots.ts", "// theirs\n");
    expect(await solutions.save("ballots", "// mine again\n", revision)).toMatchObject({
      kind: "conflict",
      current: { text: "// theirs\n" },
    });
    expect(await solutions.save("ballots", "// theirs\n", revision)).toMatchObject({ kind: "saved" });
    expect(await solutions.read("ballots")).toMatchObject({ text: "// theirs\n" });
  });

  test("rejects one of two concurrent saves", async () => {
    const solutions = new Solutions((await backend()).files);
    const saves = ["// one\n", "// two\n"].map(async (text) => solutions.save("ballots", text, null));
    expect((await Promise.all(saves)).map(({ kind }) => kind).toSorted()).toEqual(["conflict", "saved"]);
  });

  test("backs up each distinct attempt except the stub, and lists the newest first", async () => {
    const { files, writeElsewhere } = await backend();
    const solutions = new Solutions(files);
    const stub = await files.stub("ballots");
    for (const text of ["// one\n", "// one\n", stub]) await solutions.keep("ballots", text);
    await writeElsewhere("ballots.attempt-10.ts", "// ten\n");
    const kept = await solutions.keep("ballots", "// two\r\n");
    expect(kept.map(({ name }) => name)).toEqual([11, 10, 1].map((nth) => `ballots.attempt-${nth}.ts`));
    expect(await solutions.attempt("ballots", "ballots.attempt-1.ts")).toBe("// one\n");
    expect(await solutions.attempt("ballots", "ballots.ts")).toBeNull();
    expect(await solutions.attempt("ballots", "ballots.attempt-9.ts")).toBeNull();
  });
});
