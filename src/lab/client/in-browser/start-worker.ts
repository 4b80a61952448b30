/** The subset of `Worker` that the page uses. */
export type PageWorker = Pick<Worker, "postMessage" | "terminate" | "onmessage" | "onerror">;

/** @param name the worker's role: see worker.ts, which must not import this file. */
export const startWorker = (
  name: "knobs" | "cells" | "judge" | "types" | "adviser" | "line" | "attacker",
): Worker => new Worker(new URL("./worker.ts", import.meta.url), { type: "module", name });
