import { join } from "node:path";
import { writeFileSync } from "node:fs";
import { PassThrough } from "node:stream";
import * as fc from "fast-check";
import { expect, it, onTestFinished, vi } from "vitest";
import { encodeFrame, Incoming, readFrames } from "../../src/kernel/ipc.ts";
import { folderOfTest } from "../support/folders.ts";
import { always } from "../support/always.ts";

it("readFrames delivers messages intact and in order, however the stream is chunked", async () => {
  const messages = fc.array(fc.record({ text: fc.string({ unit: "grapheme" }), n: fc.nat() }), {
    maxLength: 5,
  });
  await always(
    fc.property(messages, fc.array(fc.nat(20), { maxLength: 20 }), (sent, sizes) => {
      const bytes = Buffer.concat(sent.map(encodeFrame));
      const received: unknown[] = [];
      const read = readFrames((message) => received.push(message));
      let start = 0;
      for (const size of sizes) {
        read(bytes.subarray(start, start + size));
        start += size;
      }
      read(bytes.subarray(start));
      expect(JSON.stringify(received)).toBe(JSON.stringify(sent));
    }),
  );
});

it("readFrames concatenates the chunks of a huge message only once", () => {
  const message = { text: "x".repeat(20_000_000) };
  const bytes = encodeFrame(message);
  let length = 0;
  const read = readFrames(({ text }: typeof message) => {
    length = text.length;
  });
  const concat = vi.spyOn(Buffer, "concat");
  onTestFinished(() => concat.mockRestore());
  for (let at = 0; at < bytes.length; at += 65_536) read(bytes.subarray(at, at + 65_536));
  expect(length).toBe(message.text.length);
  const copied = concat.mock.results.reduce((sum, { value }) => sum + (value as Buffer).length, 0);
  expect(copied).toBeLessThan(2 * bytes.length);
});

it("Incoming ignores a duplicated switch from the pipe to a file", () => {
  const path = join(folderOfTest(), "burst");
  writeFileSync(
    path,
    Buffer.concat(
      [
        [2, { n: 1 }],
        [3, { switchTo: "pipe" }],
      ].map(encodeFrame),
    ),
  );
  const [pipe, toFile] = [new PassThrough(), [1, { switchTo: "file", path }]];
  const received: object[] = [];
  const incoming = new Incoming<object>(pipe, (message) => received.push(message));
  pipe.emit("data", Buffer.concat([toFile, toFile, [4, { n: 2 }]].map(encodeFrame)));
  incoming.finish();
  expect(received).toEqual([{ n: 1 }, { n: 2 }]);
});
