import { MessageChannel, receiveMessageOnPort, type MessagePort } from "node:worker_threads";
import type { FromInspector, ToInspector } from "../debugger/inspector.ts";
import type { NumberedAnswer, CellId, Answer } from "../worker/protocol.ts";

/** The messages between the kernel and the watchdog. */

export type ToWatchdog =
  /** The fields are the arguments of `Interrupter.interrupt`. */
  | { readonly kind: "interrupt"; readonly cells: readonly CellId[]; readonly latest: number }
  | { readonly kind: "limit-memory"; readonly megabytes: number }
  | { readonly kind: "inspect"; readonly message: ToInspector }
  /** The user's reply to an input_request from a blocked cell. */
  | ({ readonly kind: "answer" } & NumberedAnswer);

export type FromWatchdog =
  /** The watchdog is about to kill the process. */
  | { readonly kind: "process-end"; readonly reason: EndReason }
  | { readonly kind: "inspected"; readonly message: FromInspector };

/** "blocked" means that the cell thread did not return from native code. */
export type EndReason = "out-of-memory" | "blocked";

/** The `workerData` of the watchdog's thread. */
export interface WatchdogSetup {
  /** The memory that `RunningCells` shares between both threads. */
  readonly runningCells: SharedArrayBuffer;
  /** Where the watchdog posts the replies to input requests. */
  readonly mailbox: MailboxEntry;
}

/** The messages from the watchdog to the thread that runs the cells. */
export type FromWatchdogToCells =
  /** Report this cell as interrupted, if it is still running. */
  | { readonly kind: "interrupt"; readonly cellId: number }
  /** Answer through the shared memory, to show that the thread is not busy. */
  | { readonly kind: "ping"; readonly serial: number }
  /** Stop the cell that owns the callback which was just terminated. */
  | { readonly kind: "stop-callback" };

/** The watchdog's side of a mailbox. */
export interface MailboxEntry {
  readonly port: MessagePort;
  readonly counter: SharedArrayBuffer;
}

/**
 * Delivers user input to a cell that waits for it synchronously, and so blocks its event loop. The watchdog receives the
 * reply, posts it to the mailbox's port and wakes the cell thread through a shared counter.
 */
export class Mailbox {
  readonly entry: MailboxEntry;
  readonly #port: MessagePort;
  readonly #counter: Int32Array<SharedArrayBuffer>;
  #lastRequestId = 0;

  constructor() {
    const { port1, port2 } = new MessageChannel();
    const counter = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT);
    this.entry = { port: port2, counter };
    this.#port = port1;
    this.#counter = new Int32Array(counter);
  }

  /**
   * Sends a request with a new id, and blocks the thread until the matching reply arrives. V8 can terminate the wait.
   */
  ask(send: (id: number) => void): Answer {
    const id = (this.#lastRequestId += 1);
    send(id);
    for (;;) {
      const seen = Atomics.load(this.#counter, 0);
      const received = receiveMessageOnPort(this.#port)?.message as NumberedAnswer | undefined;
      if (!received) Atomics.wait(this.#counter, 0, seen);
      // Ignore stale replies, which were meant for cells that have been interrupted.
      else if (received.id === id) return received.answer;
    }
  }
}

/** Posts a reply and wakes the cell thread. Called by the watchdog. */
export function deliver({ port, counter }: MailboxEntry, answer: NumberedAnswer): void {
  port.postMessage(answer);
  const count = new Int32Array(counter);
  Atomics.add(count, 0, 1);
  Atomics.notify(count, 0);
}
