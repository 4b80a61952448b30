import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Lesson } from "../../../src/lab/host/lessons.ts";
import { serverOfSuite } from "./server-for-tests.ts";
import { needsJunctions } from "../../support/needs.ts";

const server = serverOfSuite();

const get = async (url: string) => server.ask("GET", url);
const write = async (name: string, text: string) => writeFile(server.path(name), text);

const markdown = (id: string | undefined, source: string) => ({
  cell_type: "markdown",
  id,
  metadata: {},
  source,
});
const notebook = (minor: number, ...cells: object[]): string =>
  JSON.stringify({ nbformat: 4, nbformat_minor: minor, metadata: {}, cells });

async function listed(slug: string) {
  const { lessons } = await server.course();
  return lessons.find((lesson) => lesson.slug === slug);
}

// Windows allows neither " nor ? in names.
const unusual = process.platform === "win32" ? [] : ['what? "this"', "a:b"];

describe("a notebook named", () => {
  test.each([
    "04-with space",
    "08-मुंबई",
    "notnumbered",
    "#1 & 50% of 'it'",
    "%41%2F",
    "Zu\u0308rich",
    "ก".repeat(70),
    ...unusual,
  ])("%s is listed, opened, saved and downloaded", async (slug) => {
    await write(`${slug}.ipynb`, notebook(5, markdown("a", "# Wards")));
    expect(await listed(slug)).toMatchObject({ title: "Wards" });
    const url = `/lab/api/lessons/${encodeURIComponent(slug)}`;
    expect((await get(url)).json<Lesson>()).toMatchObject({ slug, title: "Wards" });

    const cells = [{ kind: "markdown", id: "a", source: "# Mine" }];
    const payload = { revision: null, cells };
    expect((await server.ask("PUT", url, payload)).statusCode).toBe(200);
    expect(await readFile(join(server.folder, "work", `${slug}.ipynb`), "utf8")).toContain("# Mine");

    const file = await get(`/files/${encodeURIComponent(slug)}.ipynb`);
    expect(file.body).toContain("# Mine");
    const name = /^attachment; filename\*=UTF-8''(.+)$/.exec(
      String(file.headers["content-disposition"]),
    )?.[1];
    expect(decodeURIComponent(name ?? "")).toBe(`${slug}.ipynb`);
  });

  test("in decomposed Unicode (NFD) is found by its composed name (NFC)", async () => {
    await write("Sa\u0303o.ipynb", notebook(5));
    expect((await get(`/lab/api/lessons/${encodeURIComponent("S\u00e3o")}`)).statusCode).toBe(200);
  });
});

describe("the lab with an invalid notebook", () => {
  test.each([
    ["no-json", "{", /is not valid JSON/],
    ["empty", "", /is empty/],
    ["old", '{"nbformat": 3, "worksheets": []}', /is in notebook format 3/],
  ])("reports the problem for that lesson only: %s", async (slug, text, sentence) => {
    await write(`${slug}.ipynb`, text);
    expect(await listed(slug)).toMatchObject({ title: slug, problem: expect.stringMatching(sentence) });
    expect((await listed("00-first-steps"))?.title).toBe("First steps");
    const answer = await get(`/lab/api/lessons/${slug}`);
    expect(answer.json<{ message: string }>().message).toMatch(sentence);
  });

  test("reports a folder named like a notebook", async () => {
    await mkdir(server.path("folder.ipynb"));
    expect((await listed("folder"))?.problem).toMatch(/is a folder, not a notebook\.$/);
  });

  test("reports a dangling link", needsJunctions, async () => {
    await symlink(server.path("gone"), server.path("link.ipynb"), "junction");
    expect((await listed("link"))?.problem).toMatch(/is a link to a file that does not exist\.$/);
  });

  test("reports a working copy with invalid JSON", async () => {
    await write("work/01-figures.ipynb", "{");
    expect((await listed("01-figures"))?.problem).toMatch(/work.01-figures\.ipynb is not valid JSON/);
    expect((await get("/api/contents")).statusCode).toBe(200);
  });

  test("rejects more than 10,000 cells with 413", async () => {
    const cells = Array.from({ length: 10_001 }, (_, index) => markdown(`m${index}`, ""));
    await write("long.ipynb", notebook(5, ...cells));
    const answer = await get("/lab/api/lessons/long");
    expect(answer.statusCode).toBe(413);
    expect(answer.json<{ message: string }>().message).toMatchInlineSnapshot(
      `"long.ipynb has 10,001 cells, but the lab can show at most 10,000. Split the notebook, or run it with \`paxoslab run\`."`,
    );
  });

  test.each([4, 5])("repairs missing and duplicate cell IDs in format 4.%i", async (minor) => {
    const slug = `ids-${minor}`;
    const cells = [markdown("a", "1"), markdown("a", "2"), markdown(undefined, "3"), markdown("cell-3", "4")];
    await write(`${slug}.ipynb`, notebook(minor, ...cells));
    const opened = (await get(`/lab/api/lessons/${slug}`)).json<Lesson>();
    expect(opened.cells.map(({ id }) => id)).toEqual(["a", "cell-2", "cell-3-2", "cell-3"]);
  });
});
