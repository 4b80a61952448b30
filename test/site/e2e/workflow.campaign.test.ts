import { spawnSync } from "node:child_process";
import { globSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { root } from "../../../dev/places.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needs, needsPosix } from "../../support/needs.ts";
import { whyNoBrowser } from "../../support/browser.ts";

interface Workflow {
  readonly jobs: { readonly build: { readonly steps: readonly { readonly run?: string }[] } };
}

const { jobs } = parse(readFileSync(join(root, ".github/workflows/site.yml"), "utf8")) as Workflow;
const [, build, open] = jobs.build.steps.flatMap(({ run }) => run ?? []);

it(
  "the workflow that publishes the site honours course.yaml, and stops if no cell can run",
  { ...needs(whyNoBrowser), ...needsPosix },
  () => {
    const project = writeFiles(folderOfTest(), {
      "package.json": "{}",
      "course.yaml": "hideSolutions: all\n",
    });
    symlinkSync(join(root, "node_modules"), join(project, "node_modules"), "junction");
    const env = {
      ...process.env,
      BASE: "https://localhost/paxos/",
      GITHUB_SERVER_URL: "https://localhost",
      GITHUB_REPOSITORY: "asha/paxos",
    };
    const run = (script = "false") =>
      spawnSync("bash", ["-ec", script], { cwd: project, env, encoding: "utf8" });

    const built = run(build);
    expect(built.status, built.stderr).toBe(0);
    expect(built.stdout).toMatch(/solutions of \d+ exercises are hidden/);
    const opened = run(open);
    expect(opened.status, opened.stderr).toBe(0);

    for (const worker of globSync("_site/assets/worker-*.js", { cwd: project }))
      rmSync(join(project, worker));
    expect(run(open)).toMatchObject({ status: 1, stderr: expect.stringContaining("worker-") });
  },
);
