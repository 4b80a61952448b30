import { closeSync, openSync, readSync, rmSync } from "node:fs";
import type { Duplex } from "node:stream";

/**
 * Messages between the kernel and the process that runs the cells: JSON, preceded by its length in four
 * bytes.
 *
 * They use separate pipes instead of Node's IPC channel, since a cell must be able to write without
 * returning to its event loop, and its output must survive a crash.
 */

const headerBytes = 4;

export function encodeFrame(message: object): Buffer {
  const text = JSON.stringify(message);
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(headerBytes + length);
  frame.writeUInt32LE(length, 0);
  frame.write(text, headerBytes);
  return frame;
}

/** Returns a listener for the chunks of a pipe, which calls back with each message. */
export function readFrames(onMessage: (message: never) => void): OnChunk {
  return reassemble(
    (bytes) => headerBytes + (bytes.length < headerBytes ? 0 : bytes.readUInt32LE()),
    (frame) => onMessage(JSON.parse(frame.toString("utf8", headerBytes)) as never),
  );
}

type OnChunk = (chunk: Buffer) => void;

/**
 * Cuts a stream into frames.
 *
 * @param lengthOf the length of the frame that begins these bytes, or how many it takes to know that.
 */
export function reassemble(lengthOf: (bytes: Buffer) => number, onFrame: (frame: Buffer) => void): OnChunk {
  const chunks: Buffer[] = [];
  let missing = 0;
  return (chunk) => {
    chunks.push(chunk);
    missing -= chunk.length;
    // Joins a large frame once, and not after every chunk.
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

/** Says where the next messages of the cells come from (see worker/kernel-link.ts). */
export type TransportSwitch =
  | { readonly switchTo: "file"; readonly path: string }
  | { readonly switchTo: "pipe" };

/**
 * A message of the cells. An interrupt can terminate the sender after a write but before it has noted the write, and it
 * then sends the message again; the receiver drops the copy by its serial number.
 */
export type Numbered<Message> = readonly [serial: number, message: Message | TransportSwitch];

/** The file descriptors, besides stdio, that connect the process of the cells with the kernel. */
export const pipes = {
  /** From the kernel to the cells' thread. */
  toCells: 3,
  /** From the cells' thread to the kernel; written synchronously. */
  fromCells: 4,
  /** Between the kernel and the guard, in both directions. */
  guard: 5,
} as const;

/** How often to look for more in the file, in milliseconds: at first, and when nothing comes. */
const pauses = { least: 2, most: 20 } as const;

/**
 * Receives messages that come by a pipe and, in a burst of output, by a file (see worker/kernel-link.ts). Keeps their
 * order.
 */
export class Incoming<Message extends object> {
  readonly #pipe: Duplex;
  readonly #onMessage: (message: Message) => void;
  readonly #buffer = Buffer.allocUnsafe(256 * 1024);
  #file: { readonly descriptor: number; readonly reader: OnChunk } | undefined;
  /** Messages from the pipe that come after those in the file. */
  readonly #later: Numbered<Message>[] = [];
  #lastSerial = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(pipe: Duplex, onMessage: (message: Message) => void) {
    this.#pipe = pipe;
    this.#onMessage = onMessage;
    pipe.on("data", readFrames(this.#fromPipe));
  }

  readonly #fromPipe = (numbered: Numbered<Message>): void => {
    if (this.#file) this.#later.push(numbered);
    else this.#receive(numbered);
  };

  /** Call this when the process has ended: reads the rest. */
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
    // The cells still have it open.
    rmSync(path);
    // So the cells wait if they are faster than this process.
    this.#pipe.pause();
    this.#pollFile(pauses.least);
  }

  #pollFile(pause: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const hasFound = this.#readFile();
      if (this.#file) this.#pollFile(hasFound ? pauses.least : Math.min(pauses.most, pause * 2));
    }, pause);
  }

  /** @returns whether there was something. */
  #readFile(): boolean {
    let hasFound = false;
    // Its last message ends the reading, or begins another file.
    while (this.#file) {
      const { descriptor, reader } = this.#file;
      const length = readSync(descriptor, this.#buffer);
      if (length === 0) break;
      hasFound = true;
      reader(Buffer.from(this.#buffer.subarray(0, length)));
    }
    return hasFound;
  }

  #leaveFile(): void {
    clearTimeout(this.#timer);
    if (this.#file) closeSync(this.#file.descriptor);
    this.#file = undefined;
    this.#pipe.resume();
    for (const numbered of this.#later.splice(0)) this.#fromPipe(numbered);
  }
}
