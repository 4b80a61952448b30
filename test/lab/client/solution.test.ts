import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { Drafts } from "../../../src/lab/client/model/drafts.ts";
import { SolutionText } from "../../../src/lab/client/model/solution.ts";
import type { Solution } from "../../../src/lab/host/exercises.ts";
import { Solutions } from "../../../src/lab/shared/solutions.ts";
import { workOf } from "../shared/storage/memory-files.ts";
import { openBrowserStorage } from "./browser-storage.ts";

const path = "exercises/acceptor/acceptor.ts";
let work: ReturnType<typeof workOf>;
let isDown: boolean;

function hostOf({ store }: typeof work) {
  const solutions = new Solutions(store, { stub: async () => "stub", place: () => path });
  return {
    solution: async (slug: string) => solutions.read(slug),
    async saveSolution(...save: Parameters<Solutions["save"]>) {
      if (isDown) throw new Error("The lab is not responding.");
      return solutions.save(...save);
    },
    keepAttempt: async (slug: string, text: string) => solutions.keep(slug, text),
    offerAttempt: async (slug: string, text: string) => solutions.offer(slug, text),
    settleSolution: async (slug: string, id: string) => solutions.settle(slug, id),
  };
}

async function open(host = hostOf(work), drafts = new Drafts("work")): Promise<SolutionText> {
  const solution = new SolutionText(
    host,
    { slug: "acceptor", solution: await host.solution("acceptor"), attempts: [] },
    drafts,
  );
  await solution.saver.recover();
  return solution;
}

/** Types in a new tab while the lab is down, and closes the tab. */
async function leaveDraft(text: string, folder = "work"): Promise<void> {
  const solution = await open(hostOf(work), new Drafts(folder));
  isDown = true;
  solution.edit(text);
  solution.saver.stop();
  await vi.advanceTimersByTimeAsync(0);
  isDown = false;
}

const inBrowser = (): string => Object.values(localStorage).join();
const texts = (): readonly string[] => Object.values(work.visible());

beforeEach(() => {
  openBrowserStorage();
  [work, isDown] = [workOf({ [path]: "first" }), false];
  vi.useFakeTimers();
});
afterEach(() => void vi.useRealTimers());

describe("SolutionText", () => {
  test("keeps an edit as a draft in localStorage until it is autosaved", async () => {
    (await open()).edit("mine");
    await vi.advanceTimersByTimeAsync(200);
    expect([inBrowser(), texts()]).toEqual([expect.stringContaining("mine"), ["first"]]);
    await vi.advanceTimersByTimeAsync(1_000);
    expect([inBrowser(), texts()]).toEqual(["", ["mine"]]);
  });

  test("picks up changes to the file if there are no local edits", async () => {
    const solution = await open();
    work.texts.set(path, "from another tab");
    await solution.saver.refresh();
    expect(solution.text.value).toBe("from another tab");
  });

  test("keeps its text and asks if the file has been deleted", async () => {
    const solution = await open();
    work.texts.delete(path);
    await solution.saver.refresh();
    expect([solution.text.value, solution.saver.alternative.value]).toEqual(["first", "stub"]);
  });

  test.each([
    ["mine", ["mine", "from an editor"]],
    ["other", ["from an editor", "mine"]],
  ] as const)(
    "backs up the version that loses when a conflict is resolved with %s",
    async (choice, files) => {
      const solution = await open();
      solution.edit("mine");
      work.texts.set(path, "from an editor");
      expect(await solution.save()).toBe(false);
      expect([solution.text.value, solution.saver.alternative.value]).toEqual(["mine", "from an editor"]);
      await solution.saver.choose(choice);
      expect([solution.text.value, texts(), inBrowser()]).toEqual([files[0], files, ""]);
    },
  );

  test("ignores the response to a poll that a save has overtaken", async () => {
    const host = hostOf(work);
    const solution = await open(host);
    const [stale, response] = [await host.solution("acceptor"), Promise.withResolvers<Solution>()];
    vi.spyOn(host, "solution").mockReturnValueOnce(response.promise);
    const polling = solution.saver.refresh();
    await vi.advanceTimersByTimeAsync(0);
    solution.edit("mine");
    await solution.save();
    response.resolve(stale);
    await polling;
    expect(solution.text.value).toBe("mine");
  });

  test("saves edits made during a save", async () => {
    const solution = await open();
    solution.edit("second");
    const saving = solution.save();
    solution.edit("third");
    expect([await saving, texts()]).toEqual([true, ["third"]]);
  });

  test("keeps the draft and retries while the server is down", async () => {
    const solution = await open();
    isDown = true;
    solution.edit("mine");
    expect([await solution.save(), solution.saver.state.value.kind]).toEqual([false, "failed"]);
    expect(inBrowser()).toContain("mine");
    isDown = false;
    await vi.advanceTimersByTimeAsync(5_000);
    expect(texts()).toEqual(["mine"]);
  });

  test("backs up the text as an attempt before replacing it", async () => {
    const solution = await open();
    solution.edit("mine");
    await solution.replace("stub");
    expect(texts()).toEqual(["stub", "mine"]);
  });
});

describe("a draft", () => {
  test("is restored and saved after its tab was closed", async () => {
    await leaveDraft("typed last");
    expect((await open()).text.value).toBe("typed last");
    await vi.advanceTimersByTimeAsync(1_000);
    expect([texts(), inBrowser()]).toEqual([["typed last"], ""]);
  });

  test("of 0.6.0, which is based on an older revision, is offered as the other version", async () => {
    localStorage.setItem(
      "paxoslab:solution:acceptor",
      JSON.stringify({ revision: "older", text: "typed last" }),
    );
    const solution = await open();
    expect([solution.text.value, solution.saver.alternative.value, inBrowser()]).toEqual([
      "first",
      "typed last",
      "",
    ]);
    await solution.saver.choose("other");
    expect([solution.saver.alternative.value, texts()]).toEqual([
      null,
      ["typed last", "typed last", "first"],
    ]);
  });

  test("stays out of another work folder", async () => {
    await leaveDraft("typed elsewhere", "another folder");
    expect([(await open()).text.value, inBrowser()]).toEqual([
      "first",
      expect.stringContaining("typed elsewhere"),
    ]);
  });

  test("that the browser refuses puts the page at risk until the host has the text", async () => {
    vi.spyOn(Object.getPrototypeOf(localStorage), "setItem").mockImplementation(() => {
      throw new DOMException("full", "QuotaExceededError");
    });
    const drafts = new Drafts("work");
    const solution = await open(hostOf(work), drafts);
    solution.edit("mine");
    await vi.advanceTimersByTimeAsync(200);
    expect(drafts.isAtRisk.value).toBe(true);
    await solution.save();
    expect(drafts.isAtRisk.value).toBe(false);
  });
});
