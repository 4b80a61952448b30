import websocket, { type WebSocket } from "@fastify/websocket";
import type { FastifyInstance } from "fastify";
import type { Channel, Message, RequestChannel } from "../../../kernel/client/index.ts";
import { HttpError } from "../http.ts";
import type { KernelRegistry } from "./registry.ts";
import type { IdParams } from "./routes.ts";
import type { KernelClient, SharedKernel } from "./shared-kernel.ts";

/** Jupyter's binary WebSocket subprotocol, in which a table of offsets precedes the parts of a message. */
export const compactProtocol = "v1.kernel.websocket.jupyter.org";

/** The maximum size of a client's message, in bytes. */
const maxPayload = 32 * 1024 * 1024;

/** A client with more than this many bytes buffered is assumed to have stopped reading, and is disconnected. */
const maxBufferedBytes = 256 * 1024 * 1024;

/** `/api/kernels/<id>/channels`: a kernel's four channels over one WebSocket. */
export async function addChannels(app: FastifyInstance, registry: KernelRegistry): Promise<void> {
  await app.register(websocket, {
    options: {
      maxPayload,
      handleProtocols: (offered: Set<string>) => offered.has(compactProtocol) && compactProtocol,
    },
  });
  app.route<{ Params: IdParams }>({
    method: "GET",
    url: "/api/kernels/:id/channels",
    preValidation: async (request) => {
      registry.get(request.params.id);
    },
    handler: () => {
      throw new HttpError(400, "This endpoint only accepts WebSocket connections.");
    },
    wsHandler: (socket, request) => connect(socket, registry.get(request.params.id)),
  });
}

function connect(socket: WebSocket, kernel: SharedKernel): void {
  const client: KernelClient = (channel, message) => {
    if (socket.readyState !== socket.OPEN) return;
    if (socket.bufferedAmount > maxBufferedBytes)
      socket.close(1013, "The client is reading too slowly; reconnect.");
    else socket.send(toFrame(channel, message, socket.protocol));
  };
  socket.on("close", kernel.connect(client));
  socket.on("message", (frame: Buffer, isBinary: boolean) => {
    try {
      const { channel, message } = fromFrame(frame, socket.protocol, isBinary);
      kernel.send(client, channel, message);
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      socket.close(1007, error.message.slice(0, 120));
    }
  });
}

export interface ChannelMessage {
  readonly channel: RequestChannel;
  readonly message: Message;
}

/**
 * A message as one WebSocket frame. The compact protocol is binary; the default one is JSON text, and binary only
 * for a message with buffers.
 */
export function toFrame(channel: Channel, message: Message, protocol: string): string | Buffer {
  const { buffers, ...json } = message;
  if (protocol === compactProtocol) {
    const { header, parent_header: parent, metadata, content } = json;
    const parts = [header, parent, metadata, content].map((part) => Buffer.from(JSON.stringify(part)));
    return withOffsets([Buffer.from(channel), ...parts, ...buffers.map(toBuffer)]);
  }
  const { msg_id, msg_type } = json.header;
  const described = { ...json, channel, msg_id, msg_type };
  if (buffers.length === 0) return JSON.stringify({ ...described, buffers: [] });
  return withShortOffsets([Buffer.from(JSON.stringify(described)), ...buffers.map(toBuffer)]);
}

/** @throws HttpError if the frame is not a valid message to a kernel. */
export function fromFrame(frame: Buffer, protocol: string, isBinary = false): ChannelMessage {
  try {
    if (protocol === compactProtocol) return fromCompact(frame);
    const [json, ...buffers] = isBinary ? splitAtShortOffsets(frame) : [frame];
    const { channel, ...message } = JSON.parse(String(json)) as Message & { channel?: string };
    return validateMessage(channel, { ...message, buffers });
  } catch (cause) {
    throw new HttpError(400, `This is not a Jupyter message: ${(cause as Error).message}`);
  }
}

function fromCompact(frame: Buffer): ChannelMessage {
  const [channel, header, parent, metadata, content, ...buffers] = splitAtOffsets(frame);
  const json = (part: Buffer | undefined): unknown => JSON.parse((part ?? Buffer.alloc(0)).toString());
  return validateMessage(channel?.toString(), {
    header: json(header),
    parent_header: json(parent),
    metadata: json(metadata),
    content: json(content),
    buffers,
  } as Message);
}

function validateMessage(channel: string | undefined, message: Partial<Message>): ChannelMessage {
  if (channel !== "shell" && channel !== "control" && channel !== "stdin") {
    throw new TypeError(`its channel is ${channel}, not shell, control or stdin`);
  }
  const { header, parent_header: parent = {}, metadata = {}, content = {} } = message;
  if (typeof header?.msg_id !== "string" || typeof header.msg_type !== "string") {
    throw new TypeError("its header has no msg_id or no msg_type");
  }
  const buffers = message.buffers ?? [];
  return { channel, message: { header, parent_header: parent, metadata, content, buffers } };
}

/** Wraps the bytes without copying them, since they may be large. */
const toBuffer = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/**
 * Builds a frame of the compact protocol: the number of offsets, then the offsets, then the parts. Numbers are 64-bit
 * little-endian, and the last offset marks the end of the frame.
 */
function withOffsets(parts: readonly Buffer[]): Buffer {
  const table = Buffer.alloc(8 * (parts.length + 2));
  table.writeBigUInt64LE(BigInt(parts.length + 1), 0);
  let offset = table.length;
  for (const [index, part] of [...parts, Buffer.alloc(0)].entries()) {
    table.writeBigUInt64LE(BigInt(offset), 8 * (index + 1));
    offset += part.length;
  }
  return Buffer.concat([table, ...parts]);
}

function splitAtOffsets(frame: Buffer): readonly Buffer[] {
  const count = Number(frame.readBigUInt64LE(0));
  if (8 * (count + 1) > frame.length) throw new RangeError("its offset table is longer than the frame");
  const offsets = Array.from({ length: count }, (_, index) => Number(frame.readBigUInt64LE(8 * (index + 1))));
  return offsets.slice(0, -1).map((start, index) => frame.subarray(start, offsets[index + 1]));
}

/** The default protocol's layout: the number of parts, their offsets (32-bit big-endian), the parts. */
function withShortOffsets(parts: readonly Buffer[]): Buffer {
  const table = Buffer.alloc(4 * (parts.length + 1));
  table.writeUInt32BE(parts.length, 0);
  let offset = table.length;
  for (const [index, part] of parts.entries()) {
    table.writeUInt32BE(offset, 4 * (index + 1));
    offset += part.length;
  }
  return Buffer.concat([table, ...parts]);
}

function splitAtShortOffsets(frame: Buffer): readonly Buffer[] {
  const count = frame.readUInt32BE(0);
  if (4 * (count + 1) > frame.length) throw new RangeError("its offset table is longer than the frame");
  const offsets = Array.from({ length: count }, (_, index) => frame.readUInt32BE(4 * (index + 1)));
  return offsets.map((start, index) => frame.subarray(start, offsets[index + 1]));
}
