import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("a2-bytes");

test("a slot takes about twelve messages", async () => {
  expect(textOf("packets")).toMention(
    await read(({ onTheWire }, { meanOf }) => meanOf(onTheWire, { packets: "one message" }, "packetCount")),
  );
});

test("compression saves little unless messages share a packet", async () => {
  const { plain, alone, shared } = await read(({ onTheWire }, { meanOf }) => ({
    plain: meanOf(onTheWire, { packets: "one message", compression: "none" }, "bytes"),
    alone: meanOf(onTheWire, { packets: "one message", compression: "packet" }, "bytes"),
    shared: meanOf(onTheWire, { packets: "shared", compression: "packet" }, "bytes"),
  }));
  const saved = 100 * (1 - alone / plain);
  expect(saved).toBeLessThan(10);
  expect(correctChoice("bytes-question")).toBe("hardly any");
  expect(textOf("bytes-question")).toMention(saved);
  expect(textOf("bytes-after")).toMentionInOrder(plain, shared);
});
