import { spawnSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { root } from "../../dev/places.ts";
import { actions } from "../../src/grader/commands/grade/templates.ts";
import { skipping } from "../support/needs.ts";

const bin = join(homedir(), ".cache/paxoslab/actionlint/bin");
const whyNot = existsSync(bin)
  ? undefined
  : "actionlint was not found: install micromamba, and run .ci/install-programs --all";

/** Checks a workflow, and its scripts with ShellCheck. */
function lint(input: string) {
  const { status, stdout, stderr } = spawnSync(join(bin, "actionlint"), ["-oneline", "-"], {
    input,
    cwd: root,
    env: { PATH: bin },
    encoding: "utf8",
  });
  return { status, findings: stdout + stderr };
}

const read = (file: string): string => readFileSync(join(root, file), "utf8");

// Debian has no actionlint, so `.ci/run` has to pass without it.
describe("actionlint", skipping(whyNot), () => {
  it.each(globSync([".github/workflows/*", "docs/**/github-*.yml"], { cwd: root }))("accepts %s", (file) => {
    expect(lint(read(file))).toEqual({ status: 0, findings: "" });
  });

  it.each([
    { exercises: [], course: [] },
    { exercises: ["ballots", "quorum"], course: [{ path: "course/course.yaml", content: "" }] },
  ])("accepts the workflow of grade --init actions for $exercises", (bundle) => {
    const files = actions.make({
      ...bundle,
      tarball: Buffer.from(""),
      timeZone: "Asia/Kolkata",
      notApplied: [],
    });
    const { content } = files.find(({ path }) => path.endsWith(".yml"))!;
    expect(lint(String(content))).toEqual({ status: 0, findings: "" });
  });

  it.each([
    ["steps.pages.", "steps.page.", "[expression]"],
    ['"$BASE"', "$BASE", "[shellcheck]"],
  ])("notices if %s becomes %s", (correct, wrong, rule) => {
    expect(lint(read(".github/workflows/site.yml").replace(correct, wrong)).findings).toContain(rule);
  });
});
