import { realpath, stat } from "node:fs/promises";
import { fileLimits, readBytes } from "../../platform/files/index.ts";
import { extname, join, sep } from "node:path";
import Fastify, { type FastifyInstance } from "fastify";
import { pictureTypes } from "../../kernel/ipynb/index.ts";
import { requireToken } from "./access.ts";
import {
  closeInOrder,
  handleMalformedHttp,
  addErrorHandlers,
  handleUnrouted,
  notFound,
  HttpError,
  addSecurityHeaders,
} from "./http.ts";
import { exerciseCalls } from "./exercises/calls.ts";
import { joinHub, withoutPrefix, type HubSettings } from "./hub/index.ts";
import { KernelRegistry } from "./kernels/registry.ts";
import { addKernelRoutes, addSessionRoutes, Sessions } from "./kernels/routes.ts";
import { Catalogue } from "./lessons/catalogue.ts";
import { addContentsRoutes } from "./lessons/contents.ts";
import { lessonCalls } from "./lessons/calls.ts";
import { addCallRoutes } from "./calls.ts";
import { notebooksOnDisk } from "./lessons/own-notebooks.ts";
import type { Calls } from "../host/calls.ts";
import { importWork } from "../shared/storage/transfer.ts";
import type { WorkFolders } from "./storage/files.ts";
import { WorkFolder } from "./storage/folder.ts";
import type { NotebookList } from "./storage/notebook-list.ts";
import { servePages } from "./pages.ts";
import { addChannels } from "./kernels/websocket.ts";
import { linkedSourceText } from "../../judge/study/linked-source.ts";
import { packageRoot } from "../../judge/study/package-root.ts";
import { isLinkableSource } from "../shared/linked-sources.ts";
import { WorkingCopies } from "../shared/working-copies.ts";

export interface ServerOptions extends WorkFolders {
  readonly token: string;
  /** The lessons folder. */
  readonly notebooks: string;

  /** The name of the kernel spec that runs lessons. */
  readonly kernelName: string;
  /** The exercises whose solutions are hidden from learners. */
  readonly hiddenSolutions?: readonly string[] | undefined;
  /** Host names to accept in addition to this machine's own. */
  readonly extraHosts?: readonly string[];
  /** Set if JupyterHub started this server. The Hub then handles authentication, and `token` is ignored. */
  readonly hub?: HubSettings | undefined;
}

/** The lab's server, ready to listen. Closing it shuts down every kernel it started. */
export async function buildServer(options: ServerOptions): Promise<FastifyInstance> {
  const { hub, hiddenSolutions = [] } = options;
  const app = Fastify({
    // Otherwise a browser's idle connections would delay shutdown.
    forceCloseConnections: true,
    frameworkErrors: handleUnrouted,
    clientErrorHandler: handleMalformedHttp,
    logger: { level: "error" },
    // A file name of 255 bytes, each escaped as %XX.
    routerOptions: { maxParamLength: 3 * 255 },
    ...(hub && { rewriteUrl: withoutPrefix(hub.prefix) }),
  });
  const registry = new KernelRegistry({
    folder: options.notebooks,
    defaultName: options.kernelName,
    // Kernels run in the lessons folder, so they have to be told where the learner's work is.
    env: { PAXOSLAB_WORK: options.work, PAXOSLAB_EXERCISES: options.exercises, PAXOSLAB_FRONTEND: "lab" },
  });
  const disk = new WorkFolder(options.work, options.exercises);
  const { notebooks } = disk;
  const { own, calls: notebookCalls } = notebooksOnDisk(disk, options.notebooks);
  const sessions = new Sessions(registry, (path) => notebooks.folderOf(path.replace(/\.ipynb$/, "")));

  addSecurityHeaders(app);
  if (hub) await joinHub(app, registry, hub);
  else requireToken(app, options.token, options.extraHosts ?? []);
  addErrorHandlers(app);
  parseBodiesAsJson(app);
  closeInOrder(app, async () => registry.close());

  await addChannels(app, registry);
  app.addHook("onResponse", async (request, reply) => {
    if (request.routeOptions.config.page && reply.statusCode === 200) registry.prepare();
  });
  await servePages(app, options.work, hub?.prefix);
  addKernelRoutes(app, registry);

  addSessionRoutes(app, sessions);
  const catalogue = new Catalogue(options.notebooks);
  const copies = new WorkingCopies(disk, catalogue);
  addContentsRoutes(app, { catalogue, disk, copies });
  const calls: Calls = {
    ...lessonCalls({
      catalogue,
      disk,
      copies,
      notebooks,
      own,
      registry,
      sessions,
      exercises: options.exercises,
    }),
    ...exerciseCalls(app, options, disk.work, hiddenSolutions),
    ...notebookCalls,
    saveWork: async () => disk.export(),
    openWork: async (text) =>
      importWork(disk.work, text).catch(({ message }: Error) => {
        throw new HttpError(400, message);
      }),
  };
  addCallRoutes(app, calls, options.work);
  serveSources(app, hiddenSolutions);
  servePictures(app, options.notebooks, notebooks);
  return app;
}

