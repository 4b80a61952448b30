import { mkdir, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { needsJunctions, needsPosix } from "../../support/needs.ts";
import { known, serverOfSuite } from "./server-for-tests.ts";
import { folderOfSuite } from "../../support/folders.ts";

const server = serverOfSuite();
const outside = folderOfSuite();
beforeAll(async () => {
  const { folder } = server;
  await mkdir(join(folder, "pictures", "folder.png"), { recursive: true });
  await writeFile(join(folder, "pictures", "ward map.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>");
  await writeFile(join(folder, "secret.txt"), "nothing for pages");

  await writeFile(join(outside, "map.png"), "outside");
});

const get = async (path: string, headers = known) =>
  server.ask("GET", `/lab/files/${path}`, undefined, headers);

test("/lab/files serves an image with a sandboxing Content-Security-Policy", async () => {
  const answer = await get("pictures/ward%20map.svg");
  expect(answer.statusCode).toBe(200);
  expect(answer.headers["content-type"]).toBe("image/svg+xml");
  expect(answer.headers["content-security-policy"]).toMatch(/^sandbox; default-src 'none'/);
  expect(answer.headers["x-content-type-options"]).toBe("nosniff");
});

test.each([
  ["a file that is not an image", "secret.txt"],
  ["a notebook", "00-first-steps.ipynb"],
  ["an absolute path", "%2Fetc%2Fhostname.png"],
  ["a path with a null", "pictures/a%00.png"],
  ["a folder", "pictures/folder.png"],
  ["a missing file", "pictures/nothing.png"],
])("/lab/files returns 404 for %s", async (_, path) => {
  expect((await get(path)).statusCode).toBe(404);
});

test("/lab/files returns 404 for path traversal", async () => {
  expect((await get(`..%2F${basename(outside)}%2Fmap.png`)).statusCode).toBe(404);
  expect((await get(`pictures/../../${basename(outside)}/map.png`)).statusCode).toBe(404);
});

test("/lab/files requires the token", async () => {
  const { host } = known;
  expect((await get("pictures/ward%20map.svg", { host } as typeof known)).statusCode).toBe(401);
});

test("/lab/files returns 404 for a link out of the folder", needsJunctions, async () => {
  await symlink(outside, join(server.folder, "pictures", "link"), "junction");
  expect((await get("pictures/link/map.png")).statusCode).toBe(404);
});

test("/lab/files returns 404 for a link to an image outside the folder", needsPosix, async () => {
  await symlink(join(outside, "map.png"), join(server.folder, "pictures", "link.png"));
  expect((await get("pictures/link.png")).statusCode).toBe(404);
});
