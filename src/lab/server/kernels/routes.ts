import { randomUUID } from "node:crypto";
import type { FastifyInstance } from "fastify";
import { findKernelSpecs, type KernelSpec } from "../../../kernel/client/index.ts";
import { notFound, HttpError } from "../http.ts";
import type { KernelRegistry } from "./registry.ts";

export interface IdParams {
  readonly id: string;
}

/** The version of Jupyter Server whose REST API these routes implement. */
const apiVersion = "2.17.0";

/** Adds the REST routes of the Jupyter Server kernel API, so that any Jupyter client can attach. */
export function addKernelRoutes(app: FastifyInstance, registry: KernelRegistry): void {
  const started = new Date().toISOString();
  app.get("/api", { config: { public: true } }, async () => ({ version: apiVersion }));
  app.get("/api/status", async () => {
    const kernels = registry.list().map((kernel) => kernel.model);
    return {
      started,
      last_activity: kernels.map((kernel) => kernel.last_activity).reduce((a, b) => (a > b ? a : b), started),
      connections: kernels.reduce((sum, kernel) => sum + kernel.connections, 0),
      kernels: kernels.length,
    };
  });
  app.get("/api/me", async () => ({ identity, permissions: {} }));
  app.get("/api/kernelspecs", async () => {
    const specs = await findKernelSpecs();
    return {
      default: registry.defaultName,
      kernelspecs: Object.fromEntries(specs.map((spec) => [spec.name, specModel(spec)])),
    };
  });
  app.get<{ Params: { readonly name: string } }>("/api/kernelspecs/:name", async ({ params }) => {
    const spec = (await findKernelSpecs()).find(({ name }) => name === params.name);
    if (!spec) throw new HttpError(404, `There is no kernel named "${params.name}".`);
    return specModel(spec);
  });

  app.get("/api/kernels", async () => registry.list().map((kernel) => kernel.model));
  app.post<{ Body: { readonly name?: string } | null }>("/api/kernels", async ({ body }, reply) => {
    const kernel = await registry.start(body?.name);
    return reply.code(201).header("location", `/api/kernels/${kernel.id}`).send(kernel.model);
  });
  app.get<{ Params: IdParams }>("/api/kernels/:id", async ({ params }) => registry.get(params.id).model);
  app.delete<{ Params: IdParams }>("/api/kernels/:id", async ({ params }, reply) => {
    await registry.stop(params.id);
    return reply.code(204).send();
  });
  app.post<{ Params: IdParams }>("/api/kernels/:id/interrupt", async ({ params }, reply) => {
    await registry.get(params.id).interrupt();
    return reply.code(204).send();
  });
  app.post<{ Params: IdParams }>("/api/kernels/:id/restart", async ({ params }) => {
    const kernel = registry.get(params.id);
    await kernel.restart();
    return kernel.model;
  });

  // Recorded executions, for a page that missed their messages. These routes are not part of Jupyter's API.
  const at = "/lab/api/kernels/:id/executions";
  app.get<{ Params: IdParams }>(at, async ({ params }) => registry.get(params.id).executions.list());
  app.get<{ Params: IdParams & { readonly request: string } }>(`${at}/:request`, async ({ params }) => {
    const record = registry.get(params.id).executions.get(params.request);
    if (!record) throw notFound("This execution");
    return record;
  });
}

/** The lab has no user accounts: every authenticated request comes from the learner. */
const identity = {
  username: "learner",
  name: "Learner",
  display_name: "Learner",
  initials: "L",
  avatar_url: null,
  color: null,
};

function specModel(spec: KernelSpec): object {
  return {
    name: spec.name,
    spec: {
      argv: spec.argv,
      display_name: spec.displayName,
      language: spec.language,
      env: spec.env,
      interrupt_mode: spec.interruptMode,
      metadata: {},
    },
    resources: {},
  };
}

interface Session {
  readonly id: string;
  readonly path: string;
  readonly name: string;
  readonly type: string;
  readonly kernelId: string;
}

interface SessionRequest {
  readonly path?: string;
  readonly name?: string;
  readonly type?: string;
  readonly kernel?: { readonly id?: string; readonly name?: string };
}

