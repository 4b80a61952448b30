import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { SolutionText } from "../../../src/lab/client/model/solution.ts";
import type { Attempt, Solution } from "../../../src/lab/host/exercises.ts";
import type { SolutionSaved } from "../../../src/lab/host/host.ts";
import { openBrowserStorage } from "./browser-storage.ts";

/** A host with one file, which other programs write, too. */
class OneFile {
  text = "stub";
  readonly kept: string[] = [];
  isDown = false;

  get current(): Solution {
    return { text: this.text, revision: `of ${this.text}`, place: "exercises/acceptor.ts" };
  }

  async solution(): Promise<Solution> {
    return this.current;
  }

  async saveSolution(_: string, text: string, revision: string | null): Promise<SolutionSaved> {
    if (this.isDown) throw new Error("The lab's server does not answer.");
    if (revision !== this.current.revision) return { kind: "conflict", current: this.current };
    this.text = text;
    return { kind: "saved", solution: this.current };
  }

  async keepAttempt(_: string, text: string): Promise<readonly Attempt[]> {
    this.kept.push(text);
    return this.kept.map((name) => ({ name, keptAt: "" }));
  }
}

const open = (file: OneFile): SolutionText =>
  new SolutionText(file, { slug: "acceptor", solution: file.current, attempts: [] });

const draftKey = "paxoslab:solution:acceptor";

describe("SolutionText", () => {
  let file: OneFile;
  beforeEach(() => {
    openBrowserStorage();
    file = new OneFile();
    vi.useFakeTimers();
  });
  afterEach(() => void vi.useRealTimers());

  test("keeps an edit as a draft in localStorage until it is autosaved", async () => {
    const solution = open(file);
    solution.edit("mine");
    expect(localStorage.getItem(draftKey)).toContain("mine");
    await vi.advanceTimersByTimeAsync(1_000);
    expect(file.text).toBe("mine");
    expect(localStorage.getItem(draftKey)).toBeNull();
  });

  test("picks up changes to the file if there are no local edits", async () => {
    const solution = open(file);
    file.text = "from an editor";
    await solution.poll();
    expect(solution.text.value).toBe("from an editor");
  });

  test.each([
    { keep: "mine", inFile: "mine", kept: "from an editor" },
    { keep: "theirs", inFile: "from an editor", kept: "mine" },
  ])("backs up the other version when a conflict is resolved with $keep", async (choice) => {
    const solution = open(file);
    solution.edit("mine");
    file.text = "from an editor";
    expect(await solution.save()).toBe(false);
    expect(solution.state.value).toMatchObject({ kind: "conflict", current: { text: "from an editor" } });
    expect(solution.text.value).toBe("mine");
    await (choice.keep === "mine" ? solution.keepMine() : solution.takeTheirs());
    expect(solution.text.value).toBe(choice.inFile);
    expect(file.text).toBe(choice.inFile);
    expect(file.kept).toEqual([choice.kept]);
  });

  test("ignores the response to a poll that a save has overtaken", async () => {
    const solution = open(file);
    const [stale, response] = [file.current, Promise.withResolvers<Solution>()];
    file.solution = async () => response.promise;
    const polling = solution.poll();
    solution.edit("mine");
    await solution.save();
    response.resolve(stale);
    await polling;
    expect(solution.text.value).toBe("mine");
  });

  test("saves edits made during a save", async () => {
    const solution = open(file);
    solution.edit("first");
    const saving = solution.save();
    solution.edit("second");
    expect(await saving).toBe(true);
    expect(file.text).toBe("second");
  });

  test("keeps the draft and retries while the server is down", async () => {
    const solution = open(file);
    file.isDown = true;
    solution.edit("mine");
    expect(await solution.save()).toBe(false);
    expect(solution.state.value.kind).toBe("failed");
    expect(localStorage.getItem(draftKey)).toContain("mine");
    file.isDown = false;
    await vi.advanceTimersByTimeAsync(5_000);
    expect(file.text).toBe("mine");
  });

  test("restores and saves a draft after the tab was closed", async () => {
    localStorage.setItem(draftKey, JSON.stringify({ revision: file.current.revision, text: "typed last" }));
    const solution = open(file);
    expect(solution.text.value).toBe("typed last");
    await vi.advanceTimersByTimeAsync(100);
    expect(file.text).toBe("typed last");
  });

  test("reports a conflict if a draft is based on an older revision", () => {
    localStorage.setItem(draftKey, JSON.stringify({ revision: "of something older", text: "typed last" }));
    const solution = open(file);
    expect(solution.text.value).toBe("typed last");
    expect(solution.state.value).toMatchObject({ kind: "conflict", current: { text: "stub" } });
  });

  test("backs up the text as an attempt before replacing it", async () => {
    const solution = open(file);
    solution.edit("mine");
    await solution.replace("stub again");
    expect(file.text).toBe("stub again");
    expect(solution.attempts.value.map(({ name }) => name)).toEqual(["mine"]);
  });
});
