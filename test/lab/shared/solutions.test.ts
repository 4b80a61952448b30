import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { filesInBrowser } from "../../../src/lab/client/in-browser/storage.ts";
import { Solutions } from "../../../src/lab/shared/solutions.ts";
import { blockBrowserStorage, storeFile } from "../client/browser-storage.ts";
import { folderOfTest } from "../../support/folders.ts";
import { WorkStore } from "../../../src/lab/shared/storage/store.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";

interface Backend {
  readonly solutions: Solutions;
  /** Another program or page writes a file of the exercise "ballots". */
  readonly writeElsewhere: (name: string, text: string) => Promise<unknown>;
}

const stub = "// the stub\n";
const solutionsIn = (work: WorkStore) => new Solutions(work, { stub: async () => stub, place: () => "" });

async function onDisk(): Promise<Backend> {
  const folder = folderOfTest();
  const writeElsewhere = async (name: string, text: string): Promise<void> => {
    const file = join(folder, "exercises/ballots", name);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  };
  return { solutions: solutionsIn(new WorkFolder(folder).work), writeElsewhere };
}

async function inBrowser(): Promise<Backend> {
  await blockBrowserStorage();
  return {
    solutions: solutionsIn(new WorkStore(filesInBrowser(async () => false))),
    writeElsewhere: async (name, text) => storeFile(`exercises/ballots/${name}`, text),
  };
}

describe.each([
  ["on a disk", onDisk],
  ["in a browser", inBrowser],
])("Solutions %s", (_, backend) => {
  test("returns the stub until a solution is saved", async () => {
    const { solutions } = await backend();
    expect(await solutions.read("ballots")).toMatchObject({ text: stub, revision: null });
    const saved = await solutions.save("ballots", "// mine\n", null);
    expect(saved).toMatchObject({ kind: "saved", solution: { text: "// mine\n" } });
    expect(await solutions.read("ballots")).toEqual("solution" in saved && saved.solution);
  });

  test("reports a conflict with another program's change, unless the texts are equal", async () => {
    const { solutions, writeElsewhere } = await backend();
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
    const { solutions } = await backend();
    const saves = ["// one\n", "// two\n"].map(async (text) => solutions.save("ballots", text, null));
    expect((await Promise.all(saves)).map(({ kind }) => kind).toSorted()).toEqual(["conflict", "saved"]);
  });

  test("backs up each distinct attempt except the stub, and lists the newest first", async () => {
    const { solutions, writeElsewhere } = await backend();
    for (const text of ["// one\n", "// one\n", stub]) await solutions.keep("ballots", text);
    await writeElsewhere("ballots.attempt-10.ts", "// ten\n");
    const kept = await solutions.keep("ballots", "// two\r\n");
    expect(kept.map(({ name }) => name)).toEqual([11, 10, 1].map((nth) => `ballots.attempt-${nth}.ts`));
    expect(await solutions.attempt("ballots", "ballots.attempt-1.ts")).toBe("// one\n");
    expect(await solutions.attempt("ballots", "ballots.ts")).toBeNull();
    expect(await solutions.attempt("ballots", "ballots.attempt-9.ts")).toBeNull();
  });
});

describe("when an editor saves over a solution on disk", () => {
  async function overwritten(text: string) {
    const { solutions, writeElsewhere } = await onDisk();
    await solutions.save("ballots", "// first\n// an hour of work\n", null);
    await writeElsewhere("ballots.ts", text);
    return solutions;
  }

  test("the lab's text is offered until the learner chooses, and then stays an attempt", async () => {
    const solutions = await overwritten("// first\n// from an older buffer\n");
    const { text, other } = await solutions.read("ballots");
    expect([text, other?.text]).toEqual([
      "// first\n// from an older buffer\n",
      "// first\n// an hour of work\n",
    ]);
    const [attempt] = await solutions.settle("ballots", other!.id);
    expect(await solutions.attempt("ballots", attempt!.name)).toBe(other!.text);
    expect((await solutions.read("ballots")).other).toBeUndefined();
  });

  test("nothing is offered if the editor has only added and indented lines", async () => {
    const solutions = await overwritten("// first\n// more\n  // an hour of work\n");
    expect((await solutions.read("ballots")).other).toBeUndefined();
  });
});
