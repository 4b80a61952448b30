import { Worker } from "node:worker_threads";
import {
  explorer,
  type WorkerPool,
  type Limits,
  type Model,
  type Post,
  type Report,
} from "../src/engine/check/index.ts";
import type { ProtocolTypes } from "../src/protocols/core/index.ts";

export interface Timed<V extends ProtocolTypes> {
  readonly report: Report<V>;
  /** By the clock, because threads work at the same time. */
  readonly seconds: number;
}

/** Searches a model as `paxoslab verify --threads` does. */
export async function searchWith<V extends ProtocolTypes>(
  model: Model<V>,
  threads: number,
  limits: Limits = {},
): Promise<Timed<V>> {
  const workers: Worker[] = [];
  const entry = new URL("../dist/tools/commands/verify/helper.js", import.meta.url);
  const start = (): readonly Post[] => {
    while (workers.length < threads - 1) workers.push(new Worker(entry));
    return workers.map((worker) => (message) => worker.postMessage(message));
  };
  const help: { readonly help?: WorkerPool } = threads === 1 ? {} : { help: { start } };
  const begin = performance.now();
  const search = explorer(model, { ...limits, ...help });
  while (search.advance(20_000));
  const seconds = (performance.now() - begin) / 1_000;
  await Promise.all(workers.map(async (worker) => worker.terminate()));
  return { report: search.report(), seconds };
}
