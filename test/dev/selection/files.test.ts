import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needs, whyNoProgram } from "../../support/needs.ts";
import { changedFiles } from "./files.ts";

it(
  "changedFiles lists a branch's committed, renamed, edited and new files",
  needs(whyNoProgram("git")),
  () => {
    const cwd = writeFiles(folderOfTest(), { ".gitignore": "dist", old: "a", edited: "b", others: "c" });
    const settings = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false"].flatMap(
      (one) => ["-c", one],
    );
    const git = (...lines: string[]): void => {
      for (const line of lines)
        execFileSync("git", [...settings, ...line.split(" ")], { cwd, stdio: "pipe" });
    };
    git("init -b main", "add .", "commit -m first", "branch mine", "rm others", "commit -m theirs");
    git("switch mine", "mv old renamed", "commit -m mine");
    writeFiles(cwd, { edited: "B", "Zoë's notes": "", dist: "" });

    expect(changedFiles(cwd)).toEqual(["edited", "old", "renamed", "Zoë's notes"]);
    expect(changedFiles(cwd, "HEAD")).toEqual(["edited", "Zoë's notes"]);
    expect(() => changedFiles(cwd, "nowhere")).toThrow("nowhere");
  },
);
