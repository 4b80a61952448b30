import { expect, test } from "vitest";
import type { FromWorker } from "../../../../src/kernel/worker/protocol.ts";
import { BrowserKernel } from "../../../../src/lab/client/in-browser/kernel/browser-kernel.ts";
import type { PageWorker } from "../../../../src/lab/client/in-browser/start-worker.ts";
import type { CellText } from "../../../../src/lab/client/in-browser/kernel/cell-process.ts";
import type { KernelEvent, Language } from "../../../../src/lab/host/kernel.ts";

/** Workers that note what they are given, and end each cell when told to. */
class Workers {
  readonly given: string[] = [];
  ended = 0;
  #current: PageWorker | null = null;
  #last = 0;

  readonly start = (): PageWorker => {
    const worker: PageWorker = {
      onmessage: null,
      onerror: null,
      postMessage: ({ id, source }: CellText) => {
        this.#last = id;
        this.given.push(source);
      },
      terminate: () => (this.ended += 1),
    };
    this.#current = worker;
    return worker;
  };

  say(message: FromWorker): void {
    this.#current!.onmessage!.call(this.#current as Worker, { data: message } as MessageEvent);
  }

  finish(): void {
    this.say({ kind: "done", cellId: this.#last, outcome: { kind: "ok", expressions: {} } });
  }

  print(text: string): void {
    this.say({ kind: "output", cellId: this.#last, stream: "stdout", text });
  }
}

async function opened() {
  const workers = new Workers();
  const events: KernelEvent[] = [];
  const kernel = new BrowserKernel(
    (news) => news.kind === "published" && events.push(news.event),
    workers.start,
    () => ({}) as Language,
  );
  await kernel.open();
  const run = async (code: string, cellId = code): Promise<string> => {
    const id = kernel.execute(code, cellId);
    await Promise.resolve();
    return id;
  };
  return { kernel, workers, events, run };
}

test("BrowserKernel publishes a cell's output in order, under its request ID", async () => {
  const { events, run, workers } = await opened();
  const id = await run("1");
  workers.print("a");
  workers.print("b");
  workers.finish();
  expect(events.every(({ parentId }) => parentId === id)).toBe(true);
  expect(events.map(({ type }) => type)).toEqual(["status", "execute_input", "stream", "status"]);
  expect(events[2]!.content).toEqual({ name: "stdout", text: "ab" });
});

test("BrowserKernel runs cells sequentially", async () => {
  const { run, workers } = await opened();
  await run("1");
  await run("2");
  expect(workers.given).toEqual(["1"]);
  workers.finish();
  expect(workers.given).toEqual(["1", "2"]);
});

test("after an interrupt, BrowserKernel re-runs only the cells that the next one depends on", async () => {
  const { events, kernel, run, workers } = await opened();
  for (const code of ["const rain = 1;", "const tide = 2;", "const both = rain + 1;"]) {
    await run(code);
    workers.finish();
  }
  const endless = await run("while (true) {}");
  await kernel.interrupt();
  expect(workers.ended).toBe(1);
  const ofEndless = events.filter(({ parentId }) => parentId === endless);
  expect(ofEndless.slice(-2).map(({ type }) => type)).toEqual(["error", "status"]);

  workers.given.length = 0;
  events.length = 0;
  await run("both");
  workers.print("not to be seen");
  for (let nth = 0; nth < 3; nth++) workers.finish();
  expect(workers.given).toEqual(["const rain = 1;", "const both = rain + 1;", "both"]);
  expect(events.map(({ type }) => type)).not.toContain("stream");

  workers.given.length = 0;
  await run("tide + rain");
  workers.finish();
  workers.finish();
  expect(workers.given).toEqual(["const tide = 2;", "tide + rain"]);
});

test("BrowserKernel records executions until it restarts", async () => {
  const { kernel, run, workers } = await opened();
  const id = await run("1", "first");
  expect(await kernel.executions()).toEqual([{ cellId: "first", requestId: id, finished: false }]);
  workers.finish();
  expect((await kernel.execution(id))?.messages.map(({ type }) => type)).toEqual([
    "status",
    "execute_input",
    "status",
  ]);
  await kernel.restart();
  expect(await kernel.executions()).toEqual([]);
});
