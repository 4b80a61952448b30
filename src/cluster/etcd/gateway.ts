import type { Reply } from "../target.ts";
import { Agent, request } from "node:http";
import type { KeyValueOperation } from "../../protocols/properties/index.ts";
import type { ReadKind } from "../names.ts";

/**
 * etcd's API as JSON over HTTP. Keys and values are in base64.
 * https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/
 */
export class EtcdGateway {
  readonly #agent = new Agent({ keepAlive: true });

  /** Executes a get, a put or a cas at the member on this port. */
  async execute(port: number, command: unknown, reads: ReadKind, timeout: number): Promise<Reply> {
    const { path, body, resultOf } = requestFor(command as KeyValueOperation, reads);
    const answer = await this.post(port, path, body, timeout);
    return typeof answer === "string" ? answer : { result: resultOf(answer) };
  }

  post(port: number, path: string, body: object, timeout: number): Promise<Answer | "refused" | "no answer"> {
    return new Promise((resolve) => {
      const outgoing = request(
        { host: "127.0.0.1", port, path, method: "POST", agent: this.#agent },
        (answer) => {
          let text = "";
          answer.setEncoding("utf8");
          answer.on("data", (more: string) => (text += more));
          // After an error such as "request timed out", the outcome of the request is unknown.
          answer.on("end", () =>
            resolve(answer.statusCode === 200 ? (JSON.parse(text) as Answer) : "no answer"),
          );
          answer.on("error", () => resolve("no answer"));
        },
      );
      outgoing.setTimeout(timeout, () => outgoing.destroy());
      outgoing.on("error", ({ code }: NodeJS.ErrnoException) =>
        resolve(code === "ECONNREFUSED" ? "refused" : "no answer"),
      );
      outgoing.on("close", () => resolve("no answer"));
      outgoing.end(JSON.stringify(body));
    });
  }

  close(): void {
    this.#agent.destroy();
  }
}

/** The fields that we read. Fields with their default value, such as `false`, are left out by etcd. */
interface Answer {
  readonly header: { readonly member_id: string };
  readonly kvs?: readonly { readonly value?: string }[];
  readonly succeeded?: boolean;
  readonly leader?: string;
  readonly raftTerm?: string;
}

interface Request {
  readonly path: string;
  readonly body: object;
  readonly resultOf: (answer: Answer) => unknown;
}

function requestFor(command: KeyValueOperation, reads: ReadKind): Request {
  const key = toBase64(command.key);
  switch (command.kind) {
    case "get":
      return {
        path: "/v3/kv/range",
        body: { key, serializable: reads === "serializable" },
        resultOf: ({ kvs }) => (kvs === undefined ? null : fromBase64(kvs[0]?.value ?? "")),
      };
    case "put":
      return {
        path: "/v3/kv/put",
        body: { key, value: toBase64(command.value) },
        resultOf: () => "ok",
      };
    case "cas": {
      const { expected, value } = command;
      const compare =
        expected === null
          ? { key, target: "CREATE", create_revision: "0" }
          : { key, target: "VALUE", value: toBase64(expected) };
      const success = [{ request_put: { key, value: toBase64(value) } }];
      return {
        path: "/v3/kv/txn",
        body: { compare: [compare], success },
        resultOf: ({ succeeded = false }) => succeeded,
      };
    }
    case "append":
    case "delete":
      throw new Error(`The etcd client does not support ${command.kind}.`);
  }
}

const toBase64 = (text: string): string => Buffer.from(text).toString("base64");
const fromBase64 = (text: string): string => Buffer.from(text, "base64").toString();
