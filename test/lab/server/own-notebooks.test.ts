import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { Course, Lesson } from "../../../src/lab/host/lessons.ts";
import { known, serverOfSuite } from "./server-for-tests.ts";
import { needsPosix } from "../../support/needs.ts";

const server = serverOfSuite();
const at = (name: string): string => join(server.folder, "mine", name);

const notebook = (source: string, metadata = {}): string =>
  JSON.stringify({
    nbformat: 4,
    nbformat_minor: 5,
    metadata,
    cells: [{ cell_type: "markdown", id: "theirs", metadata: { tags: ["kept"] }, source }],
  });

beforeAll(async () => {
  await mkdir(at(""));
  await writeFile(
    at("python.ipynb"),
    notebook("", { kernelspec: { name: "python3", display_name: "3", language: "python" } }),
  );
  await writeFile(at("secret.json"), notebook("secret"));
});

const { ask } = server;

const slugFrom = async (how: string, path: string): Promise<string> =>
  encodeURIComponent((await ask("POST", `notebooks/${how}`, { path })).json<{ slug: string }>().slug);

test("a user's notebook is created, listed and offered as a path completion", async () => {
  const slug = await slugFrom("new", at("sales"));
  expect((await ask("GET", `lessons/${slug}`)).json<Lesson>()).toMatchObject({
    title: "sales.ipynb",
    cells: [{ kind: "code" }],
  });
  expect((await ask("GET", "notebooks")).json()).toMatchObject([{ slug: decodeURIComponent(slug) }]);
  expect((await ask("POST", "notebooks/paths", { path: at("s") })).json()).toEqual([at("sales.ipynb")]);
});

test("a user's notebook is saved in place with its cell IDs, unless another program changed it", async () => {
  await writeFile(at("old.ipynb"), notebook("one"));
  const path = `lessons/${await slugFrom("open", at("old.ipynb"))}`;
  const { cells, revision } = (await ask("GET", path)).json<Lesson>();
  const saved = await ask("PUT", path, { revision, cells: [{ ...cells[0], source: "two" }] });
  expect(JSON.parse(await readFile(at("old.ipynb"), "utf8"))).toMatchObject({
    cells: [{ id: "theirs", source: ["two"], metadata: { tags: ["kept"] } }],
  });
  await writeFile(at("old.ipynb"), notebook("three"));
  const refused = await ask("PUT", path, { revision: saved.json<Lesson>().revision, cells });
  expect([refused.statusCode, refused.json()]).toMatchObject([
    409,
    { current: { cells: [{ source: "three" }] } },
  ]);
  expect(await readFile(at("old.ipynb"), "utf8")).toBe(notebook("three"));
});

test("only images are served from the folder of a user's notebook", async () => {
  await writeFile(at("a.svg"), "<svg/>");
  const slug = await slugFrom("new", at("pictures"));
  const status = async (url: string) => (await server.ask("GET", `/lab/files/${url}`)).statusCode;
  expect([await status(`a.svg?beside=${slug}`), await status(`secret.json?beside=${slug}`)]).toEqual([
    200, 404,
  ]);
  expect(await status(`a.svg?beside=${encodeURIComponent(at("pictures"))}`)).toBe(404);
});

test.each([
  ["new", "python.ipynb", /exists: open it/],
  ["new", "nowhere/a", /Folder not found: .*nowhere/],
  ["new", "../a", /holds the lessons/],
  ["open", "python.ipynb", /is a notebook in python/],
  ["open", "secret.json", /File not found/],
])("notebooks/%s rejects %s with an explanation", async (how, name, sentence) => {
  expect((await ask("POST", `notebooks/${how}`, { path: at(name) })).json<Error>().message).toMatch(sentence);
});

test("notebooks/open rejects a link to a file that is not a notebook", needsPosix, async () => {
  await symlink(at("secret.json"), at("link.ipynb"));
  expect((await ask("POST", "notebooks/open", { path: at("link.ipynb") })).statusCode).toBe(400);
});

test("notebooks/open resolves a lesson's file to the lesson", async () => {
  expect(await slugFrom("open", at("../00-first-steps.ipynb"))).toBe("00-first-steps");
});

test.each(["new", "open", "paths"])("notebooks/%s requires the token and the lab's origin", async (how) => {
  const status = async (headers: object) =>
    (await ask("POST", `notebooks/${how}`, { path: at("b") }, headers)).statusCode;
  expect(await status({ host: known.host })).toBe(401);
  expect(await status({ ...known, origin: "http://127.0.0.1:1" })).toBe(403);
});

test("the list of lessons reads only the title of a large notebook", async () => {
  // Who read all of this file would find it broken.
  await writeFile(at("../large.ipynb"), notebook("# Rain *today*") + "?".repeat(6e6));
  const { lessons } = (await ask("GET", "course")).json<Course>();
  expect(lessons.at(-1)).toMatchObject({ title: "Rain today", summary: "A notebook of 6 MB." });
});
