import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, writeFile } from "node:fs/promises";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { removeTemporary } from "../../platform/runtime/locked-files.ts";
import { address, sockets, type ConnectionInfo } from "../messaging/connection.ts";
import {
  decode,
  encode,
  WireError,
  type Channel,
  type Message,
  type RequestChannel,
} from "../messaging/message.ts";
import { Connector } from "../zmtp/sockets.ts";

export type MessageListener = (channel: Channel, message: Message) => void;

/** The client's side of a kernel's four message sockets. */
export class Channels {
  readonly #key: string;
  readonly #sockets: Readonly<Record<Channel, Connector>>;

  /**
   * @param session also serves as the routing identity, which the kernel uses to send an input_request to the right
   * client.
   */
  constructor(connection: ConnectionInfo, session: string, listener: MessageListener) {
    this.#key = connection.key;
    const open = (channel: Channel): Connector =>
      new Connector(
        address(connection, channel),
        channel === "iopub" ? { type: "SUB" } : { type: "DEALER", id: session },
        (frames) => {
          try {
            listener(channel, decode(frames, connection.key).message);
          } catch (error) {
            const dropped = `Dropped a message from the kernel's ${channel} socket.`;
            process.emitWarning(
              error instanceof WireError ? `${dropped} ${error.message}` : (error as Error),
            );
          }
        },
      );
    // Connect stdin first, because the kernel cannot send an input_request to a client that has not connected yet.
    this.#sockets = {
      stdin: open("stdin"),
      iopub: open("iopub"),
      control: open("control"),
      shell: open("shell"),
    };
  }

  send(channel: RequestChannel, message: Message): void {
    this.#sockets[channel].send(encode(message, this.#key));
  }

  close(): void {
    for (const socket of Object.values(this.#sockets)) socket.close();
  }
}

const ip = "127.0.0.1";

/** Creates connection settings with free ports on the loopback interface and a random signing key. */
export async function newConnection(): Promise<ConnectionInfo> {
  const [shell, control, iopub, stdin, hb] = await freePorts(sockets.length);
  if (!shell || !control || !iopub || !stdin || !hb)
    throw new Error("Could not find enough free ports for the kernel.");
  return {
    transport: "tcp",
    ip,
    shell_port: shell,
    control_port: control,
    iopub_port: iopub,
    stdin_port: stdin,
    hb_port: hb,
    signature_scheme: "hmac-sha256",
    key: randomBytes(32).toString("hex"),
  };
}

/** Writes a connection file that only this user can read, and returns its path. */
export async function writeConnectionFile(connection: ConnectionInfo, kernelName: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "jupyter-kernel-"));
  connectionFolders.add(folder);
  const path = join(folder, "connection.json");
  await writeFile(path, JSON.stringify({ ...connection, kernel_name: kernelName }, null, 2), { mode: 0o600 });
  return path;
}

/** Removes a connection file and its temporary folder. */
export function removeConnectionFile(path: string): void {
  removeTemporary(dirname(path));
  connectionFolders.delete(dirname(path));
}

/** The folders of the connection files that still exist, which are removed when this process exits. */
const connectionFolders = new Set<string>();
process.on("exit", () => {
  for (const folder of connectionFolders) removeTemporary(folder);
});

/**
 * Binds all the ports at once, so that they are distinct, and then releases them. Another program may still take one
 * before the kernel does.
 */
async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer());
  await Promise.all(servers.map(async (server) => once(server.listen(0, ip), "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map(async (server) => server[Symbol.asyncDispose]()));
  return ports;
}
