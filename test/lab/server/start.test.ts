import { expect, beforeAll, test, afterEach } from "vitest";
import { LabStartError, startLab, lastStart, saveStart } from "../../../src/lab/server/index.ts";
import { chmod, mkdir, readdir, stat, symlink } from "node:fs/promises";
import { join } from "node:path";
import { newToken } from "../../../src/lab/server/access.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { createServer, type AddressInfo, type Server } from "node:net";
import Fastify, { type FastifyInstance } from "fastify";
import { listen } from "../../../src/lab/server/http.ts";
import { needsJunctions, needsPosix } from "../../support/needs.ts";

test("startLab fails if the work path is not a folder", async () => {
  const start = startLab({ port: 0, work: import.meta.filename });
  await expect(start).rejects.toThrow(LabStartError);
  await expect(start).rejects.toThrow(/start\.test\.ts: it is not a folder\. Choose another .*--work\./);
});

test("startLab fails if the lessons folder is missing", async () => {
  const start = startLab({ port: 0, notebooks: `${import.meta.filename}-not` });
  await expect(start).rejects.toThrow(/Folder not found: .*-not \(set the lessons folder with --notebooks\)/);
});

const folder = folderOfSuite();
beforeAll(async () => {
  for (const name of ["one", "other"]) await mkdir(join(folder, name));
});

const noted = { token: newToken(), port: 8228 };

test("lastStart keeps one token per work folder and resolves symbolic links", needsJunctions, async () => {
  const starts = join(folder, "starts");
  await saveStart(starts, join(folder, "one"), noted);
  await symlink(join(folder, "one"), join(folder, "link"), "junction");
  expect(await lastStart(starts, join(folder, "one"))).toMatchObject(noted);
  expect(await lastStart(starts, join(folder, "link"))).toMatchObject(noted);
  expect(await lastStart(starts, join(folder, "other"))).toBeNull();
});

test(
  "saveStart writes a private file, and lastStart ignores it if others can read it",
  needsPosix,
  async () => {
    const starts = join(folder, "private");
    await saveStart(starts, join(folder, "one"), noted);
    const file = join(starts, (await readdir(starts))[0]!);
    expect([(await stat(starts)).mode & 0o777, (await stat(file)).mode & 0o777]).toEqual([0o700, 0o600]);
    await chmod(file, 0o644);
    expect(await lastStart(starts, join(folder, "one"))).toBeNull();
  },
);

const open: Server[] = [];
afterEach(() => {
  for (const server of open.splice(0)) server.close();
});

async function takenPort(): Promise<number> {
  const server = createServer();
  open.push(server);
  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  return (server.address() as AddressInfo).port;
}

test("listen rejects a requested port that is in use and suggests --port", async () => {
  const port = await takenPort();
  await expect(listen(Fastify(), { host: "127.0.0.1", port })).rejects.toThrow(
    `Port ${port} is in use, perhaps by another lab: choose another with --port, or 0 for any free one.`,
  );
});

test("listen picks a higher port if the default is in use", async () => {
  const port = await takenPort();
  const app = Fastify();
  const found = await listen(app, { host: "127.0.0.1", port: undefined }, port);
  expect(found).toBeGreaterThan(port);
  await app.close();
});

test("listen reuses the previous port, or picks another if it is in use", async () => {
  const [usual, last] = [await takenPort(), await takenPort()];
  const app = Fastify();
  expect(await listen(app, { host: "127.0.0.1", port: undefined, last }, usual)).toBeGreaterThan(usual);
  await app.close();
  open.splice(0).forEach((server) => server.close());
  const again = Fastify();
  expect(await listen(again, { host: "127.0.0.1", port: undefined, last }, usual)).toBe(last);
  await again.close();
});

/** A server on a Windows machine where Hyper-V has reserved these ports. */
function withReserved(isReserved: (port: number) => boolean): FastifyInstance {
  const app = Fastify();
  const listen = app.listen.bind(app);
  app.listen = (async (where: { readonly port: number }) => {
    if (!isReserved(where.port)) return listen(where);
    throw Object.assign(new Error("listen EACCES: permission denied"), { code: "EACCES" });
  }) as unknown as FastifyInstance["listen"];
  return app;
}

test("listen finds a port even if a hundred consecutive ones are reserved", async () => {
  const app = withReserved((port) => port >= 8190 && port < 8290);
  const found = await listen(app, { host: "127.0.0.1", port: undefined });
  expect(found).toBeGreaterThan(1023);
  await app.close();
});

test.each([
  [8227, "Port 8227 is reserved by this system: choose another with --port, or 0 for any free one."],
  [80, "Port 80 requires administrator privileges: choose one above 1023 with --port."],
])("listen explains why the system denies port %i", async (port, sentence) => {
  const app = withReserved(() => true);
  await expect(listen(app, { host: "127.0.0.1", port })).rejects.toThrow(sentence);
});

test("listen rejects an address that this machine does not have", async () => {
  await expect(listen(Fastify(), { host: "192.0.2.1", port: 0 })).rejects.toThrow(
    'This machine has no address "192.0.2.1"',
  );
});
