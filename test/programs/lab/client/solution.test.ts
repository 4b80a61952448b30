import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { SolutionText } from "../../../../src/programs/lab/client/model/solution.ts";
import type { Attempt, Solution } from "../../../../src/programs/lab/host/exercises.ts";
import type { SolutionSaved } from "../../../../src/programs/lab/host/host.ts";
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

describe("the text of a solution", () => {
  let file: OneFile;
  beforeEach(() => {
    openBrowserStorage();
    file = new OneFile();
    vi.useFakeTimers();
  });
  afterEach(() => void vi.useRealTimers());

  test("is in the file soon after it was typed, and in the browser until then", async () => {
    const solution = open(file);
    solution.edit("mine");
    expect(localStorage.getItem(draftKey)).toContain("mine");
    await vi.advanceTimersByTimeAsync(1_000);
    expect(file.text).toBe("mine");
    expect(localStorage.getItem(draftKey)).toBeNull();
  });

  test("follows the file while nothing is typed here", async () => {
    const solution = open(file);
    file.text = "from an editor";
    await solution.poll();
    expect(solution.text.value).toBe("from an editor");
  });

  test.each([
    { keep: "mine", inFile: "mine", kept: "from an editor" },
    { keep: "theirs", inFile: "from an editor", kept: "mine" },
  ])("if both have changed, both stay: whoever keeps $keep finds the other again", async (choice) => {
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

  test("what is typed during a save is saved, too", async () => {
    const solution = open(file);
    solution.edit("first");
    const saving = solution.save();
    solution.edit("second");
    expect(await saving).toBe(true);
    expect(file.text).toBe("second");
  });

  test("waits in the browser while the host is down, and is tried again", async () => {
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

  test("comes back after the page was closed too early", async () => {
    localStorage.setItem(draftKey, JSON.stringify({ revision: file.current.revision, text: "typed last" }));
    const solution = open(file);
    expect(solution.text.value).toBe("typed last");
    await vi.advanceTimersByTimeAsync(100);
    expect(file.text).toBe("typed last");
  });

  test("typed before another program wrote the file, it is a second version and replaces nothing", () => {
    localStorage.setItem(draftKey, JSON.stringify({ revision: "of something older", text: "typed last" }));
    const solution = open(file);
    expect(solution.text.value).toBe("typed last");
    expect(solution.state.value).toMatchObject({ kind: "conflict", current: { text: "stub" } });
  });

  test("is kept when another takes its place", async () => {
    const solution = open(file);
    solution.edit("mine");
    await solution.replace("stub again");
    expect(file.text).toBe("stub again");
    expect(solution.attempts.value.map(({ name }) => name)).toEqual(["mine"]);
  });
});
