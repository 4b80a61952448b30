import { json, property } from "fast-check";
import { deserialize, serialize } from "@jupyterlab/services/lib/kernel/serialize.js";
import { expect, test } from "vitest";
import type { Message } from "../../../src/kernel/client/index.ts";
import { compactProtocol, fromFrame, toFrame } from "../../../src/lab/server/kernels/websocket.ts";
import { always } from "../../support/always.ts";

const header = {
  msg_id: "1",
  msg_type: "execute_request",
  session: "s",
  username: "learner",
  date: "2026-07-26T00:00:00.000Z",
  version: "5.4",
};

const message: Message = { header, parent_header: {}, metadata: {}, content: { code: "₹500" }, buffers: [] };

test("toFrame puts channel, msg_id and msg_type at the top level, as Jupyter does", () => {
  const frame = JSON.parse(String(toFrame("shell", message, ""))) as unknown;
  expect(frame).toMatchObject({ channel: "shell", msg_id: "1", msg_type: "execute_request", header });
});

test.each(["", compactProtocol])(
  "toFrame and fromFrame round-trip a message in protocol '%s'",
  async (protocol) => {
    await always(
      property(json(), (text) => {
        const sent = { ...message, content: { text } };
        const frame = toFrame("control", sent, protocol);
        expect(fromFrame(Buffer.from(frame), protocol)).toEqual({ channel: "control", message: sent });
      }),
    );
  },
);

test.each(["", compactProtocol])("toFrame and fromFrame round-trip buffers in protocol '%s'", (protocol) => {
  const sent = { ...message, buffers: [Buffer.from([1, 2, 3]), Buffer.alloc(0)] };
  const frame = toFrame("stdin", sent, protocol) as Buffer;
  const { channel, message: back } = fromFrame(frame, protocol, true);
  expect({ channel, content: back.content }).toEqual({ channel: "stdin", content: message.content });
  expect(back.buffers.map((buffer) => [...buffer])).toEqual([[1, 2, 3], []]);
});

test("binary frames of the default protocol are those that JupyterLab reads and writes", () => {
  const sent = { ...message, buffers: [Buffer.from([1, 2, 3])] };
  const frame = toFrame("shell", sent, "") as Buffer;
  const read = deserialize(new Uint8Array(frame).buffer, "");
  expect(read).toMatchObject({ channel: "shell", header, content: message.content });
  const [buffer] = read.buffers as DataView[];
  expect([buffer?.getUint8(0), buffer?.getUint8(1), buffer?.getUint8(2)]).toEqual([1, 2, 3]);
  const written = Buffer.from(serialize(read, "") as ArrayBuffer);
  expect(fromFrame(written, "", true).message.buffers).toEqual([Buffer.from([1, 2, 3])]);
});

test.each([
  ["no JSON", "{", ""],
  ["a channel of the kernel's own", JSON.stringify({ ...message, channel: "iopub" }), ""],
  ["no header", JSON.stringify({ channel: "shell" }), ""],
  ["too short for its table", "abc", compactProtocol],
])("fromFrame rejects a malformed frame: %s", (_, frame, protocol) => {
  expect(() => fromFrame(Buffer.from(frame), protocol)).toThrow(/^This is not a Jupyter message: /);
});
