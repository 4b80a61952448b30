import { expect, test, vi } from "vitest";
import type { CellRun, RunReply, RunRequest } from "../../../src/lab/host/kernel.ts";
import { KnobWorker } from "../../../src/lab/client/model/knob-runs.ts";
import type { PageWorker } from "../../../src/lab/client/in-browser/start-worker.ts";

const cell = (code: string): CellRun => ({ code, earlier: [], knobs: {}, changes: [] });

/** A worker that shows each cell's code, but never ends a cell that says "for ever". */
class Echo implements PageWorker {
  static started = 0;
  static asked: string[] = [];
  onmessage: PageWorker["onmessage"] = null;
  onerror: PageWorker["onerror"] = null;
  #isEnded = false;

  constructor() {
    Echo.started += 1;
  }

  postMessage({ id, code }: RunRequest): void {
    Echo.asked.push(code);
    if (code === "for ever") return;
    const reply: RunReply = { id, outcome: { kind: "done", messages: [{ type: code, content: {} }] } };
    queueMicrotask(() => {
      if (!this.#isEnded) this.onmessage?.call(this as never, { data: reply } as MessageEvent<RunReply>);
    });
  }

  terminate(): void {
    this.#isEnded = true;
  }
}

const shown = (code: string): object => ({ kind: "done", messages: [{ type: code, content: {} }] });

test("KnobWorker computes only the first and last of several queued runs", async () => {
  Echo.asked = [];
  const runner = new KnobWorker(() => new Echo());
  const outcomes = await Promise.all(["1", "2", "3", "4"].map(async (code) => runner.run(cell(code))));
  expect(Echo.asked).toEqual(["1", "4"]);
  expect(outcomes).toEqual([shown("1"), null, null, shown("4")]);
});

test("KnobWorker times out an endless run and starts a new worker", async () => {
  vi.useFakeTimers();
  try {
    Echo.started = 0;
    const runner = new KnobWorker(() => new Echo());
    const endless = runner.run(cell("for ever"));
    await vi.advanceTimersByTimeAsync(60_000);
    expect(await endless).toEqual({
      kind: "failed",
      why: "The cell timed out after 60 seconds.",
    });
    const again = runner.run(cell("for ever"));
    const next = runner.run(cell("5"));
    await vi.advanceTimersByTimeAsync(1_000);
    expect([await again, await next]).toEqual([null, shown("5")]);
    expect(Echo.started).toBe(3);
  } finally {
    vi.useRealTimers();
  }
});
