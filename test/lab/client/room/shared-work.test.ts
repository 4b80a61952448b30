import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { WorkFiles } from "../../../../src/lab/host/host.ts";
import type { Member } from "../../../../src/lab/client/room/member.ts";
import { SharedWork } from "../../../../src/lab/client/room/shared-work.ts";
import { workFile } from "../../../../src/lab/shared/work-file.ts";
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
    const text = workFile(new Map([["exercises/quorum/quorum.ts", "// long"]]));
    const files: Partial<WorkFiles> = { save: async () => ({ text, problems: [] }) };
    const work = new SharedWork({ key: "mine" } as Member, files as WorkFiles);
    await work.pull();
    await vi.advanceTimersByTimeAsync(60_000);
    expect([sent, work.isTooLarge.value]).toEqual([1, true]);
    work.changed();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(sent).toBe(2);
  },
);
