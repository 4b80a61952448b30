import type { Stats } from "node:fs";
import { stat } from "node:fs/promises";
import { fileLimits, isDeeperThan, maxJsonDepth, tooDeep } from "../../../platform/files/index.ts";
import type { FastifyInstance } from "fastify";
import {
  NotebookFormatError,
  parseNotebook,
  serializeNotebook,
  type Notebook,
} from "../../../kernel/ipynb/index.ts";
import { HttpError } from "../http.ts";
import type { LessonFile } from "./catalogue.ts";
import { lessonCells } from "../../shared/cells.ts";
import type { CourseParts } from "./calls.ts";

interface PathParams {
  readonly "*": string;
}

interface ContentsQuery {
  readonly content?: string;
}

interface SaveBody {
  readonly type?: string;
  readonly content?: unknown;
}

/**
 * Adds the Jupyter Server contents API, so that other Jupyter clients can list and open the learner's working copies
 * and save to them. It exposes a single folder, in which nothing can be created, moved or deleted.
 */
export function addContentsRoutes(
  app: FastifyInstance,
  { catalogue, disk, copies }: Pick<CourseParts, "catalogue" | "disk" | "copies">,
): void {
  const lessonAt = async (path: string): Promise<LessonFile> =>
    catalogue.read(path.replace(/\.ipynb$/, "").replace(/^\/+/, ""));

  const modelOf = async (lesson: Pick<LessonFile, "slug">, content: Notebook | null): Promise<object> => {
    const name = `${lesson.slug}.ipynb`;
    const files = [disk.fileOf(lesson.slug), catalogue.fileOf(lesson.slug)];
    const found = (await Promise.all(files.map(async (file) => stat(file).catch(() => null)))).find(Boolean);
    return {
      ...fileModel(name, content, found),
      type: "notebook",
      writable: true,
    };
  };

  app.get<{ Querystring: ContentsQuery }>("/api/contents", async ({ query }) => {
    const lessons = query.content === "0" ? null : await catalogue.list();
    const content = lessons && (await Promise.all(lessons.map(async (lesson) => modelOf(lesson, null))));
    return {
      ...fileModel("", content, await stat(catalogue.folder)),
      type: "directory",
      writable: false,
    };
  });

  app.get<{ Params: PathParams; Querystring: ContentsQuery }>(
    "/api/contents/*",
    async ({ params, query }) => {
      const { "*": path } = params;
      if (path.endsWith("/checkpoints")) return [];
      const lesson = await lessonAt(path);
      if (query.content === "0") return modelOf(lesson, null);
      return modelOf(lesson, (await copies.open(lesson))?.notebook ?? lesson.notebook);
    },
  );

  app.put<{ Params: PathParams; Body: SaveBody | null }>(
    "/api/contents/*",
    { bodyLimit: fileLimits.notebook.bytes },
    async ({ params, body }) => {
      const lesson = await lessonAt(params["*"]);
      if (body?.type !== "notebook") throw new HttpError(400, "Only notebooks can be saved here.");
      await copies.overwrite(lesson, lessonCells(parseBody(body, params["*"])));
      return modelOf(lesson, null);
    },
  );

  /** The route from which Jupyter clients download files. */
  app.get<{ Params: PathParams }>("/files/*", async ({ params }, reply) => {
    const lesson = await lessonAt(params["*"]);
    const notebook = (await copies.open(lesson))?.notebook ?? lesson.notebook;
    return reply
      .type("application/x-ipynb+json")
      .header("content-disposition", `attachment; filename*=UTF-8''${escapedName(`${lesson.slug}.ipynb`)}`)
      .send(serializeNotebook(notebook));
  });

  refuseOtherChanges(app);
}

function refuseOtherChanges(app: FastifyInstance): void {
  // JupyterLab creates a checkpoint after each save. Report the original lesson as that checkpoint.
  app.post<{ Params: PathParams }>("/api/contents/*", async ({ params }, reply) => {
    if (!params["*"].endsWith("/checkpoints")) return refuse();
    return reply.code(201).send({ id: "lesson", last_modified: new Date().toISOString() });
  });
  app.route({ method: ["PATCH", "DELETE"], url: "/api/contents/*", handler: refuse });
  app.route({ method: ["POST", "PATCH", "DELETE"], url: "/api/contents", handler: refuse });
}

/** Encodes a file name for a header, as specified in RFC 8187. */
function escapedName(name: string): string {
  return encodeURIComponent(name).replaceAll(
    /['()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function refuse(): never {
  throw new HttpError(
    403,
    "Lessons cannot be created, moved or deleted. Keep your own notebooks in a separate folder.",
  );
}

function parseBody({ content }: SaveBody, path: string): Notebook {
  if (isDeeperThan(maxJsonDepth, content)) throw new HttpError(400, tooDeep(path).message);
  try {
    return parseNotebook(JSON.stringify(content ?? null), path);
  } catch (error) {
    if (error instanceof NotebookFormatError) throw new HttpError(400, error.message);
    throw error;
  }
}

/** The contents model fields common to files and folders. @param content null if it was not requested. */
function fileModel(name: string, content: object | null, found: Stats | null | undefined): object {
  const { birthtime = new Date(0), mtime = new Date(0) } = found ?? {};
  return {
    name,
    path: name,
    mimetype: null,
    size: null,
    format: content ? "json" : null,
    content,
    created: birthtime.toISOString(),
    last_modified: mtime.toISOString(),
  };
}