/**
 * Parses request bodies as Jupyter Server does: text/plain, which its own client sends, is treated as JSON, and an
 * empty body is accepted.
 */
function parseBodiesAsJson(app: FastifyInstance): void {
  app.addContentTypeParser(
    ["application/json", "text/plain"],
    { parseAs: "string" },
    async (_request: unknown, body: string): Promise<unknown> => {
      if (body.trim() === "") return null;
      try {
        return JSON.parse(body) as unknown;
      } catch (cause) {
        throw new HttpError(400, `The body is not JSON: ${(cause as Error).message}`);
      }
    },
  );
}

/** An SVG opened directly is a document, so forbid it to run scripts or fetch anything. */
const policy = "sandbox; default-src 'none'; style-src 'unsafe-inline'";

/**
 * Serves the images that notebooks reference by relative path, and no other files. Paths are resolved against the
 * lessons folder or, with `?beside=SLUG`, against the folder of one of the user's own notebooks.
 */
function servePictures(app: FastifyInstance, lessons: string, notebooks: NotebookList): void {
  type Picture = { Params: { readonly "*": string }; Querystring: { readonly beside?: string } };
  app.get<Picture>("/lab/files/*", { config: { linked: true } }, async ({ params, query }, reply) => {
    const path = params["*"];
    const folder = notebooks.folderOf(query.beside ?? "") ?? lessons;
    const type = pictureTypes[extname(path).toLowerCase()];
    const file = await fileInside(folder, path);
    if (type === undefined || file === null) throw notFound(`The picture ${path}`);
    return reply
      .type(type)
      .header("content-security-policy", policy)
      .header("cache-control", "no-cache")
      .send(await readBytes(file, fileLimits.picture));
  });
}

/** Serves the sources and pages of the manual that lessons link to, as plain text. */
function serveSources(app: FastifyInstance, hiddenSolutions: readonly string[]): void {
  app.get<{ Params: { readonly "*": string } }>(
    "/source/*",
    { config: { linked: true } },
    async ({ params }, reply) => {
      const path = params["*"].replace(/\.txt$/, "");
      if (!isLinkableSource(path) || (await fileInside(packageRoot, path)) === null)
        throw notFound(`The file ${path}`);
      return reply.type("text/plain; charset=utf-8").send(await linkedSourceText(path, hiddenSolutions));
    },
  );
}

/** The file's real path, or null if it does not exist or is outside the folder, for example through a symlink. */
async function fileInside(folder: string, path: string): Promise<string | null> {
  if (path.includes("\0")) return null;
  const root = await realpath(folder);
  const file = await realpath(join(root, path)).catch(nullIfAbsent);
  return file?.startsWith(join(root, sep)) && (await stat(file)).isFile() ? file : null;
}

function nullIfAbsent(error: NodeJS.ErrnoException): null {
  if (["ENOENT", "ENOTDIR", "ENAMETOOLONG", "EACCES"].includes(error.code ?? "")) return null;
  throw error;
}
