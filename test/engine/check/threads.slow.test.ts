import * as fc from "fast-check";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { afterAll, expect, test } from "vitest";
import {
  explorer,
  initialOutcome,
  type WorkerPool,
  type Limits,
  type Model,
  type Report,
} from "../../../src/engine/check/index.ts";
import { isWithin } from "../../../src/engine/check/reference/actions.ts";
import { naiveExplorer } from "./naive.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { registerPaxos } from "../../../src/protocols/register-paxos/index.ts";
import { separateRoles } from "../../../src/protocols/single-decree/index.ts";
import { always, moreExamples } from "../../support/always.ts";
import { randomModel, withListener } from "./random-model.ts";

/** All that a search finds, but not how much memory it takes. */
function found<V extends ProtocolTypes>(model: Model<V>, limits: Limits): Omit<Report<V>, "bytes"> {
  const search = explorer(model, limits);
  while (search.advance(1_000));
  const { bytes: _, ...report } = search.report();
  return report;
}

/** How many orders the second thread has begun, and how many batches it has stored. */
const counts = new Int32Array(new SharedArrayBuffer(8));

const worker = new Worker(
  `const { parentPort, workerData: counts } = require("node:worker_threads");
  import(${JSON.stringify(new URL("../../../src/engine/check/engine/core.ts", import.meta.url).href)}).then(({ runHelperThread }) => {
    parentPort.on("message", (order) => {
      Atomics.add(counts, 0, 1);
      Atomics.notify(counts, 0);
      Atomics.add(counts, 1, runHelperThread(order));
    });
    parentPort.postMessage("ready");
  });`,
  { eval: true, workerData: counts },
);
await once(worker, "message");
afterAll(async () => void (await worker.terminate()));

/** The search waits for the thread, or a small one would be over before it comes. */
const workerPool = (portion: number): WorkerPool => ({
  start: () => [
    (order) => {
      const begun = Atomics.load(counts, 0);
      worker.postMessage(order);
      Atomics.wait(counts, 0, begun);
    },
  ],
  from: 1,
  portion,
});

test(
  "a search with a worker thread agrees with a single-threaded one and with the reference",
  async () => {
    let states = 0;
    await always(
      fc.property(
        randomModel,
        fc.boolean(),
        fc.integer({ min: 1, max: 5 }),
        (random, hasListener, portion) => {
          fc.pre(isWithin(random, initialOutcome(random).state));
          const { eventually: _, ...safe } = random;
          const { model: quiet, listener } = withListener(safe);
          const model = hasListener && listener > 0 ? { ...quiet, listeners: [listener] } : safe;
          const limits = { depth: 7, states: 5_000, memory: 2 ** 26 };
          const alone = found(model, limits);
          expect(found(model, { ...limits, help: workerPool(portion) })).toEqual(alone);
          // Listeners leave out states that the reference has.
          if (hasListener) return;
          const naive = naiveExplorer(model, { depth: 7, states: 600 });
          while (naive.advance(100));
          const { ended, violation, states: counted } = naive.report();
          if (ended === "state limit") return;
          expect(alone.violation?.script.length).toBe(violation?.script.length);
          if (violation === null) expect(alone.states).toBeLessThanOrEqual(counted);
          states += counted;
        },
      ),
      60,
    );
    expect(states).toBeGreaterThan(500);
  },
  120_000 * Number(process.env[moreExamples] ?? 1),
);

const alike = separateRoles({
  acceptors: 3,
  proposers: 2,
  ballots: 2,
  nacks: "unsaid",
  acceptorsAre: "alike",
});

test.each([
  ["all states", {}],
  ["a limit of states", { states: 9_000 }],
  ["too little memory for whole states", { memory: 2_000_000 }],
])("a worker thread does not change the report: %s", (_, limits) => {
  expect(found(registerPaxos(2), { ...limits, help: workerPool(16) })).toEqual(
    found(registerPaxos(2), limits),
  );
  expect(found(alike, { ...limits, help: workerPool(8) })).toEqual(found(alike, limits));
});

test("the worker thread stores states", async () => {
  const before = Atomics.load(counts, 1);
  const more = (): number => (
    found(registerPaxos(2), { help: workerPool(16) }),
    Atomics.load(counts, 1) - before
  );
  await expect.poll(more).toBeGreaterThan(0);
});

test("a search completes if its worker thread never starts", () => {
  const help: WorkerPool = { start: () => [() => undefined], from: 1, portion: 3 };
  expect(found(registerPaxos(2), { help })).toEqual(found(registerPaxos(2), {}));
});
