/** The lab's server: the course, its page, and the Jupyter Server API for kernels. */
import { existsSync } from "node:fs";
import { access, constants, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import { makeFolder, readText, retryWhileLocked } from "../../../notebook/files/index.ts";
import { findKernelSpec, KernelNotFoundError } from "../../../notebook/kernel/client/index.ts";
import { notFoundMessage } from "../../../text/index.ts";
import { isLoopback, newToken } from "./access.ts";
import type { HubSettings } from "./hub/index.ts";
import { listen, defaultPort, LabStartError } from "./http.ts";
import { exercisesHere, defaultWorkFolder } from "../../study/folders.ts";
import { packageRoot } from "../../study/package-root.ts";
import { migrateSolutions } from "../../study/migrate-solutions.ts";
import { buildServer } from "./server.ts";
import { createHash } from "node:crypto";
import envPaths from "env-paths";
import { literal, number, object, optional, pipe, regex, parse, string, type InferOutput } from "valibot";
import writeFileAtomic from "write-file-atomic";

export { hubSettings } from "./hub/index.ts";
export { isLoopback } from "./access.ts";
export { LabStartError } from "./http.ts";

export interface LabOptions {
  readonly host?: string | undefined;
  /** Undefined: the default, or the next free one after it. 0: any. */
  readonly port?: number | undefined;
  readonly token?: string | undefined;
  /** A folder that remembers tokens and ports, so that open pages and bookmarks outlive a restart. Without it, none do. */
  readonly starts?: string | undefined;
  /** Forgets the token of earlier starts. */
  readonly newToken?: boolean | undefined;
  readonly notebooks?: string | undefined;
  readonly work?: string | undefined;
  readonly kernelName?: string | undefined;
  /** The Hub that started this process. It also says where to listen. */
  readonly hub?: HubSettings | undefined;
}

export interface Lab {
  /** The address to open, with the token. */
  readonly url: string;
  readonly port: number;
  /** The port of the last start, or else the default one, was taken, so another was chosen. */
  readonly portChanged: boolean;
  readonly workFolder: string;
  /** Shuts every kernel down, then the server. */
  close(): Promise<void>;
}

/** @throws LabStartError when the address, the lessons, the folder for work or the kernel are not to be had. */
export async function startLab(options: LabOptions = {}): Promise<Lab> {
  const { kernelName = "paxoslab", hub } = options;
  const { host = "127.0.0.1", port: wantedPort } = hub ?? options;
  const work = options.work ?? defaultWorkFolder();
  const notebooks = options.notebooks ?? join(packageRoot, "notebooks");
  if (!existsSync(notebooks)) {
    throw new LabStartError(
      `${notFoundMessage("Folder", notebooks)} (set the folder of the lessons with --notebooks)`,
    );
  }
  await requireWorkFolder(work);
  await migrateSolutions(work);
  const exercises = exercisesHere(work);
  await requireKernel(kernelName);
  // An address that leaves this machine travels unencrypted: its token is good for one start.
  const starts = hub === undefined && isLoopback(host) ? options.starts : undefined;
  const last = starts === undefined ? null : await lastStart(starts, work);
  const token = options.token ?? (options.newToken ? undefined : last?.token) ?? newToken();
  const app = await buildServer({ token, notebooks, work, exercises, kernelName, extraHosts: [host], hub });
  const port = await listen(app, { host, port: wantedPort, last: last?.port });
  if (starts !== undefined)
    await noteStart(starts, work, { token, port: wantedPort === undefined ? port : last?.port });
  return {
    url: `http://${shownHost(host)}:${port}/?token=${token}`,
    port,
    portChanged: wantedPort === undefined && port !== (last?.port ?? defaultPort),
    workFolder: work,
    close: async () => app.close(),
  };
}

/** Before the first lesson is opened: what cannot be kept would be lost. */
async function requireWorkFolder(work: string): Promise<void> {
  try {
    makeFolder(work);
    await access(work, constants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why =
      code === "EEXIST" || code === "ENOTDIR"
        ? "there is a file in its place"
        : `it cannot be written (${code})`;
    throw new LabStartError(
      `Your work cannot be kept in ${work}: ${why}. Choose another folder with --work.`,
      {
        cause: error,
      },
    );
  }
}

async function requireKernel(name: string): Promise<void> {
  try {
    await findKernelSpec(name);
  } catch (error) {
    if (error instanceof KernelNotFoundError) throw new LabStartError(error.message, { cause: error });
    throw error;
  }
}

/** A name a browser on this machine can open. */
function shownHost(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "127.0.0.1";
  return host.includes(":") ? `[${host}]` : host;
}

const schema = object({
  version: literal(1),
  token: pipe(string(), regex(/^[0-9a-f]{64}$/)),
  /** Where it listened, if nobody had named a port. */
  port: optional(number()),
});

/** What a lab needs in order to be found again by open pages and bookmarks. */
export type LastStart = Omit<InferOutput<typeof schema>, "version">;

/** In the user's own folder, and not in the folder for work: that one may be shared, copied or backed up. */
export const usualStartsFolder = (): string => join(envPaths("paxoslab", { suffix: "" }).data, "labs");

/** On Windows, files have no such mode: there, the user's own folder keeps others out. */
const hasModes = process.platform !== "win32";

/**
 * The last start of the lab with this folder for work; null if there was none, or if others could have read its token. Then
 * the lab gets a new one.
 */
export async function lastStart(starts: string, work: string): Promise<LastStart | null> {
  const file = await fileFor(starts, work).catch(() => null);
  if (file === null || !existsSync(file)) return null;
  try {
    const { mode } = await stat(file);
    if (hasModes && (mode & 0o077) !== 0) return null;
    return parse(schema, JSON.parse(await readText(file)));
  } catch {
    process.emitWarning(
      `${file} is damaged, so the lab starts with a new token; links from earlier starts no longer work.`,
    );
    return null;
  }
}

/** Where nothing can be written, the next start has a new token: no reason to keep the lab from starting. */
export async function noteStart(starts: string, work: string, start: LastStart): Promise<void> {
  try {
    makeFolder(starts, { mode: 0o700 });
    const file = await fileFor(starts, work);
    const text = `${JSON.stringify({ version: 1, ...start })}\n`;
    await retryWhileLocked(() => writeFileAtomic(file, text, { mode: 0o600 }));
  } catch (error) {
    process.emitWarning(`The lab's token cannot be kept for the next start: ${(error as Error).message}`);
  }
}

/** One for each folder for work, whichever way leads there. */
async function fileFor(starts: string, work: string): Promise<string> {
  const digest = createHash("sha256")
    .update(await realpath(work))
    .digest("hex");
  return join(starts, `${digest.slice(0, 32)}.json`);
}
