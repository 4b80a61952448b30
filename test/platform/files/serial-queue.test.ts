import { expect, it } from "vitest";
import { SerialQueue } from "../../../src/platform/files/serial-queue.ts";

it("SerialQueue starts a task at once when idle, and otherwise after the previous task", async () => {
  const turns = new SerialQueue();
  const events: string[] = [];
  const first = turns.run(async () => {
    events.push("first begins");
    await Promise.resolve();
    events.push("first ends");
    return 1;
  });
  events.push("asked");
  const second = turns.run(async () => events.push("second"));
  expect(await first).toBe(1);
  await second;
  expect(events).toEqual(["first begins", "asked", "first ends", "second"]);
  void turns.run(async () => events.push("third"));
  expect(events.at(-1)).toBe("third");
});

it("SerialQueue runs the next task after one fails", async () => {
  const turns = new SerialQueue();
  const failing = turns.run(async () => {
    throw new Error("no");
  });
  const next = turns.run(async () => "done");
  await expect(failing).rejects.toThrow("no");
  expect(await next).toBe("done");
});
