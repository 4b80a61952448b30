import { execFileSync } from "node:child_process";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { courseExercises } from "../../src/judge/study/folders.ts";
import { isOfCourse } from "../../src/judge/study/stubs.ts";
import { layAside } from "../../dev/exercises.ts";
import { folderOfTest } from "../support/folders.ts";
import { needs, whyNoProgram } from "../support/needs.ts";

it(
  "layAside takes the original stub from git if a solution was committed over it",
  needs(whyNoProgram("git")),
  async () => {
    const fork = folderOfTest();
    const print = vi.spyOn(process.stdout, "write").mockReturnValue(true);
    onTestFinished(() => {
      print.mockRestore();
    });
    const commit = (): void => {
      const author = ["-c", "user.name=Asha", "-c", "user.email=asha@example.org"];
      for (const args of [["init"], ["add", "."], [...author, "commit", "--message", "Mine"]])
        execFileSync("git", args, { cwd: fork, stdio: "ignore" });
    };
    const exercises = join(fork, "exercises");
    await cp(courseExercises, exercises, { recursive: true });
    commit();
    await writeFile(join(exercises, "proposer/proposer.ts"), "// my solution\n");
    commit();

    await layAside(exercises, join(fork, "handed-out"));
    const stub = await readFile(join(fork, "handed-out/proposer/proposer.ts"), "utf8");
    expect(stub).toContain("TODO");
    expect(isOfCourse(stub)).toBe(true);
    expect(print).toHaveBeenCalledWith(
      expect.stringMatching(
        /^exercises\/proposer\/proposer\.ts is not the file of the course, so learners get that one from git\./,
      ),
    );
  },
);
