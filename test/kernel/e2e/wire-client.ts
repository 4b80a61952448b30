import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { Dealer, Subscriber } from "zeromq";
import {
  newConnection,
  removeConnectionFile,
  writeConnectionFile,
} from "../../../src/kernel/client/channels.ts";
import { ownSpec } from "../../../src/kernel/client/index.ts";
import { address, type ConnectionInfo } from "../../../src/kernel/messaging/connection.ts";
import {
  decode,
  encode,
  newMessage,
  type Channel,
  type JsonObject,
  type Message,
  type RequestChannel,
} from "../../../src/kernel/messaging/message.ts";
import { shared } from "./session.ts";

export interface Heard {
  readonly channel: Channel;
  readonly message: Message;
}

/** A client that hides nothing: it sends any frames and hears every message, in the order they came. */
export class WireClient {
  readonly connection: ConnectionInfo;
  readonly heard: Heard[] = [];
  readonly #answers = new Map<unknown, Heard[]>();
  readonly #session = crypto.randomUUID();
  readonly #dealers: Readonly<Record<RequestChannel, Dealer>>;
  readonly #iopub = new Subscriber({ linger: 0, receiveHighWaterMark: 0, reconnectInterval: 20 });
  #onHeard = Promise.withResolvers<void>();
  #isClosed = false;

  /** @param topic null if it subscribes later. */
  constructor(connection: ConnectionInfo, topic: string | null = "") {
    this.connection = connection;
    const dealer = (channel: RequestChannel): Dealer => {
      const socket = new Dealer({ linger: 0, reconnectInterval: 20, sendHighWaterMark: 0 });
      socket.connect(address(connection, channel));
      this.#listen(channel, socket).catch(this.#fail);
      return socket;
    };
    this.#dealers = { shell: dealer("shell"), control: dealer("control"), stdin: dealer("stdin") };
    if (topic !== null) this.subscribe(topic);
  }

  subscribe(topic: string): void {
    this.#iopub.subscribe(topic);
    this.#iopub.connect(address(this.connection, "iopub"));
    this.#listen("iopub", this.#iopub).catch(this.#fail);
  }

