import { cp, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import { afterAll, beforeAll, beforeEach } from "vitest";
import type { Course, Lesson, LessonCell } from "../../../src/lab/host/lessons.ts";
import { buildServer } from "../../../src/lab/server/server.ts";

export const token = "the-token-of-the-test";

/** The headers of a client that knows the token. */
export const known = { host: "127.0.0.1:8227", authorization: `token ${token}` };

const fixtures = join(import.meta.dirname, "../e2e/local/fixtures");

/** A lab that listens nowhere, over copies of the fixture lessons. */
export class TestServer {
  app!: FastifyInstance;
  folder!: string;

  async start(hiddenSolutions: readonly string[] = []): Promise<this> {
    this.folder = await mkdtemp(join(tmpdir(), "paxoslab-server-"));
    await this.reset();
    const folders = { notebooks: this.folder, work: this.path("work"), exercises: this.path("exercises") };
    this.app = await buildServer({ token, ...folders, kernelName: "paxoslab", hiddenSolutions });
    return this;
  }

  /** The lessons are as they came, and there is no work. */
  async reset(): Promise<void> {
    for (const name of await readdir(this.folder)) await rm(this.path(name), { recursive: true });
    await cp(fixtures, this.folder, { recursive: true });
  }

  async close(): Promise<void> {
    await this.app.close();
    // On Windows, a kernel that has just ended may hold its working folder for a moment.
    await rm(this.folder, { recursive: true, maxRetries: 10 });
  }

  readonly path = (name: string): string => join(this.folder, name);

  /** @param path below `/lab/api/`, unless it begins with a slash. */
  readonly ask = async (
    method: "GET" | "POST" | "PUT",
    path: string,
    payload?: object,
    headers: object = known,
  ) => {
    const url = path.startsWith("/") ? path : `/lab/api/${path}`;
    return this.app.inject({ method, url, headers: { ...headers }, ...(payload && { payload }) });
  };

  readonly get = async <T>(path: string): Promise<T> => (await this.ask("GET", path)).json<T>();
  readonly course = async (): Promise<Course> => this.get("course");
  readonly lesson = async (slug = "00-first-steps"): Promise<Lesson> => this.get(`lessons/${slug}`);
  readonly save = async (revision: string | null, cells: readonly LessonCell[], slug = "00-first-steps") =>
    this.ask("PUT", `lessons/${slug}`, { revision, cells });
}

/** One server for the tests of a file. @param resets whether each test gets fresh files. */
export function serverOfSuite({
  resets = false,
  hiddenSolutions = [] as readonly string[],
} = {}): TestServer {
  const server = new TestServer();
  beforeAll(async () => void (await server.start(hiddenSolutions)));
  if (resets) beforeEach(async () => server.reset());
  afterAll(async () => server.close());
  return server;
}
