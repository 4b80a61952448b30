import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("03-failures");

test("the next proposer keeps its own value unless a vote is reported, even if nothing was chosen", async () => {
  const rows = await read(({ takeovers }) => takeovers);
  expect(rows.map((row) => row["chosen there?"])).toEqual(["no", "no", "no"]);
  expect(rows.map((row) => row["Kurla asks for"])).toEqual(["pumps", "drains", "drains"]);
  expect(correctChoice("ask-dead-none")).toBe("the pumps");
});

test("Kurla acts on three promises, without having heard from Bandra and Colaba", async () => {
  const { names, events } = await read(({ trace }) => trace);
  const promises = events
    .filter((event) => event.kind === "deliver")
    .filter(({ node, message }) => node === 1 && message.kind === "promise")
    .slice(0, 3);
  const unheard = names.filter((_, node) => !promises.some(({ from }) => from === node));
  expect(unheard).toEqual(["Bandra", "Colaba"]);
  expect(textOf("dead-worlds-after")).toMention(unheard[0], unheard[1]);
});

test("one acceptor that loses its disk is enough to break agreement", async () => {
  const { crashed, property } = await read(({ amnesia }, { whoCrashed }) => ({
    crashed: whoCrashed(amnesia.trace),
    property: amnesia.violation?.property,
  }));
  expect(crashed).toHaveLength(1);
  expect(property).toBe("at most one value is chosen");
  expect(correctChoice("ask-crash-lost")).toBe("Yes.");
  expect(textOf("disk-lost-after")).toMention(crashed[0]);
});

test("the same crash is harmless if the disk survives, so the danger is forgetting", async () => {
  expect(await read(({ powerCut }) => powerCut().violation)).toBeNull();
  expect(correctChoice("ask-answers-table")).toBe("A ward forgets something that it has said.");
});

test("in the riddle, Kurla is the only acceptor that votes for both values", async () => {
  const [drains, pumps] = await read(({ strangeEvening }, { whoSent }) =>
    ["drains", "pumps"].map((value) => whoSent(strangeEvening().trace, { kind: "accepted", value })),
  );
  const both = drains!.filter((ward) => pumps!.includes(ward));
  expect(both).toHaveLength(1);
  expect(textOf("riddle-after")).toMention(both[0]);
});
