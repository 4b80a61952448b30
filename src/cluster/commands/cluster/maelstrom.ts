import { fileLimits, LimitError, requireJsonLimits, readLines } from "../../../platform/files/index.ts";
import { createRandom, type StateMachine, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { loadProtocol } from "../../node/load-protocol.ts";
import type { ProtocolSource } from "../../node/messages.ts";
import { NodeRunner } from "../../node/runner.ts";
import { FileError } from "../../../tools/protocol-file/import.ts";
import { CliError, report } from "../../../platform/command/index.ts";
import { clusterExitCode } from "../exit-codes.ts";
import { resolveSource } from "./config.ts";

/** Speaks Maelstrom's protocol on standard input and output until the input ends. */
export async function runMaelstromNode(protocolPath: string | undefined): Promise<void> {
  const source = await resolveSource(protocolPath);
  // Only messages may go to standard output.
  console.log = console.info = console.debug = console.error;
  const node = new MaelstromNode(source);
  try {
    for await (const line of readLines(process.stdin, "Standard input")) {
      requireJsonLimits("A line of standard input", line, fileLimits.line);
      const message = parseEnvelope(line);
      if (message === null) process.stderr.write(`paxoslab: this line is not a Maelstrom message: ${line}\n`);
      else void node.receive(message).catch(fail);
    }
  } catch (error) {
    fail(error);
  }
  // The protocol's timers would keep the process alive.
  process.exit(clusterExitCode.ok);
}

function fail(error: unknown): void {
  if (error instanceof FileError || error instanceof LimitError)
    process.exit(report(new CliError(error.message, clusterExitCode.file, { cause: error })));
  report(error);
  process.exit(clusterExitCode.brokenStep);
}

function parseEnvelope(line: string): Envelope | null {
  try {
    const message = JSON.parse(line) as Partial<Envelope> | null;
    return typeof message?.src === "string" && typeof message.body?.type === "string"
      ? (message as Envelope)
      : null;
  } catch {
    return null;
  }
}

/** A Maelstrom message, which is sent as one line of JSON. */
export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: { readonly type: string; readonly msg_id?: number } & Readonly<Record<string, unknown>>;
}

/**
 * Runs one node of a protocol in Maelstrom's network, following
 * https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md
 *
 * Maelstrom never restarts a node, so persistent state does not have to be written to disk.
 */
class MaelstromNode {
  readonly #source: ProtocolSource;
  #self = "";
  #nodes: readonly string[] = [];
  #runner: NodeRunner<ProtocolTypes> | null = null;

  constructor(source: ProtocolSource) {
    this.#source = source;
  }

  async receive({ src, body }: Envelope): Promise<void> {
    if (body.type === "init") {
      await this.#init(body["node_id"] as string, body["node_ids"] as readonly string[]);
      this.#reply(src, body.msg_id, { type: "init_ok" });
      return;
    }
    const from = this.#nodes.indexOf(src);
    if (from === -1) this.#onRequest(src, body);
    else this.#runner?.step({ kind: "message", from, message: body["message"] });
  }

  async #init(self: string, nodes: readonly string[]): Promise<void> {
    const { protocol, servers } = await loadProtocol(this.#source, nodes.length, registers);
    if (servers !== undefined) {
      throw new FileError(
        `The clients of ${protocol.name} use custom operations. For Maelstrom, export a function \`protocol({ nodes, service, timing })\`.`,
      );
    }
    this.#self = self;
    this.#nodes = nodes;
    const memory = { writes: 0, synced: 0, write: (): void => {} };
    this.#runner = new NodeRunner<ProtocolTypes>({
      protocol,
      self: nodes.indexOf(self),
      journal: memory,
      random: createRandom(nodes.indexOf(self)),
      send: (to, message) => this.#send(nodes[to]!, { type: messageTypeOf(message), message }),
      answer: ({ client, sequence, result }) =>
        this.#reply(`c${client}`, sequence, result as Envelope["body"]),
      onError: fail,
    });
    this.#runner.step({ kind: "start", persisted: null });
  }

  #onRequest(src: string, body: Envelope["body"]): void {
    const { type, msg_id: sequence = 0, ...rest } = body;
    const refuse = (code: number, text: string): void => this.#reply(src, sequence, error(code, text));
    const client = /^c(\d+)$/.exec(src)?.[1];
    if (this.#runner === null)
      return refuse(errorCode.temporarilyUnavailable, "This node has not received init yet.");
    if (type !== "read" && type !== "write" && type !== "cas") {
      return refuse(errorCode.notSupported, `The lin-kv workload has no operation ${type}.`);
    }
    if (client === undefined || rest["key"] === undefined) {
      return refuse(
        errorCode.malformedRequest,
        "A request needs a key, and must come from a client such as c1.",
      );
    }
    const command = { kind: type, ...rest } as unknown as RegisterCommand;
    this.#runner.step({
      kind: "request",
      request: { kind: "execute", client: Number(client), sequence, command },
    });
  }

  #reply(dest: string, to: number | undefined, body: Envelope["body"]): void {
    this.#send(dest, { ...body, ...(to !== undefined && { in_reply_to: to }) });
  }

  #send(dest: string, body: Envelope["body"]): void {
    process.stdout.write(`${JSON.stringify({ src: this.#self, dest, body } satisfies Envelope)}\n`);
  }
}

/** The message type that Maelstrom shows in its diagrams. */
function messageTypeOf(message: unknown): string {
  const { kind } = (message ?? {}) as { readonly kind?: unknown };
  return typeof kind === "string" ? kind : "message";
}

/** A client request in Maelstrom's lin-kv workload. Keys and values are arbitrary JSON. */
type RegisterCommand =
  | { readonly kind: "read"; readonly key: unknown }
  | { readonly kind: "write"; readonly key: unknown; readonly value: unknown }
  | { readonly kind: "cas"; readonly key: unknown; readonly from: unknown; readonly to: unknown };

/** The body of a reply, without `in_reply_to`. */
type RegisterResult =
  | { readonly type: "read_ok"; readonly value: unknown }
  | { readonly type: "write_ok" | "cas_ok" }
  | { readonly type: "error"; readonly code: number; readonly text: string };

/** Maelstrom's error codes: https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md */
const errorCode = {
  notSupported: 10,
  temporarilyUnavailable: 11,
  malformedRequest: 12,
  keyDoesNotExist: 20,
  preconditionFailed: 22,
} as const;

/** Maps each key to its value, both serialised as JSON. */
type State = Readonly<Record<string, string>>;

/** The replicated state machine for the lin-kv workload. */
const registers: StateMachine<State, RegisterCommand, RegisterResult> = {
  name: "registers",
  initial: {},
  apply(state, command) {
    const key = JSON.stringify(command.key);
    const stored = Object.hasOwn(state, key) ? state[key]! : null;
    const set = (value: unknown): State => ({ ...state, [key]: JSON.stringify(value) });
    if (command.kind === "write") return { state: set(command.value), result: { type: "write_ok" } };
    if (stored === null)
      return { state, result: error(errorCode.keyDoesNotExist, `Key ${key} does not exist.`) };
    if (command.kind === "read") return { state, result: { type: "read_ok", value: JSON.parse(stored) } };
    const expected = JSON.stringify(command.from);
    if (stored !== expected) {
      return { state, result: error(errorCode.preconditionFailed, `${key} is ${stored}, not ${expected}.`) };
    }
    return { state: set(command.to), result: { type: "cas_ok" } };
  },
};

function error(code: number, text: string): RegisterResult {
  return { type: "error", code, text };
}
