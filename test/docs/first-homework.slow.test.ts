import { spawnSync } from "node:child_process";
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { program } from "../support/program.ts";
import { needs } from "../support/needs.ts";
import { whyNoBubblewrap } from "../grader/bubblewrap.ts";
import { blocksIn } from "./guide.ts";
import { expectExcerpt } from "./transcript.ts";

const page = "docs/guides/first-homework.md";

/** Runs each command of a `console` block in a shell, expects the output below it, and returns the exit codes. */
function follow(block: string, cwd: string): readonly (number | null)[] {
  const env = { ...process.env, NO_COLOR: "1", PAXOSLAB_WORK: join(cwd, "../work") };
  return Array.from(block.matchAll(/^\$ (.*)\n((?:(?!\$ ).*\n)*)/gm), ([, command = "", output = ""]) => {
    const script = `${command.replace("npx paxoslab", '"$0" "$1"')} 2>&1`;
    const { stdout, status } = spawnSync("sh", ["-c", script, process.execPath, program], {
      cwd,
      env,
      encoding: "utf8",
    });
    expectExcerpt(stdout, output);
    return status;
  });
}

it(`${page} works as shown`, { ...needs(whyNoBubblewrap()), timeout: 300_000 }, ({ onTestFinished }) => {
  const clone = mkdtempSync(join(tmpdir(), "first-homework-"));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  symlinkSync(join(import.meta.dirname, "../../docs"), join(clone, "docs"), "junction");
  const folder = join(clone, "my-course");
  mkdirSync(folder);
  const [rules, extension] = blocksIn(page, "yaml");
  const [doctor, init, ...grading] = blocksIn(page, "console");
  const total = grading.pop();

  expect(follow(doctor! + init!, folder)).toEqual([0, 0]);
  writeFileSync(join(folder, "course.yaml"), rules!);
  expect(grading.map((block) => follow(block, folder))).toEqual([[0, 0, 0, 0], [5], [0, 0, 0], [1]]);
  const feedback = readFileSync(join(folder, "grades/hw1/pages/Bela-Sen.html"), "utf8");
  expectExcerpt(feedback.replaceAll(/<[^>]+>/g, " "), blocksIn(page, "text")[0]!);

  appendFileSync(join(folder, "course.yaml"), extension!);
  expect(follow(total!, folder)).toEqual([0]);
});
