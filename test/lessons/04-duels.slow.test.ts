import type * as Verify from "paxoslab/verify";
import { expect, test } from "vitest";
import { decides, inAll } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";
import { knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson(
  "04-duels",
  inAll(["refused-you", "refused-again-you"], decides("Bandra")),
);

test("Bhandup's first replies are those that the text reads off the diagram", async () => {
  const replies = await read(({ duel, formatBallot }) =>
    duel.trace.events.flatMap((event) =>
      event.kind === "send" && event.node === 2
        ? `${event.message.kind} ${formatBallot(event.message.ballot)}`
        : [],
    ),
  );
  expect(replies.slice(0, 5)).toEqual(["promise 1:0", "promise 1:1", "nack 1:0", "promise 2:0", "nack 1:1"]);
  expect(textOf("livelock")).toMentionInOrder("1:0", "1:1", "2:0");
});

test("the duel in the diagram decides nothing in two seconds, whereas a wait of 25 ms ends it", async () => {
  const decided = await read(({ runDuel, milliseconds }) =>
    [4, 25].map((wait) => runDuel(milliseconds(wait), milliseconds(2000)).decisions[0]?.decision.value),
  );
  expect(decided).toEqual([undefined, "pumps"]);
  expect(textOf("how-long")).toMention(25);
});

test("an adversary can prolong the duel forever, in a cycle in which both accepts are refused", async () => {
  const text = await read(async ({ livelock }, { load }) =>
    (await load<typeof Verify>("paxoslab/verify")).resultText(livelock),
  );
  const cycle = /┌[^]*└.*/.exec(text)?.[0];
  expect(textOf("cycle-after")).toMention(Number(/\d+/.exec(cycle!)![0]));
  expect(cycle).not.toMatch(/crashes|lost/);
  expect(cycle).toMatch(/request to accept .* from Bandra; it refuses/);
  expect(cycle).toMatch(/request to accept .* from Kurla; it refuses/);
  expect(correctChoice("ask-endless-proof")).toBe(
    "None, because the adversary can outwait any of the timers.",
  );
});

test("after line 12 of the cycle, the accept settles the decision unless the prepare overtakes it", async () => {
  const text = await read(async ({ livelock }, { load }) =>
    (await load<typeof Verify>("paxoslab/verify")).resultText(livelock),
  );
  // Andheri, the only acceptor, keeps its promise of 2:0 until line 13, so it would accept the drains.
  const promises = [...text.matchAll(/(\d+)\. Andheri .* promises ballot (\S+)/g)];
  expect(promises.slice(-2).map((match) => match.slice(1))).toEqual([
    ["7", "2:0"],
    ["13", "3:1"],
  ]);
  expect(text).toMatch(/ 8\. Bandra .* proposes “the drains” at ballot 2:0/);
  expect(text).toMatch(/12\. Kurla.* prepares ballot 3:1/);
  expect(text).toMatch(/14\. Andheri .* refuses ballot 2:0/);
  expect(textOf("flp-proof")).toMentionInOrder(12, "2:0", "3:1");
});

test("at every delay, nothing is decided if the timeout is below a round trip, and a longer one delays only the recovery", async () => {
  const charts = await read(({ timeoutsAt }) =>
    [5, 10, 15, 20, 25, 30].map((delay) => ({
      delay,
      points: timeoutsAt(delay).summary.map(({ parameters, measures }) => ({
        ...parameters,
        time: measures.time.mean?.value ?? null,
      })),
    })),
  );
  for (const { delay, points } of charts) {
    for (const { timeout, leader, time } of points) {
      const expected =
        timeout < 2 * delay ? null : leader === "leader alive" ? 3 * delay + 1 : timeout + 4 * delay;
      expect(time, `delay ${delay}, timeout ${timeout}, ${leader}`).toEqual(expected);
    }
  }
  expect(textOf("timeout-after")).toMention(30);
});

test("at both ends of the slider, the title gives the shortest timeout that works", async () => {
  const charts = await rerun(["leader-table"], knobAt("delay to the suburbs", [5, 30]));
  expect(charts.map(({ shown }) => /below (\d+) ms/.exec(shown)?.[1])).toEqual(["10", "60"]);
});
