import type { Readable, Writable } from "node:stream";
import { reassemble } from "../ipc.ts";

/** An error response. */
export class JsonRpcError extends Error {
  override readonly name = "JsonRpcError";
}

export interface JsonRpcOptions {
  readonly input: Readable;
  readonly output: Writable;
  /** Called once if the input is not valid JSON-RPC, after which nothing more is read. */
  readonly onBroken: (error: unknown) => void;
}

type Incoming =
  | { readonly id: number; readonly result?: unknown; readonly error?: { readonly message: string } }
  | { readonly id: number | string; readonly method: string }
  | { readonly method: string };

/**
 * JSON-RPC 2.0 with the framing of the Language Server Protocol.
 *
 * Cells wait on these requests, so each is written immediately, in a single write with any notifications before it.
 * Microsoft's vscode-jsonrpc instead waits several event loop turns per message in each direction, which costs half a
 * millisecond per cell.
 */
export class JsonRpcConnection {
  readonly #output: Writable;
  readonly #pending = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;
  /** Buffered notifications, written with the next request or in the next turn of the event loop. */
  #unwritten = "";
  #closeReason: Error | undefined;

  constructor({ input, output, onBroken }: JsonRpcOptions) {
    this.#output = output;
    const read = reassemble(lengthOfMessage, (frame) =>
      this.#onMessage(JSON.parse(frame.toString("utf8", frame.indexOf(headerEnd))) as Incoming),
    );
    const onChunk = (chunk: Buffer): void => {
      try {
        read(chunk);
      } catch (error) {
        input.off("data", onChunk);
        onBroken(error);
      }
    };
    input.on("data", onChunk);
  }

  /** @throws JsonRpcError, or the reason given to `close`. */
  async request(method: string, params: object): Promise<unknown> {
    if (this.#closeReason) throw this.#closeReason;
    const id = (this.#lastId += 1);
    const response = Promise.withResolvers<unknown>();
    this.#pending.set(id, response);
    this.#send({ id, method, params });
    this.#flush();
    return response.promise;
  }

  notify(method: string, params: object): void {
    if (this.#closeReason) return;
    if (this.#unwritten === "") setImmediate(() => this.#flush());
    this.#send({ method, params });
  }

  /** Rejects all pending and later requests. */
  close(reason: Error): void {
    this.#closeReason = reason;
    for (const { reject } of this.#pending.values()) reject(reason);
    this.#pending.clear();
  }

  #send(message: object): void {
    const text = JSON.stringify({ jsonrpc: "2.0", ...message });
    this.#unwritten += `Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`;
  }

  #flush(): void {
    const text = this.#unwritten;
    this.#unwritten = "";
    if (text !== "" && !this.#closeReason) this.#output.write(text);
  }

  #onMessage(message: Incoming): void {
    if (!("method" in message)) {
      const { id, result, error } = message;
      const response = this.#pending.get(id);
      this.#pending.delete(id);
      if (error) response?.reject(new JsonRpcError(error.message));
      else response?.resolve(result);
    } else if ("id" in message) {
      // Requests from the server need a response, even though we implement none of them.
      this.#send({ id: message.id, result: null });
      this.#flush();
    }
  }
}

const headerEnd = "\r\n\r\n";

/** @throws Error if the header has no length. */
function lengthOfMessage(bytes: Buffer): number {
  const end = bytes.indexOf(headerEnd);
  if (end < 0) return bytes.length + 1;
  const length = /^content-length: *(\d+)\r?$/im.exec(bytes.toString("latin1", 0, end))?.[1];
  if (length === undefined) throw new Error("A JSON-RPC message has no Content-Length header.");
  return end + headerEnd.length + Number(length);
}
