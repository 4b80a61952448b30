import { Console } from "node:console";
import { randomUUID } from "node:crypto";
import { closeSync, openSync, writeSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodeFrame, type Numbered, type TransportSwitch, readFrames, pipes } from "../ipc.ts";
import { endProcess } from "../process-group.ts";
import { currentCell, currentScope } from "./current-cell.ts";
import type { FromWorker, StreamName, ToWorker } from "./protocol.ts";
import { describeError } from "./stack.ts";

/** Output counts as a burst after this many messages, each within `gapMs` milliseconds of the previous one. */
const burst = { messages: 200, gapMs: 1 } as const;
/** The maximum size of a spill file, in bytes. After that, the cell thread waits until the kernel has read it. */
const fileLimit = 8 * 2 ** 20;

interface PendingWrite {
  readonly bytes: Uint8Array;
  /** The file descriptor to switch to after this message, if any. */
  readonly next?: number;
}

const noWrite: PendingWrite = { bytes: new Uint8Array() };

/**
 * Sends messages synchronously, so that they survive a crash of this process. A pipe holds only a few hundred messages
 * before this thread would block on the kernel, so a burst of output spills into a file (see ipc.ts).
 */
export class Outgoing {
  readonly #pipe: number;
  #target: number;
  /**
   * The unwritten rest of a message, which the next call finishes if a termination or signal interrupted the write.
   * Always replaced as a whole, so that it is never seen half updated.
   */
  #pendingWrite = noWrite;
  #serial = 0;
  #size = 0;
  #burstLength = 0;
  #lastSentAt = 0;

  constructor(pipe: number) {
    this.#pipe = pipe;
    this.#target = pipe;
  }

  /** @param isOutput whether this is stream output, the only kind of message that may go through a spill file. */
  send(message: object, isOutput: boolean): void {
    this.#finish();
    const isInFile = this.#target !== this.#pipe;
    if (isInFile && (!isOutput || this.#size > fileLimit)) this.#leaveFile();
    else if (!isInFile && isOutput && this.#isBurst()) this.#enterFile();
    this.#write({ bytes: this.#encode(message) });
  }

  #encode(message: object): Uint8Array {
    this.#serial += 1;
    return encodeFrame([this.#serial, message] satisfies Numbered<object>);
  }

  #isBurst(): boolean {
    const now = performance.now();
    this.#burstLength = now - this.#lastSentAt < burst.gapMs ? this.#burstLength + 1 : 0;
    this.#lastSentAt = now;
    return this.#burstLength > burst.messages;
  }

  #enterFile(): void {
    const path = join(tmpdir(), `paxoslab-output-${randomUUID()}`);
    const change: TransportSwitch = { switchTo: "file", path };
    const next = openSync(path, "wx", 0o600);
    this.#size = 0;
    this.#write({ bytes: this.#encode(change), next });
  }

  #leaveFile(): void {
    const file = this.#target;
    const change: TransportSwitch = { switchTo: "pipe" };
    this.#burstLength = 0;
    this.#write({ bytes: this.#encode(change), next: this.#pipe });
    closeSync(file);
  }

  #write(pendingWrite: PendingWrite): void {
    this.#pendingWrite = pendingWrite;
    this.#size += pendingWrite.bytes.length;
    this.#finish();
  }

  #finish(): void {
    while (this.#pendingWrite.bytes.length > 0) {
      const { bytes, ...rest } = this.#pendingWrite;
      this.#pendingWrite = { ...rest, bytes: bytes.subarray(writeSync(this.#target, bytes)) };
    }
    this.#target = this.#pendingWrite.next ?? this.#target;
    this.#pendingWrite = noWrite;
  }
}

const outgoing = new Outgoing(pipes.fromCells);

/** Sends a message to the kernel, and returns once it has left this process, so that a later crash cannot lose it. */
export function sendToKernel(message: FromWorker): void {
  outgoing.send(message, message.kind === "output");
}

type WithoutCell<Message> = Message extends unknown ? Omit<Message, "cellId"> : never;

/** Sends on behalf of the cell that the running code belongs to, unless that cell was stopped. */
export function sendFromCell(message: WithoutCell<FromWorker>): void {
  if (currentScope()?.isStopped !== true) sendToKernel({ cellId: currentCell(), ...message } as FromWorker);
}

/** Prints an error that does not fail its cell. */
export function reportError(message: string, error: unknown): void {
  const text = `${message}\n${describeError(error).traceback.join("\n")}\n`;
  sendFromCell({ kind: "output", stream: "stderr", text });
}

/** Receives messages from the kernel, and kills this process when the kernel is gone. */
export function receiveFromKernel(onMessage: (message: ToWorker) => void): void {
  const socket = new Socket({ fd: pipes.toCells, readable: true, writable: false });
  socket.on("data", readFrames(onMessage));
  socket.on("error", endProcess);
  socket.on("close", endProcess);
}

/** Forwards everything written to stdout and stderr to the kernel, synchronously and in order. */
export function captureOutput(): void {
  redirect(process.stdout, "stdout");
  redirect(process.stderr, "stderr");
  // Replace Node's console, which retains every message with a stack trace while an inspector is connected. Its checks
  // for errors and colour support also cost more than writing the message.
  const colorMode = process.env["FORCE_COLOR"] === undefined ? false : "auto";
  const { stdout, stderr } = process;
  Object.assign(console, new Console({ stdout, stderr, colorMode, ignoreErrors: false }));
}

function redirect(stream: NodeJS.WriteStream, name: StreamName): void {
  const print = (text: string): void => sendFromCell({ kind: "output", stream: name, text });
  const decoder = new TextDecoder();
  const write = (
    chunk: string | Uint8Array,
    encodingOrDone?: BufferEncoding | ((error?: Error) => void),
    done?: (error?: Error) => void,
  ): boolean => {
    const encoding = typeof encodingOrDone === "string" ? encodingOrDone : "utf8";
    if (typeof chunk === "string" && /^utf-?8$/i.test(encoding)) print(chunk);
    else {
      const bytes = typeof chunk === "string" ? Buffer.from(chunk, encoding) : chunk;
      print(decoder.decode(bytes, { stream: true }));
    }
    const callback = typeof encodingOrDone === "function" ? encodingOrDone : done;
    if (callback) queueMicrotask(callback);
    return true;
  };
  Object.defineProperty(stream, "write", { value: write, configurable: true, writable: true });
}
