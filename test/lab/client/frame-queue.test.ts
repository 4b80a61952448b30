import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FrameQueue, type QueuedFrame } from "../../../src/lab/client/outputs/frame-queue.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** Frames in one process: an endless one keeps all that are there, and all that come, from answering. */
class Stage {
  readonly frameQueue = new FrameQueue();
  readonly states = new Map<string, "running" | "waiting" | "stopped">();
  readonly endless = new Set<string>();

  enter(name: string): void {
    const frame: QueuedFrame = {
      start: () => {
        this.states.set(name, "running");
        if (this.#isStuckBeside(name)) return;
        this.frameQueue.loaded(frame);
        if (!this.endless.has(name)) this.frameQueue.shown(frame);
      },
      pause: () => this.states.set(name, "waiting"),
      stop: () => this.states.set(name, "stopped"),
    };
    this.frameQueue.enter(frame);
  }

  #isStuckBeside(name: string): boolean {
    return [...this.endless].some((other) => other !== name && this.states.get(other) === "running");
  }
}

test("FrameQueue stops a frame that hangs and runs all the others", () => {
  const stage = new Stage();
  stage.endless.add("b");
  for (const name of ["a", "b", "c", "d"]) stage.enter(name);
  expect(Object.fromEntries(stage.states)).toEqual({ a: "running", b: "running" });
  vi.runAllTimers();
  expect(Object.fromEntries(stage.states)).toEqual({
    a: "running",
    b: "stopped",
    c: "running",
    d: "running",
  });
});

test("FrameQueue stops an earlier frame that hangs later, and runs the next one", () => {
  const stage = new Stage();
  stage.enter("a");
  stage.endless.add("a");
  stage.enter("b");
  vi.runAllTimers();
  expect(Object.fromEntries(stage.states)).toEqual({ a: "stopped", b: "running" });
});
