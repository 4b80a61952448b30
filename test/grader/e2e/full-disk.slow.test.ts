import { spawnSync } from "node:child_process";
import { cp, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { program } from "../../support/program.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { fromCourse } from "./class.ts";
import { needsLinux } from "../../support/needs.ts";

/** A limit on the size of files stands for a disk that fills up: the kernel refuses to write in the same way. */
describe("paxoslab grade, when a write fails", needsLinux, () => {
  const root = folderOfSuite();
  beforeAll(async () => {
    for (let nth = 0; nth < 3; nth++) {
      await mkdir(join(root, `class/Student ${nth}`), { recursive: true });
      await cp(fromCourse("solutions/ballots/ballots.ts"), join(root, `class/Student ${nth}/ballots.ts`));
    }
  });

  const shell = (script: string, ...args: readonly string[]): ReturnType<typeof spawnSync> =>
    spawnSync("bash", ["-c", script, "bash", process.execPath, program, "grade", ...args], {
      encoding: "utf8",
    });

  it("reports the lack of space, exits with 3, and resumes on the next run", () => {
    const out = join(root, "grades.json");
    const args = [join(root, "class"), "--exercise", "ballots", "--format", "json", "--out", out];
    const full = shell('ulimit -f 4; exec "$@"', ...args, "--allow-weak-isolation");
    expect(full.stderr).toMatch(
      /grades\.json\.ledger\.jsonl cannot be written: .*Free some space and run the command again/,
    );
    expect(full.stderr).not.toContain("bug in paxoslab");
    expect(full.status).toBe(3);
    const again = shell('exec "$@"', ...args, "--allow-weak-isolation");
    expect(again.stderr).toContain("resuming from");
    expect(again.status).toBe(0);
  });

  it("exits with 0 if stdout is a closed pipe, and with 3 if it is a full disk", () => {
    const from = ["--from", join(root, "grades.json"), "--format", "json"];
    const read = shell('"$@" | head -c 1; exit "${PIPESTATUS[0]}"', ...from);
    expect(read).toMatchObject({ status: 0, stdout: "{", stderr: "" });
    const full = shell('exec "$@" > /dev/full', ...from);
    expect(full).toMatchObject({
      status: 3,
      stderr: "paxoslab: standard output cannot be written: the disk is full.\n",
    });
  });
});