/** Maps documents to kernels. Opening the same path twice gives the same kernel. */
export class Sessions {
  readonly #registry: KernelRegistry;
  readonly #sessions = new Map<string, Session>();
  /** Sessions whose kernel is still starting, by path, so that concurrent requests share one kernel. */
  readonly #starting = new Map<string, Promise<Session>>();

  readonly #folderOf: (path: string) => string | undefined;

  /** @param folderOf the working directory for a document's kernel, or undefined for the lessons folder. */
  constructor(registry: KernelRegistry, folderOf: (path: string) => string | undefined) {
    this.#registry = registry;
    this.#folderOf = folderOf;
  }

  list(): readonly Session[] {
    return [...this.#sessions.values()].filter(({ kernelId }) => this.#registry.has(kernelId));
  }

  byPath(path: string): Session | undefined {
    return this.list().find((session) => session.path === path);
  }

  get(id: string): Session {
    const session = this.list().find((each) => each.id === id);
    if (!session) throw notFound(`The session ${id}`);
    return session;
  }

  async open(request: SessionRequest): Promise<Session> {
    const { path } = request;
    if (path === undefined) throw new HttpError(400, "A session needs a path.");
    const existing = this.byPath(path) ?? this.#starting.get(path);
    if (existing) return existing;
    const starting = this.#start(path, request);
    this.#starting.set(path, starting);
    try {
      return await starting;
    } finally {
      this.#starting.delete(path);
    }
  }

  async change(id: string, request: SessionRequest): Promise<Session> {
    const old = this.get(id);
    const kernelId = request.kernel ? await this.#kernelFor(request.kernel) : old.kernelId;
    const { path = old.path, name = old.name, type = old.type } = request;
    const session = { id, path, name, type, kernelId };
    this.#sessions.set(id, session);
    if (kernelId !== old.kernelId && this.#registry.has(old.kernelId))
      await this.#registry.stop(old.kernelId);
    return session;
  }

  async close(id: string): Promise<void> {
    const session = this.get(id);
    this.#sessions.delete(id);
    await this.#registry.stop(session.kernelId);
  }

  model(session: Session): object {
    const { kernelId, ...rest } = session;
    const { path, name } = rest;
    return { ...rest, kernel: this.#registry.get(kernelId).model, notebook: { path, name } };
  }

  async #start(path: string, request: SessionRequest): Promise<Session> {
    const folder = this.#folderOf(path);
    const kernelId =
      folder === undefined
        ? await this.#kernelFor(request.kernel ?? {})
        : (await this.#registry.start(undefined, folder)).id;
    const { name = path, type = "notebook" } = request;
    const session = { id: randomUUID(), path, name, type, kernelId };
    this.#sessions.set(session.id, session);
    return session;
  }

  async #kernelFor(wanted: NonNullable<SessionRequest["kernel"]>): Promise<string> {
    if (wanted.id) return this.#registry.get(wanted.id).id;
    const kernel = wanted.name ? await this.#registry.start(wanted.name) : await this.#registry.open();
    return kernel.id;
  }
}

export function addSessionRoutes(app: FastifyInstance, sessions: Sessions): void {
  app.get("/api/sessions", async () => sessions.list().map((session) => sessions.model(session)));
  app.post<{ Body: SessionRequest | null }>("/api/sessions", async ({ body }, reply) => {
    const session = await sessions.open(body ?? {});
    return reply.code(201).header("location", `/api/sessions/${session.id}`).send(sessions.model(session));
  });
  app.get<{ Params: IdParams }>("/api/sessions/:id", async ({ params }) =>
    sessions.model(sessions.get(params.id)),
  );
  app.patch<{ Params: IdParams; Body: SessionRequest | null }>(
    "/api/sessions/:id",
    async ({ params, body }) => sessions.model(await sessions.change(params.id, body ?? {})),
  );
  app.delete<{ Params: IdParams }>("/api/sessions/:id", async ({ params }, reply) => {
    await sessions.close(params.id);
    return reply.code(204).send();
  });
}
