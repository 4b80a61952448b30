/** The real hosts and page models, put together as a learner's devices, with the faults that the model injects. */
import { readFileSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { Drafts } from "../../../../../src/lab/client/model/drafts.ts";
import { exportWithDrafts } from "../../../../../src/lab/client/model/export.ts";
import { LessonModel } from "../../../../../src/lab/client/model/lesson.ts";
import type { Saver } from "../../../../../src/lab/client/model/saver.ts";
import { SolutionText } from "../../../../../src/lab/client/model/solution.ts";
import type { PageHost } from "../../../../../src/lab/host/host.ts";
import { notebooksOnDisk } from "../../../../../src/lab/server/lessons/own-notebooks.ts";
import { WorkFolder } from "../../../../../src/lab/server/storage/folder.ts";
import { lessonsOrOwn, OwnNotebooks } from "../../../../../src/lab/shared/own-notebooks.ts";
import { Solutions } from "../../../../../src/lab/shared/solutions.ts";
import { WorkStore, type Files } from "../../../../../src/lab/shared/storage/store.ts";
import { pull, push, type Remote } from "../../../../../src/lab/shared/storage/sync.ts";
import { exportWork, importWork } from "../../../../../src/lab/shared/storage/transfer.ts";
import { WorkingCopies } from "../../../../../src/lab/shared/working-copies.ts";
import type { Room } from "../../../../../src/workshop/room.ts";
import { filesIn } from "../memory-files.ts";
import { Course, exercise, idleKernel, lessonSlug, stub, unreliable, type Faults } from "./course.ts";
import type { Device, Subject, Tab } from "./model.ts";

/** A lab with its work folder, and with the learner's own notebook in another folder. */
export async function labIn(folder: string, faults: Faults): Promise<Device> {
  const disk = new WorkFolder(join(folder, "work"));
  failWrites(disk.work.files, faults);
  const { own, calls } = notebooksOnDisk(disk, join(folder, "course"));
  const ownSlug = await calls.createNotebook(join(folder, "mine"));
  const files = {
    solution: join(folder, `work/exercises/${exercise}/${exercise}.ts`),
    lesson: disk.fileOf(lessonSlug),
    notebook: join(folder, "mine.ipynb"),
  };
  return {
    ...device(disk.work, own, ownSlug, faults),
    fileOf: (subject) => files[subject],
    async stored() {
      const entries = await readdir(folder, { recursive: true, withFileTypes: true });
      const own = entries.filter((entry) => entry.isFile() && !entry.parentPath.includes("node_modules"));
      return own.map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8")).join();
    },
  };
}

/** A browser that has joined a room with this key. */
export async function browserIn(room: Room, key: string, faults: Faults): Promise<Device> {
  const texts = new Map<string, string>();
  const store = new WorkStore(failWrites(filesIn(texts), faults));
  const own = new OwnNotebooks(store, {
    pathOf: () => "own/mine.ipynb",
    fileOf: () => "mine.ipynb",
    beside: async () => "~mine",
  });
  await own.create("~mine");
  const participant = room.participantWith(key)!;
  const remote = unreliable<Remote>(faults, {
    read: async () => room.work(participant),
    write: async (files, bases) => room.changeWork(participant, files, bases),
  });
  return {
    ...device(store, own, "~mine", faults),
    stored: async () => [...texts.values()].join(),
    // As on a page, a device sends first, and pulls only if it is refused or has just woken.
    push: async () => void ((await push(store, remote, key)) || (await pull(store, remote, key))),
    pull: async () => void (await pull(store, remote, key)),
  };
}

/** A browser writes a change as a whole or not at all, whereas a disk may stop after any file. */
function failWrites(files: Files, faults: Faults): Files {
  const change = files.change;
  return Object.assign(files, {
    async change(...[scope, decide]: Parameters<Files["change"]>) {
      let isCut = false;
      const failures = await change(scope, (before) => {
        const { kept, written } = decide(before);
        const count = faults.writesLeft;
        isCut = count < kept.size + written.size;
        if (!isCut) return { kept, written };
        const done = files.isShared ? count : 0;
        return {
          kept: new Map([...kept].slice(0, done)),
          written: new Map([...written].slice(0, Math.max(0, done - kept.size))),
        };
      });
      if (isCut) throw new Error("The storage is full, or the lab was killed.");
      return failures;
    },
  });
}

function device(
  store: WorkStore,
  own: OwnNotebooks,
  ownSlug: string,
  faults: Faults,
): Omit<Device, "stored"> {
  const course = new Course();
  const text = async (slug: string) => store.text(`lessons/${slug}.ipynb`);
  const read = async (slug: string) =>
    store.peek(`lessons/${slug}.ipynb`, (change) => change.notebook(`lessons/${slug}.ipynb`));
  const copies = new WorkingCopies({ work: store, text, read }, course);
  const solutions = new Solutions(store, { stub: async () => stub, place: () => "" });
  const calls = {
    ...copies.calls,
    ...lessonsOrOwn(copies.calls, own.calls, (slug) => slug === ownSlug),
    solution: async (slug: string) => solutions.read(slug),
    saveSolution: async (...save: Parameters<Solutions["save"]>) => solutions.save(...save),
    keepAttempt: async (slug: string, content: string) => solutions.keep(slug, content),
    attempt: async (slug: string, name: string) => solutions.attempt(slug, name),
    offerAttempt: async (slug: string, content: string) => solutions.offer(slug, content),
    settleSolution: async (slug: string, id: string) => solutions.settle(slug, id),
  };
  const host = {
    ...unreliable(faults, calls),
    kernel: idleKernel,
    work: { save: async () => exportWork(store) },
    notebooks: { recent: async () => [{ slug: ownSlug, name: "mine" }] },
  } as unknown as PageHost;
  const slugs = { lesson: lessonSlug, notebook: ownSlug };
  return {
    open: async (subject) => (subject === "solution" ? solutionTab(host) : notebookTab(host, slugs[subject])),
    current: async (subject: Subject) =>
      subject === "solution"
        ? (await calls.solution(exercise)).text
        : (await calls.lesson(slugs[subject])).cells.map(({ source }) => source).join("\n"),
    export: async () => (await exportWithDrafts(host, new Drafts("work").own())).text,
    import: async (file) => void (await importWork(store, file)),
    update: () => course.update(),
  };
}

function tabOf<Content>(
  saver: Saver<Content>,
  drafts: Drafts,
): Omit<Tab, "text" | "type" | "erase" | "reset" | "restore"> {
  return {
    save: async () => void (await saver.save()),
    refresh: async () => (saver.isDirty ? undefined : saver.refresh()),
    isSaved: () => !saver.isDirty,
    isSafe: () => !drafts.isAtRisk.peek(),
    hasChoice: () => saver.alternative.peek() !== null,
    choose: async (choice) => void (await saver.choose(choice)),
  };
}

async function solutionTab(host: PageHost): Promise<Tab> {
  const drafts = new Drafts("work");
  const solution = new SolutionText(
    host,
    { slug: exercise, solution: await host.solution(exercise), attempts: [] },
    drafts,
  );
  await solution.saver.recover().catch(() => undefined);
  return {
    ...tabOf(solution.saver, drafts),
    text: () => solution.text.peek(),
    type: (line) => solution.edit(`${solution.text.peek()}${line}\n`),
    erase: (line) => solution.edit(solution.text.peek().replace(`${line}\n`, "")),
    reset: async () => solution.replace(stub),
    async restore(pick) {
      const attempts = solution.attempts.peek();
      const attempt = attempts[pick % attempts.length];
      if (attempt) await solution.replace(await host.attempt(exercise, attempt.name));
    },
  };
}

async function notebookTab(host: PageHost, slug: string): Promise<Tab> {
  const drafts = new Drafts("work");
  const model = new LessonModel(host, await host.lesson(slug), drafts);
  await model.recovered;
  const cells = () => model.cells.peek();
  return {
    ...tabOf(model.saver, drafts),
    text: () =>
      cells()
        .map(({ source }) => source.peek())
        .join("\n"),
    type(line, where) {
      const cell = cells()[where % (cells().length + 1)];
      if (cell) model.edit(cell, `${cell.source.peek()}\n${line}`);
      else model.edits.insert("below", cells().at(-1)!, "code", line);
    },
    erase: (line) => cells().forEach((cell) => model.edit(cell, cell.source.peek().replace(line, ""))),
    reset: async () => (model.isOwn ? undefined : model.reset()),
    restore: async () => undefined,
  };
}
