import { spawnSync } from "node:child_process";
import { cpSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderOfTest } from "../support/folders.ts";
import { program } from "../support/program.ts";

/** Builds a site, without --course, beside the example course, whose hidden solution has a string that no minifier changes. */
function siteWith(editJudge: (text: string) => string) {
  const folder = folderOfTest();
  cpSync(join(import.meta.dirname, "../../docs/example-course"), folder, { recursive: true });
  const edit = (file: string, change: typeof editJudge) =>
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), "utf8")));
  edit("course.yaml", (text) => `${text}hideSolutions: all\n`);
  edit("tickets/solution.ts", (text) =>
    text.replace(/function nextTicket.*\n/, '$& if (!drawn) throw "top secret";\n'),
  );
  edit("tickets/judge.ts", editJudge);
  const { stdout, stderr } = spawnSync(process.execPath, [program, "site", "--out", "site"], {
    cwd: folder,
    encoding: "utf8",
  });
  const textOf = (file: string) => readFileSync(join(folder, "site", file), "utf8");
  expect(
    globSync("**/*.*", { cwd: join(folder, "site") }).filter((file) => textOf(file).includes("top secret")),
  ).toEqual([]);
  expect(textOf("exercises/acceptor/reference.ts")).toBe("");
  return { said: stdout + stderr, judge: textOf("exercises/tickets/judge.js") };
}

test("a site has the checks of a custom exercise, but not its hidden solution", () => {
  expect(siteWith((text) => text).judge).toContain("goes on above the highest ticket");
});

test("a site has no checks that call the hidden solution", () => {
  const { said, judge } = siteWith((text) =>
    text.replace("Math.max(...drawn) + 1", "solution.nextTicket(drawn)"),
  );
  expect([judge, said]).toEqual(["", expect.stringContaining("The site offers no check for tickets")]);
});

test("the author of a custom exercise is told that its stub scores", () => {
  const { said } = siteWith((text) =>
    text
      .replace(/needs: .*/, "")
      .replace("nextTicket([]) === 1", "nextTicket([]) <= 1")
      .replace(/"begins with 0".*/, ""),
  );
  expect(said).toMatch(/the untouched stub .*tickets.ts gets 0.75 of 3 points, for “begins with 1”/);
});
