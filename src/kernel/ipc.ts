/**
 * The transport between the kernel and the cell process. Each message is JSON, preceded by its length in four bytes.
 *
 * It uses plain pipes rather than Node's IPC channel, because a cell must be able to write without returning to its
 * event loop, and its output must survive a crash. A pipe holds only a few hundred messages, so a burst of output
 * spills into a temporary file (the sender is `Outgoing`, in worker/kernel-link.ts). The switches are announced in
 * band:
 *
 *     pipe:  1  2  3 (switch to file)                                  7  8
 *     file:                            4  5  6 (switch to pipe)
 *
 * Invariant: messages are delivered once each, in the order of their serial numbers. While the file is being read,
 * messages from the pipe are held back, and a message whose serial number is not new is dropped.
 */

import { closeSync, openSync, readSync } from "node:fs";
import type { Duplex } from "node:stream";
import { removeTemporary } from "../platform/runtime/locked-files.ts";

const headerBytes = 4;

export function encodeFrame(message: object): Buffer {
  const text = JSON.stringify(message);
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(headerBytes + length);
  frame.writeUInt32LE(length, 0);
  frame.write(text, headerBytes);
  return frame;
}

/** Returns a `data` listener for a pipe, which calls `onMessage` with each complete message. */
export function readFrames(onMessage: (message: never) => void): OnChunk {
  return reassemble(
    (bytes) => headerBytes + (bytes.length < headerBytes ? 0 : bytes.readUInt32LE()),
    (frame) => onMessage(JSON.parse(frame.toString("utf8", headerBytes)) as never),
  );
}

type OnChunk = (chunk: Buffer) => void;

/**
 * Splits a byte stream into frames.
 *
 * @param lengthOf the length of the frame at the start of these bytes or, if that is not known yet, the number of bytes
 * needed to know it.
 */
export function reassemble(lengthOf: (bytes: Buffer) => number, onFrame: (frame: Buffer) => void): OnChunk {
  const chunks: Buffer[] = [];
  let missing = 0;
  return (chunk) => {
    chunks.push(chunk);
    missing -= chunk.length;
    // Concatenate a large frame once, when it is complete, rather than after every chunk.
    if (missing > 0) return;
    let rest = chunks.length === 1 ? chunks.pop()! : Buffer.concat(chunks.splice(0));
    for (let length = lengthOf(rest); length <= rest.length; length = lengthOf(rest)) {
      onFrame(rest.subarray(0, length));
      rest = rest.subarray(length);
    }
    if (rest.length > 0) chunks.push(rest);
    missing = lengthOf(rest) - rest.length;
  };
}

/** Announces that the following messages from the cell thread arrive by a different route. */
export type TransportSwitch =
  | { readonly switchTo: "file"; readonly path: string }
  | { readonly switchTo: "pipe" };

/**
 * A message from the cell thread with its serial number. An interrupt can terminate the sender after a write but before
 * the write is recorded, in which case it sends the message again, and the receiver uses the number to deduplicate.
 */
export type Numbered<Message> = readonly [serial: number, message: Message | TransportSwitch];

/** The file descriptors, besides stdio, that connect the cell process to the kernel. */
export const pipes = {
  /** From the kernel to the cell thread. */
  toCells: 3,
  /** From the cell thread to the kernel, written synchronously. */
  fromCells: 4,
  /** Between the kernel and the watchdog, in both directions. */
  watchdog: 5,
} as const;

/**
 * The bounds of the interval at which the spill file is polled, in milliseconds. It backs off while nothing arrives.
 */
const pollIntervalMs = { min: 2, max: 20 } as const;

/** Receives the cell thread's messages, in order, from the pipe and from spill files. */
export class Incoming<Message extends object> {
  readonly #pipe: Duplex;
  readonly #onMessage: (message: Message) => void;
  readonly #buffer = Buffer.allocUnsafe(256 * 1024);
  #file: { readonly descriptor: number; readonly reader: OnChunk } | undefined;
  /** Messages from the pipe that are held back until the file has been read. */
  readonly #heldBack: Numbered<Message>[] = [];
  #lastSerial = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(pipe: Duplex, onMessage: (message: Message) => void) {
    this.#pipe = pipe;
    this.#onMessage = onMessage;
    pipe.on("data", readFrames(this.#fromPipe));
  }

  readonly #fromPipe = (numbered: Numbered<Message>): void => {
    if (this.#file) this.#heldBack.push(numbered);
    else this.#receive(numbered);
  };

  /** Reads any remaining messages. Call this when the process has exited. */
  finish(): void {
    this.#readFile();
    if (this.#file) this.#leaveFile();
  }

  #receive([serial, message]: Numbered<Message>): void {
    if (serial <= this.#lastSerial) return;
    this.#lastSerial = serial;
    if (!("switchTo" in message)) this.#onMessage(message);
    else if (message.switchTo === "pipe") this.#leaveFile();
    else this.#enterFile(message.path);
  }

  #enterFile(path: string): void {
    const reader = readFrames((numbered: Numbered<Message>) => this.#receive(numbered));
    this.#file = { descriptor: openSync(path, "r"), reader };
    // The sender keeps the file open, so it can be unlinked now.
    removeTemporary(path);
    // Pausing the pipe applies backpressure if the cells are faster than this process.
    this.#pipe.pause();
    this.#pollFile(pollIntervalMs.min);
  }

  #pollFile(intervalMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const hasRead = this.#readFile();
      if (this.#file)
        this.#pollFile(hasRead ? pollIntervalMs.min : Math.min(pollIntervalMs.max, intervalMs * 2));
    }, intervalMs);
  }

  /** @returns whether anything was read. */
  #readFile(): boolean {
    let hasRead = false;
    // The file's last message switches back to the pipe, whose held-back messages may open another file.
    while (this.#file) {
      const { descriptor, reader } = this.#file;
      const length = readSync(descriptor, this.#buffer);
      if (length === 0) break;
      hasRead = true;
      reader(Buffer.from(this.#buffer.subarray(0, length)));
    }
    return hasRead;
  }

  #leaveFile(): void {
    clearTimeout(this.#timer);
    if (this.#file) closeSync(this.#file.descriptor);
    this.#file = undefined;
    this.#pipe.resume();
    for (const numbered of this.#heldBack.splice(0)) this.#fromPipe(numbered);
  }
}
