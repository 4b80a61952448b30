/** The lab's server, which serves the course, the web UI and the Jupyter Server API. */
import { existsSync } from "node:fs";
import { access, constants, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  notFoundMessage,
  makeFolder,
  readText,
  retryWhileLocked,
  AccessError,
} from "../../platform/files/index.ts";
import { findKernelSpec, KernelNotFoundError } from "../../kernel/client/index.ts";
import { isLoopback, newToken } from "./access.ts";
import type { HubSettings } from "./hub/index.ts";
import { listen, defaultPort, LabStartError } from "./http.ts";
import { exercisesHere, defaultWorkFolder } from "../../judge/study/folders.ts";
import { packageRoot } from "../../judge/study/package-root.ts";
import { migrateSolutions } from "../../judge/study/migrate-solutions.ts";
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
  /** 0 means any free port. If undefined, the previous or the default port is tried first. */
  readonly port?: number | undefined;
  readonly token?: string | undefined;
  /** A folder in which to persist the token and port, so that open pages and bookmarks survive a restart. */
  readonly starts?: string | undefined;
  /** Whether to generate a new token, which invalidates the links printed by earlier starts. */
  readonly newToken?: boolean | undefined;
  readonly notebooks?: string | undefined;
  readonly work?: string | undefined;
  readonly kernelName?: string | undefined;
  /** The exercises whose solutions are hidden from learners. */
  readonly hiddenSolutions?: readonly string[] | undefined;
  /** Set if JupyterHub started this process. Overrides `host` and `port`. */
  readonly hub?: HubSettings | undefined;
}

export interface Lab {
  /** The URL to open, including the token. */
  readonly url: string;
  readonly port: number;
  /** Whether the previous or default port was in use, so that another one was chosen. */
  readonly portChanged: boolean;
  readonly workFolder: string;
  /** Shuts every kernel down, then the server. */
  close(): Promise<void>;
}

/** @throws LabStartError if the host and port, the lessons, the work folder or the kernel are unavailable. */
export async function startLab(options: LabOptions = {}): Promise<Lab> {
  const { kernelName = "paxoslab", hiddenSolutions, hub } = options;
  const { host = "127.0.0.1", port: wantedPort } = hub ?? options;
  const work = options.work ?? defaultWorkFolder();
  const notebooks = options.notebooks ?? join(packageRoot, "notebooks");
  if (!existsSync(notebooks)) {
    throw new LabStartError(
      `${notFoundMessage("Folder", notebooks)} (set the lessons folder with --notebooks)`,
    );
  }
  await requireWorkFolder(work);
  await migrateSolutions(work);
  const exercises = exercisesHere(work);
  await requireKernel(kernelName);
  // On any address but loopback the token crosses the network unencrypted, so it is not reused across starts.
  let starts = hub === undefined && isLoopback(host) ? options.starts : undefined;
  const last =
    starts === undefined
      ? null
      : await lastStart(starts, work).catch((error: AccessError) => {
          // Keep the saved token for the next start, unless the user wants it replaced.
          if (options.newToken !== true) starts = undefined;
          process.emitWarning(`Links from earlier starts do not work this time, because ${error.message}`);
          return null;
        });
  const token = options.token ?? (options.newToken ? undefined : last?.token) ?? newToken();
  const app = await buildServer({
    token,
    notebooks,
    work,
    exercises,
    kernelName,
    hiddenSolutions,
    extraHosts: [host],
    hub,
  });
  const port = await listen(app, { host, port: wantedPort, last: last?.port });
  if (starts !== undefined)
    await saveStart(starts, work, { token, port: wantedPort === undefined ? port : last?.port });
  return {
    url: `http://${shownHost(host)}:${port}/?token=${token}`,
    port,
    portChanged: wantedPort === undefined && port !== (last?.port ?? defaultPort),
    workFolder: work,
    close: async () => app.close(),
  };
}

/** Fails at startup if the work folder is not writable, before the learner has any work to lose. */
async function requireWorkFolder(work: string): Promise<void> {
  try {
    makeFolder(work);
    await access(work, constants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const why =
      code === "EEXIST" || code === "ENOTDIR" ? "it is not a folder" : `it cannot be written (${code})`;
    throw new LabStartError(
      `Your work cannot be saved in ${work}: ${why}. Choose another folder with --work.`,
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

/** The host for the printed URL, in a form that a browser on this machine can open. */
function shownHost(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "127.0.0.1";
  return host.includes(":") ? `[${host}]` : host;
}

const schema = object({
  version: literal(1),
  token: pipe(string(), regex(/^[0-9a-f]{64}$/)),
  /** The port that the lab last chose automatically. */
  port: optional(number()),
});

/** What is persisted between starts, so that open pages and bookmarks keep working. */
export type LastStart = Omit<InferOutput<typeof schema>, "version">;

/** Tokens are stored in the user's data folder, because the work folder may be shared, copied or backed up. */
export const defaultStartsFolder = (): string => join(envPaths("paxoslab", { suffix: "" }).data, "labs");

/** Windows has no POSIX file modes, and protects the user's data folder instead. */
const hasModes = process.platform !== "win32";

/**
 * The saved token and port for this work folder. Returns null if there are none, or if other users could have read the
 * file, in which case the lab generates a new token.
 *
 * @throws AccessError
 */
export async function lastStart(starts: string, work: string): Promise<LastStart | null> {
  const file = await fileFor(starts, work).catch(() => null);
  if (file === null || !existsSync(file)) return null;
  try {
    const { mode } = await stat(file);
    if (hasModes && (mode & 0o077) !== 0) return null;
    return parse(schema, JSON.parse(await readText(file)));
  } catch (error) {
    if (error instanceof AccessError) throw error;
    process.emitWarning(
      `${file} is damaged, so the lab starts with a new token; links from earlier starts no longer work.`,
    );
    return null;
  }
}

/** Saves the token and port. A failure only causes a warning, since the next start can generate a new token. */
export async function saveStart(starts: string, work: string, start: LastStart): Promise<void> {
  try {
    makeFolder(starts, { mode: 0o700 });
    const file = await fileFor(starts, work);
    const text = `${JSON.stringify({ version: 1, ...start })}\n`;
    await retryWhileLocked(() => writeFileAtomic(file, text, { mode: 0o600 }));
  } catch (error) {
    process.emitWarning(`Could not save the lab's token for the next start: ${(error as Error).message}`);
  }
}

/** There is one file per work folder, identified by its real path. */
async function fileFor(starts: string, work: string): Promise<string> {
  const digest = createHash("sha256")
    .update(await realpath(work))
    .digest("hex");
  return join(starts, `${digest.slice(0, 32)}.json`);
}
