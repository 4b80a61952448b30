/** A file that cannot be read just now is not a damaged file, in any part that stores files. */
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { describe, expect, it } from "vitest";
import { writePages } from "../../src/grader/commands/grade/deliver.ts";
import { entriesOfZip } from "../../src/grader/intake/archives.ts";
import { SaveWatcher } from "../../src/judge/commands/learn/save-watcher.ts";
import { failureFile } from "../../src/judge/study/failure-files.ts";
import { noteProgress, readProgress, readProgressOrExplain } from "../../src/judge/study/progress.ts";
import { withSavedFailures } from "../../src/judge/study/saved-failures.ts";
import { layOut, updateUntouched } from "../../src/judge/study/stubs.ts";
import { ProjectConfigs } from "../../src/kernel/project/index.ts";
import type { CheckLine } from "../../src/lab/host/exercises.ts";
import { startLab } from "../../src/lab/server/index.ts";
import { notebooksOnDisk } from "../../src/lab/server/lessons/own-notebooks.ts";
import { WorkFolder } from "../../src/lab/server/storage/folder.ts";
import { fileLimits, readBytesSync, readStored } from "../../src/platform/files/index.ts";
import { writeFiles as writeSite } from "../../src/site/write-files.ts";
import { SourceFiles } from "../../src/tools/protocol-file/source-files.ts";
import { RoomStore } from "../../src/workshop/store.ts";
import { TestServer } from "../lab/server/server-for-tests.ts";
import { folderOfSuite, writeFiles } from "../support/folders.ts";
import { lock, lockReason, needsLocks, whileLocked } from "../support/locks.ts";

const parent = folderOfSuite();
const folderWith = (files: Readonly<Record<string, string>> = {}): string =>
  writeFiles(mkdtempSync(join(parent, "case-")), files);

/** Runs `work` while the file is locked, and asserts that it stays where and as it was. */
async function leavesAlone<T>(file: string, work: () => T | Promise<T>): Promise<T> {
  const before = readFileSync(file, "utf8");
  const result = await whileLocked(file, work);
  expect(readFileSync(file, "utf8")).toBe(before);
  return result;
}

async function withLab(test: (server: TestServer) => Promise<void>): Promise<void> {
  const server = await new TestServer().start();
  await test(server).finally(async () => server.close());
}

const reason: unknown = expect.stringContaining(lockReason);

it("a room's database that another program has locked is reported as in use, not as damaged", () => {
  const file = join(folderWith(), "room.sqlite");
  using other = new DatabaseSync(file);
  other.exec("BEGIN EXCLUSIVE");
  expect(() => new RoomStore(file)).toThrow("close the program that has it open");
});

