import { fileLimits, isNotFound, LimitError } from "../../platform/files/limits.ts";
import { readJsonText } from "../../platform/files/read.ts";
import { isRecord } from "../../text/index.ts";
import type { JsonObject } from "./message.ts";

/**
 * The contents of a Jupyter connection file: the addresses of the kernel's sockets and the key that signs
 * messages.
 */
export interface ConnectionInfo {
  readonly transport: "tcp" | "ipc";
  readonly ip: string;
  readonly shell_port: number;
  readonly control_port: number;
  readonly iopub_port: number;
  readonly stdin_port: number;
  readonly hb_port: number;
  readonly signature_scheme: "hmac-sha256";
  readonly key: string;
}

export type Socket = "shell" | "control" | "iopub" | "stdin" | "hb";

export const sockets: readonly Socket[] = ["shell", "control", "iopub", "stdin", "hb"];

/** Thrown when the connection file is missing or invalid. */
export class ConnectionFileError extends Error {
  override readonly name = "ConnectionFileError";
}

/** The ZeroMQ endpoint of a socket, such as `tcp://127.0.0.1:5555`. */
export function address(connection: ConnectionInfo, socket: Socket): string {
  const separator = connection.transport === "tcp" ? ":" : "-";
  return `${connection.transport}://${connection.ip}${separator}${connection[`${socket}_port`]}`;
}

const unreadable: Readonly<Record<string, string>> = {
  EISDIR: "it is a folder",
  EACCES: "permission denied",
};

/** @throws ConnectionFileError if the file is missing, malformed or incomplete. */
export async function readConnectionFile(path: string): Promise<ConnectionInfo> {
  let text: string;
  try {
    text = await readJsonText(path, fileLimits.connection);
  } catch (cause) {
    if (cause instanceof LimitError || isNotFound(cause))
      throw new ConnectionFileError((cause as Error).message, { cause });
    const { code } = cause as NodeJS.ErrnoException;
    const reason = (code !== undefined && unreadable[code]) || `reading it failed (${code ?? String(cause)})`;
    throw new ConnectionFileError(`Cannot use the connection file ${path}: ${reason}.`, { cause });
  }
  return parseConnection(text, path);
}

/**
 * @param path only used in error messages.
 * @throws ConnectionFileError
 */
export function parseConnection(text: string, path: string): ConnectionInfo {
  const reject = (reason: string, cause?: unknown): never => {
    throw new ConnectionFileError(`Cannot use the connection file ${path}: ${reason}.`, { cause });
  };
  let fields: JsonObject;
  try {
    fields = JSON.parse(text) as JsonObject;
  } catch (cause) {
    return reject("it is not valid JSON", cause);
  }
  if (!isRecord(fields)) return reject("it is not a JSON object");
  const { transport = "tcp", ip, key, signature_scheme: scheme = "hmac-sha256" } = fields;
  if (transport !== "tcp" && transport !== "ipc") {
    return reject(`transport must be "tcp" or "ipc", not ${JSON.stringify(transport)}`);
  }
  if (typeof ip !== "string" || ip === "") return reject('the "ip" field is missing');
  if (typeof key !== "string") return reject('the "key" field is missing');
  if (scheme !== "hmac-sha256") {
    return reject(`signature_scheme must be "hmac-sha256", not ${JSON.stringify(scheme)}`);
  }
  const port = (socket: Socket): number => {
    const value = fields[`${socket}_port`];
    const valid = typeof value === "number" && Number.isInteger(value) && value > 0 && value < 65_536;
    if (valid) return value;
    const actual = value === undefined ? "but is missing" : `not ${JSON.stringify(value)}`;
    return reject(`${socket}_port must be a port number, ${actual}`);
  };
  return {
    transport,
    ip,
    key,
    signature_scheme: scheme,
    shell_port: port("shell"),
    control_port: port("control"),
    iopub_port: port("iopub"),
    stdin_port: port("stdin"),
    hb_port: port("hb"),
  };
}

/** Thrown when a socket cannot be bound. The message names the socket and the reason. */
export class BindError extends Error {
  override readonly name = "BindError";
}
