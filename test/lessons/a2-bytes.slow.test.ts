import { expect, test } from "vitest";
import { roundTo } from "./support/mention.ts";
import { runLesson } from "./support/run-lesson.ts";
import { framed } from "../../src/engine/wire/index.ts";

const { read, textOf, correctChoice } = await runLesson("a2-bytes");

const traffic = async (transport: string) =>
  await read(({ onTheWire }, { meanOf }) =>
    Object.fromEntries(
      onTheWire.parameters.transport.map((name) => [
        name,
        {
          bytes: meanOf(onTheWire, { transport: name }, "bytes"),
          packets: meanOf(onTheWire, { transport: name }, "packets"),
        },
      ]),
    ),
  ).then((all) => all[transport]!);

test("a command takes twelve messages and about 1,500 bytes", async () => {
  const { bytes, packets } = await traffic("pooled");
  expect(textOf("title")).toMention(Math.round(packets));
  expect(textOf("encoding")).toMention(framed(0));
  expect(textOf("one-message-after")).toMention(roundTo(bytes, 100));
});

test("compressing each message alone saves about 5%", async () => {
  const [plain, alone] = [await traffic("pooled"), await traffic("compressed singly")];
  expect(correctChoice("bytes-question")).toBe("Hardly any, because one message contains little repetition.");
  for (const id of ["bytes-question", "bytes-after"])
    expect(textOf(id)).toMention(100 * (1 - alone.bytes / plain.bytes));
});

test("the text states the cost of each transport", async () => {
  expect(textOf("bytes-after")).toMentionInOrder(
    roundTo((await traffic("new connections")).bytes, 100),
    roundTo((await traffic("pooled")).bytes, 100),
    roundTo((await traffic("as a stream")).bytes, 10),
    roundTo((await traffic("and packed")).bytes, 10),
  );
});

test("a compressed stream is mostly headers", async () => {
  const { bytes } = await traffic("as a stream");
  const headers = 12 * framed(0);
  expect(textOf("bytes-after")).toMentionInOrder(headers, (bytes - headers) / 12);
});

test("with one client, packing saves no packets and adds latency", async () => {
  const [off, on] = await read(({ saturate }) =>
    [null, 200].map((packing) => {
      const { packetsPerCommand, latency } = saturate({ clients: 1, batch: 1, packing });
      return { packetsPerCommand, latency: latency.mean };
    }),
  );
  expect(on!.packetsPerCommand).toBeCloseTo(off!.packetsPerCommand, 0);
  expect(on!.latency).toBeGreaterThan(off!.latency);
});
