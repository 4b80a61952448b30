import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, expect, it } from "vitest";
import { resolveNotebooks } from "../../../../src/jupyter/commands/run/targets.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const folder = folderOfSuite();
beforeAll(async () => {
  for (const name of ["course/.ipynb_checkpoints", "notes"])
    await mkdir(join(folder, name), { recursive: true });
  for (const name of ["course/02.ipynb", "course/01.ipynb", "course/own.ts", "notes/todo.md"])
    await writeFile(join(folder, name), "");
});

it.each([
  ["course", ["course/01.ipynb", "course/02.ipynb"]],
  ["c*", ["course/01.ipynb", "course/02.ipynb"]],
  ["notes", ["notes"]],
  ["course/02.ipynb", ["course/02.ipynb"]],
])("resolveNotebooks resolves %s to %j", async (path, notebooks) => {
  expect(await resolveNotebooks([join(folder, path)])).toEqual(notebooks.map((name) => join(folder, name)));
});

it.each(["01-bmc-meeting", "notebooks/01-bmc-meeting.ipynb", "01"])(
  "resolveNotebooks resolves %s to a built-in lesson from any folder",
  async (name) => {
    expect(await resolveNotebooks([join(folder, name)])).toEqual([
      fileURLToPath(new URL("../../../../notebooks/01-bmc-meeting.ipynb", import.meta.url)),
    ]);
  },
);

it("resolveNotebooks resolves 06 to lesson 06, not 06b", async () => {
  const [path] = await resolveNotebooks([join(folder, "06")]);
  expect(path).toMatch(/06-throughput\.ipynb$/);
});

it.each(["0", "99-unknown.ipynb"])("resolveNotebooks returns the unknown name %s unchanged", async (name) => {
  expect(await resolveNotebooks([join(folder, name)])).toEqual([join(folder, name)]);
});

it("resolveNotebooks does not resolve to a built-in lesson when running in place", async () => {
  const path = join(folder, "01-bmc-meeting");
  expect(await resolveNotebooks([path], { inPlace: true })).toEqual([path]);
});
