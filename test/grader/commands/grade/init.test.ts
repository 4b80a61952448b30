import { readdir, readFile } from "node:fs/promises";
import { registerHooks } from "node:module";
import { expect, it } from "vitest";
import type { GeneratedFile } from "../../../../src/grader/commands/grade/deliver.ts";
import { actions, gradescope } from "../../../../src/grader/commands/grade/templates.ts";

// GitHub's parser imports JSON as bundlers do, without the attribute that Node wants.
const hooks = registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context);
    return specifier.endsWith(".json") ? { ...found, importAttributes: { type: "json" } } : found;
  },
});
const { convertWorkflowTemplate, NoOperationTraceWriter, parseWorkflow } =
  await import("@actions/workflow-parser");
hooks.deregister();

/** What GitHub's own parser has to say of a workflow. */
async function workflowErrors(content: string): Promise<readonly string[]> {
  const { context, value } = parseWorkflow({ name: "grade.yml", content }, new NoOperationTraceWriter());
  if (value !== undefined) await convertWorkflowTemplate(context, value);
  return context.errors.getErrors().map(({ message }) => message);
}

const workflow = (exercises: readonly string[], course: readonly GeneratedFile[] = []): string => {
  const tarball = Buffer.from("the package, packed");
  const made = actions.make({ tarball, exercises, course, timeZone: "Asia/Kolkata", notApplied: [] });
  return String(made.find(({ path }) => path.endsWith(".yml"))!.content);
};

const workflows = new URL("../../../../.github/workflows/", import.meta.url);

it.each(await readdir(workflows))("GitHub accepts this repository's %s", async (name) => {
  const file = new URL(name, workflows);
  expect(await workflowErrors(await readFile(file, "utf8"))).toEqual([]);
});

it.each([[[]], [["ballots", "quorum"]]])("GitHub accepts the workflow for %j", async (exercises) => {
  expect(await workflowErrors(workflow(exercises))).toEqual([]);
});

it("the workflow for a course file is valid and passes --course to every grading step", async () => {
  const withCourse = workflow(["tickets"], [{ path: "course/course.yaml", content: "" }]);
  expect(await workflowErrors(withCourse)).toEqual([]);
  const grading = withCourse.split("\n").filter((line) => line.trim().startsWith("paxoslab grade "));
  expect(grading).toHaveLength(4);
  for (const line of grading)
    expect(line).toContain('--course "$GITHUB_WORKSPACE/.github/paxoslab/course/course.yaml"');
});

it("GitHub's workflow parser rejects runner.temp in a job's defaults", async () => {
  const early = workflow([]).replace(
    "    steps:",
    "    defaults:\n      run:\n        working-directory: ${{ runner.temp }}\n    steps:",
  );
  expect(await workflowErrors(early)).toEqual([expect.stringContaining("runner")]);
});

it.each([
  ["acceptor", false],
  ["replicated-store", true],
])("Gradescope's README for %s asks for a longer timeout: %s", async (slug, isNeeded) => {
  const bundle = { tarball: Buffer.from(""), exercises: [slug], course: [], timeZone: "UTC", notApplied: [] };
  const readme = (await gradescope.make(bundle)).find(({ path }) => path === "README.md")!;
  expect(String(readme.content).includes("timeout to 40 minutes")).toBe(isNeeded);
});
