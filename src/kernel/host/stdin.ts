import { setTimeout as sleep } from "node:timers/promises";
import { type Envelope, newMessage, type Message } from "../messaging/message.ts";
import type { FromWorker, NumberedAnswer } from "../worker/protocol.ts";
import { log } from "./log.ts";

/** How long to wait for the frontend to connect to stdin, and the interval between attempts, in milliseconds. */
const connectTimeoutMs = 3_000;
const retryIntervalMs = 20;

export interface StdinOptions {
  readonly session: string;
  /** Sends on the stdin channel; returns false if no client with these identities is connected. */
  readonly send: (identities: readonly Uint8Array[], message: Message) => boolean;
  /** Passes the answer to the waiting cell. */
  readonly answer: (answer: NumberedAnswer) => void;
}

interface PendingInput {
  readonly id: number;
  /** The cell's execute_request. Only the client that sent it is asked for input. */
  readonly request: Envelope;
  readonly message: Message;
}

/**
 * Sends input_requests on behalf of a running cell. The waiting cell blocks all others, so at most one request is
 * outstanding.
 */
export class Stdin {
  readonly #options: StdinOptions;
  #pending: PendingInput | undefined;

  constructor(options: StdinOptions) {
    this.#options = options;
  }

  /** @param request the execute_request of the cell that asks, if it is still running. */
  ask(
    { id, prompt, isPassword }: FromWorker & { readonly kind: "question" },
    request: Envelope | undefined,
  ): void {
    if (!request) {
      this.#refuse(id, "A cell can ask for input only while it is running.");
    } else if (request.message.content["allow_stdin"] !== true) {
      this.#refuse(id, "This frontend does not support input requests; run the cell in one that does.");
    } else {
      const content = { prompt, password: isPassword };
      const message = newMessage("input_request", this.#options.session, content, request.message);
      this.#pending = { id, request, message };
      this.#send(this.#pending).catch(log);
    }
  }

  /** Handles an input_reply, which is dropped unless it answers the outstanding request. */
  onReply(reply: Envelope): void {
    const pending = this.#pending;
    if (!pending || !isReplyTo(reply, pending)) return;
    this.#pending = undefined;
    const { status = "ok", value } = reply.message.content;
    const isText = status === "ok" && typeof value === "string";
    this.#options.answer({
      id: pending.id,
      answer: isText ? { kind: "text", text: value } : { kind: "cancelled" },
    });
  }

  /** Drops the outstanding input_request of a cell that has finished. */
  forget(request: Envelope): void {
    if (this.#pending?.request === request) this.#pending = undefined;
  }

  /**
   * Sends the input_request, with retries. A frontend connects each channel separately, so its first cell may ask for
   * input before stdin is connected.
   */
  async #send(pending: PendingInput): Promise<void> {
    const deadline = performance.now() + connectTimeoutMs;
    while (this.#pending === pending) {
      if (this.#options.send(pending.request.identities, pending.message)) return;
      if (performance.now() > deadline) {
        this.#pending = undefined;
        this.#refuse(pending.id, "This frontend accepts input, but is not connected to the stdin channel.");
        return;
      }
      await sleep(retryIntervalMs);
    }
  }

  #refuse(id: number, reason: string): void {
    this.#options.answer({ id, answer: { kind: "refused", reason } });
  }
}

/**
 * Whether the reply comes from the client that was asked. Many clients omit the parent header, so it is only checked if
 * present.
 */
function isReplyTo({ identities, message }: Envelope, { request, message: question }: PendingInput): boolean {
  const from = Buffer.concat(identities);
  if (!from.equals(Buffer.concat(request.identities))) return false;
  const { msg_id: parent } = message.parent_header;
  return (
    parent === undefined || parent === question.header.msg_id || parent === request.message.header.msg_id
  );
}