  /** A request that nobody has sent yet. */
  newRequest(type: string, content: JsonObject = {}, header: JsonObject = {}): Message {
    const message = newMessage(type, this.#session, content);
    return { ...message, header: { ...message.header, ...header } };
  }

  async send(channel: RequestChannel, message: Message): Promise<void> {
    await this.sendFrames(channel, encode(message, this.connection.key));
  }

  async sendFrames(channel: RequestChannel, frames: readonly Uint8Array[]): Promise<void> {
    await this.#dealers[channel].send([...frames]);
  }

  /** Sends a request and waits for reply and idle; returns all that answers it, status included. */
  async ask(
    channel: RequestChannel,
    type: string,
    content: JsonObject = {},
    header: JsonObject = {},
  ): Promise<Conversation> {
    const request = this.newRequest(type, content, header);
    await this.send(channel, request);
    return this.conversation(request);
  }

  async conversation(request: Message): Promise<Conversation> {
    await this.until(() => this.about(request).hasEnded);
    return this.about(request);
  }

  async replyTo(request: Message): Promise<JsonObject | undefined> {
    return (await this.conversation(request)).reply;
  }

  /** Waits until the kernel has announced the cell. */
  async untilBegun(cell: Message): Promise<void> {
    await this.until(() => this.about(cell).published("execute_input").length > 0);
  }

  async execute(code: string, header: JsonObject = {}): Promise<Conversation> {
    return this.ask("shell", "execute_request", { code, allow_stdin: false }, header);
  }

  /** Sends a cell and does not wait for it. */
  async start(code: string, subshell: string | null = null): Promise<Message> {
    const request = this.newRequest("execute_request", { code }, { subshell_id: subshell });
    await this.send("shell", request);
    return request;
  }

  /** What has been heard so far about a request. */
  about({ header }: Message): Conversation {
    return new Conversation(this.#answers.get(header.msg_id) ?? []);
  }

  /** Waits until what has been heard satisfies the condition. */
  async until(condition: () => boolean, timeoutMs = 90_000): Promise<void> {
    const tooLate = sleep(timeoutMs, "too late", { ref: false });
    while (!condition()) {
      const woken = await Promise.race([this.#onHeard.promise, tooLate]);
      if (woken === "too late")
        throw new Error(`Waited in vain; heard last: ${JSON.stringify(this.heard.at(-1))}`);
    }
  }

  /** Waits until the kernel answers on shell and is heard on iopub. */
  async untilReady(): Promise<void> {
    while (!this.heard.some(({ channel }) => channel === "iopub")) await this.#probe();
  }

  /** Waits until the kernel answers on control. */
  async untilAnswering(): Promise<void> {
    await this.#probe("control");
  }

  close(): void {
    this.#isClosed = true;
    for (const socket of [...Object.values(this.#dealers), this.#iopub]) socket.close();
  }

  /** A socket that is closed in the middle of a flood may say so to whoever was reading it. */
  readonly #fail = (error: unknown): void => {
    if (!this.#isClosed) throw error;
  };

  async #probe(channel: RequestChannel = "shell"): Promise<void> {
    const request = this.newRequest("kernel_info_request");
    await this.send(channel, request);
    await this.until(() => this.about(request).reply !== undefined);
  }

  #record(heard: Heard): void {
    this.heard.push(heard);
    const request = heard.message.parent_header.msg_id;
    this.#answers.set(request, [...(this.#answers.get(request) ?? []), heard]);
  }

  async #listen(channel: Channel, socket: Dealer | Subscriber): Promise<void> {
    for await (const frames of socket) {
      this.#record({ channel, message: decode(frames, this.connection.key).message });
      this.#onHeard.resolve();
      this.#onHeard = Promise.withResolvers();
    }
  }
}

/** All that answers one request. */
export class Conversation {
  readonly messages: readonly Heard[];

  constructor(messages: readonly Heard[]) {
    this.messages = messages;
  }

  /** The content of the reply. */
  get reply(): JsonObject | undefined {
    return this.messages.find(({ channel }) => channel !== "iopub")?.message.content;
  }

  get states(): readonly unknown[] {
    return this.published("status").map((content) => content["execution_state"]);
  }

  get hasEnded(): boolean {
    return this.reply !== undefined && this.states.includes("idle");
  }

  /** The contents of what was published with this type. */
  published(type: string): readonly JsonObject[] {
    return this.messages
      .filter(({ channel, message }) => channel === "iopub" && message.header.msg_type === type)
      .map(({ message }) => message.content);
  }

  /** text/plain of the result. */
  get result(): unknown {
    const [content] = this.published("execute_result");
    return (content?.["data"] as JsonObject | undefined)?.["text/plain"];
  }

  /** All that was printed. */
  get text(): string {
    return this.published("stream")
      .map((content) => content["text"])
      .join("");
  }
}

/** Our kernel as a bare process, told where its sockets are. */
export interface WireKernel {
  readonly process: ChildProcess;
  readonly connection: ConnectionInfo;
  readonly client: WireClient;
  /** Everything it has written to stderr so far. */
  readonly log: () => string;
  /** Resolves with the exit code. */
  readonly whenExited: Promise<number | null>;
  readonly end: () => Promise<void>;
}

export interface WireKernelOptions {
  readonly connection?: ConnectionInfo;
  readonly env?: Readonly<Record<string, string>>;
  /** What the client hears of iopub; everything if not given, nothing if null. */
  readonly topic?: string | null;
}

/** Gone, with its client, when the test is over. */
export async function newWireKernel(options: WireKernelOptions = {}): Promise<WireKernel> {
  const kernel = await begin(options);
  onTestFinished(kernel.end);
  return kernel;
}

/** One for all tests of a file, to be called outside of them: what one leaves behind the next one finds. */
export function sharedWireKernel(): Pick<WireKernel, "client" | "log"> {
  const kernel = shared(async () => begin({}));
  return {
    get client() {
      return kernel().client;
    },
    log: () => kernel().log(),
  };
}

async function begin(options: WireKernelOptions): Promise<WireKernel> {
  for (let attempt = 1; ; attempt += 1) {
    const begun = await start(options);
    const ended = begun.whenExited.then((code) => {
      throw new Error(`The kernel ended with exit code ${code}. ${begun.log()}`);
    });
    ended.catch(() => undefined);
    try {
      await Promise.race([
        options.topic === null ? begun.client.untilAnswering() : begun.client.untilReady(),
        ended,
      ]);
      return begun;
    } catch (error) {
      await begun.end();
      // Between our choosing a free port and the kernel's binding it, another test took it.
      if (attempt === 3 || !/address already in use/.test(String(error))) throw error;
    }
  }
}

async function start({ connection: given, env = {}, topic = "" }: WireKernelOptions): Promise<WireKernel> {
  const connection = given ?? (await newConnection());
  const file = await writeConnectionFile(connection, "paxoslab");
  const argv = ownSpec().argv.map((word) => word.replace("{connection_file}", file));
  const child = spawn(argv[0] ?? "", argv.slice(1), {
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, ...env },
  });
  let log = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    log += text;
  });
  const whenExited = once(child, "exit").then(([code]) => code as number | null);
  const client = new WireClient(connection, topic);
  const end = async (): Promise<void> => {
    client.close();
    child.kill("SIGKILL");
    await whenExited;
    removeConnectionFile(file);
  };
  return { process: child, connection, client, log: () => log, whenExited, end };
}
