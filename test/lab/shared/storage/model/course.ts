/** A course of one lesson and one exercise, and the faults of a device. */
import type { Notebook } from "../../../../../src/kernel/ipynb/index.ts";
import { notebookDigest } from "../../../../../src/lab/shared/merge.ts";
import type { CourseLesson, Lessons } from "../../../../../src/lab/shared/working-copies.ts";

/** No exercise of the course has this name, so nothing else is laid out beside it. */
export const exercise = "sums";
export const lessonSlug = "01-sums";
export const stub = "// the stub\n";

const code = (id: string, source: string) =>
  ({ cell_type: "code", id, source, metadata: {}, outputs: [], execution_count: null }) as const;

export class Course implements Lessons {
  #version = 1;

  /** Each version changes one cell, and replaces another. */
  update(): void {
    this.#version++;
  }

  list = async () => [{ slug: lessonSlug }];
  find = async () => this.read();
  hinglishOf = async () => new Map();

  async read(): Promise<CourseLesson> {
    const cells = [
      code("same", "1;"),
      code("changed", `${this.#version};`),
      code(`only-${this.#version}`, "3;"),
    ];
    const notebook: Notebook = { nbformat: 4, nbformat_minor: 5, metadata: {}, cells };
    return { slug: lessonSlug, title: "Sums", notebook, digest: notebookDigest(notebook) };
  }
}

export interface Faults {
  network: "up" | "down" | "loses replies";
  /** How many files a change can write before the storage is full or the lab is killed. */
  writesLeft: number;
  isLocalStorageFull: boolean;
}

export const noFaults = (): Faults => ({ network: "up", writesLeft: Infinity, isLocalStorageFull: false });

/** Sends each call over the device's network. */
export function unreliable<Calls extends object>(faults: Faults, calls: Calls): Calls {
  const send =
    (call: (...values: unknown[]) => Promise<unknown>) =>
    async (...values: unknown[]) => {
      const reply = faults.network === "down" ? null : await call(...values);
      if (faults.network !== "up") throw new Error("The host is not responding.");
      return reply;
    };
  return Object.fromEntries(Object.entries(calls).map(([name, call]) => [name, send(call)])) as Calls;
}

/** No cell runs in the model. */
export const idleKernel = () => ({
  open: async () => undefined,
  restart: async () => undefined,
  close: () => undefined,
});
