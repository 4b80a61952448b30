import { once } from "node:events";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Member } from "../../../../src/lab/client/room/member.ts";
import { addRoomRoutes } from "../../../../src/workshop/routes.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { openRoom } from "../../../workshop/course.ts";
import { openBrowserStorage } from "../browser-storage.ts";
import { openPageEvents } from "./page-events.ts";

let workshop: ReturnType<typeof openRoom>;
let page: ReturnType<typeof openPageEvents>;
let member: Member;
/** Answers in place of the room while it is set. */
let gateway: ((request: RequestInit) => Promise<Response>) | null;

beforeEach(async () => {
  workshop = openRoom(folderOfTest());
  await addRoomRoutes(workshop.app, workshop.room);
  const address = await workshop.app.listen({ host: "127.0.0.1", port: 0 });
  const forward = fetch;
  gateway = null;
  vi.stubGlobal(
    "fetch",
    async (path: string, request: RequestInit) => gateway?.(request) ?? forward(address + path, request),
  );
  vi.stubGlobal("location", new URL(address));
  openBrowserStorage();
  page = openPageEvents();
  member = new Member();
  await member.join({ code: workshop.room.secrets.code, name: "Asha", onlyIfFree: true });
});
afterEach(async () => {
  vi.unstubAllGlobals();
  await workshop.app.close();
});

const raiseHand = (): void => member.report({ kind: "hand", question: "Why a majority?" });

test.each([
  [401, "<h1>Sign in</h1>"],
  [401, '{"message":"Unauthorized","reason":null}'],
  [200, '{"message":"Sign in"}'],
])(
  "a participant keeps their key and their report if a gateway responds with %i %s",
  async (status, body) => {
    gateway = async () => new Response(body, { status });
    raiseHand();
    await expect.poll(() => member.isOnline.value).toBe(false);
    gateway = null;
    await member.send();
    expect(JSON.stringify(workshop.room.instructorView())).toContain("Why a majority?");
  },
);

test("a participant loses a key that the room refuses", async () => {
  localStorage.setItem("paxoslab:room:key", "from another workshop");
  raiseHand();
  await expect.poll(() => member.key).toBeUndefined();
});

test.each([
  ["online", "window"],
  ["visibilitychange", "document"],
] as const)("a report on a dead connection is sent again after the event %s", async (event, target) => {
  gateway = async ({ signal }) => {
    await once(signal!, "abort");
    throw signal!.reason;
  };
  raiseHand();
  gateway = null;
  page[target].dispatchEvent(new Event(event));
  await expect.poll(() => member.unsent.value).toBe(0);
});
