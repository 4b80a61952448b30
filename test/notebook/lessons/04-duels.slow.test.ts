import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("04-duels");

test("Bandra finishes phase 1 first, and Kurla interrupts it", async () => {
  const events = await read(({ opening }) => opening.trace.events);
  const accept = events.find((event) => event.kind === "send" && event.message.kind === "accept")!;
  const [first, second] = await read(({ opening }, { whoSent }) => whoSent(opening.trace, "accept"));
  expect(textOf("duel-after")).toMention(accept.at / 1000, await read(({ wait }) => wait));
  expect([first, second]).toEqual(["Bandra", "Kurla"]);
});

test("proposers that retry immediately decide nothing in two seconds", async () => {
  expect(await read(({ decided }) => decided)).toBeNull();
  expect(correctChoice("ask-duel-ballots")).toBe("nothing");
});

test("the duel repeats exactly, so it is a livelock", async () => {
  const { laps, different } = await read(({ laps, different }) => ({ laps, different }));
  expect(different).toBe(1);
  expect(textOf("never")).toMention(laps.length / 1000);
  expect(textOf("never-after")).toMention(laps.count);
});

test("an adversary can prolong the duel for ever unless timers outlast the messages", async () => {
  expect(await read(({ circle }) => circle.outcome.kind)).toBe("violated");
  expect(await read(({ patient }) => patient.outcome.kind)).toBe("held");
  expect(correctChoice("ask-endless-proof")).toBe('with all: "at once", "doubling", and random waits');
});
