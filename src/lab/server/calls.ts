import type { FastifyInstance } from "fastify";
import { fileLimits } from "../../platform/files/index.ts";
import { routes, workHeader, type BodyField, type Calls } from "../host/calls.ts";
import { HttpError } from "./http.ts";

/** Registers a handler for each route in {@link routes}. @param work the work folder. */
export function addCallRoutes(app: FastifyInstance, calls: Calls, work: string): void {
  // A page may stay open while the lab is restarted on the same port with another folder.
  app.addHook("preHandler", async ({ headers: { [workHeader]: expected } }) => {
    if (expected !== undefined && expected !== encodeURIComponent(work))
      throw new HttpError(412, `The lab is now running with another work folder, ${work}.`);
  });
  for (const name of Object.keys(routes) as readonly (keyof Calls)[]) {
    const { method, path, body: fields, result } = routes[name];
    const handle = calls[name] as (...values: unknown[]) => Promise<unknown>;
    const schema = typeof fields === "string" ? wholeBodies[fields] : fields && objectOf(fields);
    const bodyLimit = bodyLimits[name];
    app.route<{ Params: Readonly<Record<string, string>>; Body: Readonly<Record<string, unknown>> }>({
      method,
      url: `/lab/api/${path}`,
      ...(schema && { schema: { body: schema } }),
      ...(bodyLimit && { bodyLimit }),
      handler: async ({ params, body }, reply) => {
        const inPath = [...path.matchAll(/:(\w+)/g)].map(([, param]) => params[param!]);
        const inBody = typeof fields === "string" ? [body] : (fields ?? []).map((field) => body[field]);
        const value = await handle(...inPath, ...inBody);
        const isConflict = (value as { readonly kind?: unknown } | null | undefined)?.kind === "conflict";
        const json = JSON.stringify(result === undefined ? (value ?? null) : { [result]: value });
        return reply
          .code(isConflict ? 409 : 200)
          .type("application/json")
          .send(json);
      },
    });
  }
}

/**
 * The body size limits, in bytes, of the calls that need more than the default of 1 MB. They match the file limits, so
 * that the client can save whatever it can open.
 */
const bodyLimits: Partial<Record<keyof Calls, number>> = {
  saveLesson: fileLimits.notebook.bytes,
  keepCells: fileLimits.notebook.bytes,
  offerCells: fileLimits.notebook.bytes,
  duplicateNotebook: fileLimits.notebook.bytes,
  notebookText: fileLimits.notebook.bytes,
  offerAttempt: fileLimits.text.bytes,
  saveSolution: fileLimits.text.bytes,
  keepAttempt: fileLimits.text.bytes,
  // Quoting the text for the request can double its length.
  openWork: fileLimits.workFile.bytes,
};

/** The JSON Schema of each body field. Fastify rejects a mismatch with status 400. */
const fieldSchemas: Readonly<Record<BodyField, object>> = {
  text: { type: "string" },
  revision: { type: ["string", "null"] },
  id: { type: "string", maxLength: 64 },
  nth: { type: "integer" },
  cursor: { type: "integer" },
  path: { type: "string", maxLength: 4096 },
  levels: { type: "object" },
  cells: {
    type: "array",
    items: {
      type: "object",
      required: ["kind", "id", "source"],
      properties: {
        kind: { enum: ["markdown", "code", "raw"] },
        id: { type: "string", pattern: "^[a-zA-Z0-9-_]{1,64}$" },
        source: { type: "string" },
        answer: {
          type: "object",
          required: ["choice", "isSettled"],
          properties: {
            choice: { type: "string" },
            isSettled: { type: "boolean" },
            settledOn: { type: "string", format: "date" },
          },
        },
        isRead: { const: true },
        attachments: { type: "object", additionalProperties: { type: "object" } },
        isRevealed: { const: true },
        isCompleted: { const: true },
      },
      if: { properties: { kind: { const: "code" } } },
      // oxlint-disable-next-line unicorn/no-thenable -- JSON Schema's own word
      then: {
        required: ["executionCount", "outputs", "run"],
        properties: {
          executionCount: { type: ["integer", "null"] },
          outputs: { type: "array", items: { type: "object", required: ["output_type"] } },
          run: { type: ["object", "null"] },
          gameAnswers: {
            type: "object",
            additionalProperties: { type: "array", items: { type: "integer" } },
          },
        },
      },
    },
  },
};

const objectOf = (fields: readonly BodyField[]): object => ({
  type: "object",
  required: fields,
  properties: Object.fromEntries(fields.map((field) => [field, fieldSchemas[field]])),
});

const noteSchema = {
  type: "object",
  required: ["day", "kind"],
  properties: {
    day: { type: "string", format: "date" },
    kind: { enum: ["answered", "put away"] },
    name: { type: "string" },
    isRight: { type: "boolean" },
  },
  if: { properties: { kind: { const: "answered" } } },
  // oxlint-disable-next-line unicorn/no-thenable -- JSON Schema's own word
  then: { required: ["name", "isRight"] },
} as const;

const wholeBodies = { save: objectOf(["revision", "cells"]), note: noteSchema };