// Each read waits a second for the lock, so the tests wait together.
describe("a locked file", { ...needsLocks, concurrent: true, timeout: 60_000 }, () => {
  it("is read if it is released within a second", async () => {
    const file = join(folderWith({ "notes.txt": "mine" }), "notes.txt");
    setTimeout(lock(file), 100);
    expect(await readStored(file)).toBe("mine");
  });

  it("is reported with its path and the reason, unlike a missing one", async () => {
    const file = join(folderWith({ "notes.txt": "mine" }), "notes.txt");
    await whileLocked(file, async () => {
      await expect(readStored(file)).rejects.toThrow(`${file} cannot be read: `);
      expect(() => readBytesSync(file, fileLimits.text)).toThrow(lockReason);
    });
    expect(await readStored(`${file}.absent`)).toBeNull();
  });

  it("keeps the learner's progress", async () => {
    const file = join(folderWith(), "progress.json");
    const saved = await noteProgress("quorum", (before) => ({ ...before, attempts: 3 }), file);
    const problems: string[] = [];
    await leavesAlone(file, async () => {
      await readProgressOrExplain(file, (problem) => void problems.push(problem));
      await expect(noteProgress("acceptor", (before) => before, file)).rejects.toThrow(lockReason);
    });
    expect(problems).toEqual([reason]);
    expect(await readProgress(file)).toEqual(saved);
  });

  it("keeps a project's saved failures", async () => {
    const work = folderWith();
    const file = failureFile("paxos-server", join(work, "mine.ts"), work);
    await file.write("whatever it holds");
    const path = join(work, "failures", readdirSync(join(work, "failures"))[0]!);
    const check = async () => ({ kind: "not judged", sentence: "", printed: "" }) as const;
    const checked = await leavesAlone(path, async () => withSavedFailures("paxos-server", file, check));
    expect(checked.sentence).toEqual(reason);
  });

  it("keeps the digests of the files that were handed out", async () => {
    const folder = folderWith({ "lock.ts": "// first\n" });
    await updateUntouched(folder, { "lock.ts": "// first\n" });
    const update = async () => updateUntouched(folder, { "lock.ts": "// second\n" });
    await leavesAlone(join(folder, ".handed-out.json"), update);
    await update();
    expect(readFileSync(join(folder, "lock.ts"), "utf8")).toBe("// second\n");
  });

  it("keeps the package.json beside the exercises", async () => {
    const folder = folderWith({ "package.json": `{ "name": "mine", "type": "module" }` });
    await leavesAlone(join(folder, "package.json"), async () => layOut("quorum", folder));
  });

  it("keeps a working copy from being saved over or reset", async () =>
    withLab(async (server) => {
      const { cells } = await server.lesson();
      await server.save(null, cells.slice(1));
      const replies = await leavesAlone(server.path("work/00-first-steps.ipynb"), async () => [
        await server.save("an older revision", cells),
        await server.ask("POST", "lessons/00-first-steps/reset", {}),
      ]);
      expect(replies.map(({ body }) => body)).toEqual([reason, reason]);
    }));

  it("keeps the results of levels, while the start page still opens", async () =>
    withLab(async (server) => {
      const save = async (level: number) =>
        server.ask("POST", "levels", { levels: { [level]: { moves: [], best: 4 } } });
      await save(3);
      await leavesAlone(server.path("work/levels.json"), async () => {
        expect((await server.course()).levelsProblem).toEqual(reason);
        expect((await save(5)).body).toEqual(reason);
      });
      expect(Object.keys((await server.course()).levels)).toEqual(["3"]);
    }));

  it("keeps the review schedule", async () =>
    withLab(async (server) => {
      writeFiles(server.folder, { "work/recall.json": "whatever it holds" });
      const reply = await leavesAlone(server.path("work/recall.json"), async () =>
        server.ask("GET", "recall/2026-07-01"),
      );
      expect(reply.body).toEqual(reason);
    }));

  it("does not keep the lab from showing a verdict, or from saying why progress is missing", async () =>
    withLab(async (server) => {
      const file = server.path("work/progress.json");
      await noteProgress("quorum", (before) => before, file);
      await leavesAlone(file, async () => {
        expect((await server.course()).progressProblem).toEqual(reason);
        const { body } = await server.ask("POST", "exercises/quorum/check");
        const end = JSON.parse(body.trim().split("\n").at(-1)!) as CheckLine;
        expect(end).toMatchObject({ report: { kind: "judged", remarks: expect.arrayContaining([reason]) } });
      });
    }));

  it("keeps the list of the user's notebooks", async () => {
    const [work, mine, lessons] = [folderWith(), folderWith(), folderWith()];
    const restart = () => notebooksOnDisk(new WorkFolder(work), lessons).calls;
    await restart().createNotebook(join(mine, "first"));
    const notebooks = await leavesAlone(join(work, "own-notebooks.json"), async () => {
      const calls = restart();
      await calls.createNotebook(join(mine, "second"));
      return calls;
    });
    expect(await notebooks.recentNotebooks()).toHaveLength(2);
  });

  it("keeps the lab's token for the next start", async () => {
    const [work, starts] = [folderWith(), folderWith()];
    const tokenOfStart = async (): Promise<string | null> => {
      const lab = await startLab({ port: 0, work, starts });
      await lab.close();
      return new URL(lab.url).searchParams.get("token");
    };
    const first = await tokenOfStart();
    await leavesAlone(join(starts, readdirSync(starts)[0]!), tokenOfStart);
    expect(await tokenOfStart()).toBe(first);
  });

  it("keeps a site's list of files, and the index of a class's pages", async () => {
    const folder = folderWith({ "site-files.json": `["old.html"]`, "index.html": "the earlier class" });
    await leavesAlone(join(folder, "site-files.json"), async () =>
      expect(writeSite(folder, new Map())).rejects.toThrow(lockReason),
    );
    await leavesAlone(join(folder, "index.html"), async () =>
      expect(writePages(folder, [{ name: "index.html", text: "" }])).rejects.toThrow(lockReason),
    );
  });

  it("is not reported as a student's damaged archive", async () => {
    const zip = join(folderWith({ "asha.zip": "" }), "asha.zip");
    await whileLocked(zip, async () => expect(entriesOfZip(zip)).rejects.toMatchObject({ syscall: "open" }));
  });

  it("is checked by learn when it is released", async () => {
    const file = join(folderWith({ "quorum.ts": "1;\n" }), "quorum.ts");
    const saved = Promise.withResolvers<void>();
    const watcher = new SaveWatcher(saved.resolve, saved.reject);
    await whileLocked(file, async () => watcher.watch(file));
    await expect(saved.promise.finally(() => watcher.stop())).resolves.toBeUndefined();
  });

  it("counts as saved for verify --watch only when it is released", async () => {
    const file = join(folderWith({ "lock.ts": "" }), "lock.ts");
    const sources = new SourceFiles(file);
    writeFileSync(file, "// saved\n");
    expect(await whileLocked(file, () => sources.haveChanged())).toBe(false);
    expect([sources.haveChanged(), sources.haveChanged()]).toEqual([true, false]);
  });

  it("is used as the kernel's tsconfig.json when it is released", async () => {
    const folder = folderWith({ "tsconfig.json": `{ "compilerOptions": { "strict": false } }` });
    const configs = new ProjectConfigs();
    expect(await whileLocked(join(folder, "tsconfig.json"), () => configs.for(folder)?.problem)).toEqual(
      reason,
    );
    configs.refresh();
    expect(configs.for(folder)?.options.strict).toBe(false);
  });
});
