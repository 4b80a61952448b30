import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SharedWork } from "../../../../src/lab/client/room/shared-work.ts";
import { exportWork, importWork } from "../../../../src/lab/shared/storage/transfer.ts";
import { workOf } from "../../shared/storage/memory-files.ts";
import { openBrowserStorage } from "../browser-storage.ts";
import { roomHeader } from "../../../../src/lab/host/room.ts";
import { openPageEvents } from "./page-events.ts";

const fromRoom = { [roomHeader]: "1" };

beforeEach(() => {
  openPageEvents();
  openBrowserStorage();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ["the room", fromRoom],
  ["a proxy", {}],
])(
  "SharedWork flags work that is too large for %s and retries only after a change",
  async (_server, headers) => {
    let sent = 0;
    vi.stubGlobal("fetch", async (_: string, { method }: RequestInit) => {
      if (method === "GET") return Response.json({ files: {} }, { headers: fromRoom });
      sent++;
      return Response.json(
        { message: "Your work is larger than a room can keep." },
        { status: 413, headers },
      );
    });
    const work = new SharedWork({ key: "mine" }, workOf({ "exercises/quorum/quorum.ts": "// long" }).store);
    await work.pull();
    await vi.advanceTimersByTimeAsync(60_000);
    expect([sent, work.isTooLarge.value]).toEqual([1, true]);
    work.changed();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(sent).toBe(2);
  },
);

test("an export says that it lacks the work of other devices if the room cannot be reached", async () => {
  vi.stubGlobal("fetch", async () => Promise.reject(new TypeError("offline")));
  const { store } = workOf({ "exercises/quorum/quorum.ts": "// mine" });
  const files = {
    save: async () => exportWork(store),
    open: async (text: string) => importWork(store, text),
  };
  expect(await new SharedWork({ key: "mine" }, store).export(files)).toMatchObject({
    count: 1,
    problems: ["Anything new from your other devices is left out: The room is not responding."],
  });
});
