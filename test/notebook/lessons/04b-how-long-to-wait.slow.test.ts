import { expect, test } from "vitest";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("04b-how-long-to-wait");

test("one phase takes 20 ms", async () => {
  const phase = await read(({ phaseDuration }) => phaseDuration / 1000);
  expect(textOf("wait-title")).toMention(phase / 2, phase);
});

test("equal waits end the duel if they are longer than the head start", async () => {
  const rounds = await read(({ outcomes }) => outcomes.find(({ x, y }) => x === 10.5 && y === 12)!.value);
  expect(rounds).not.toBeNull();
  expect(correctChoice("ask-map")).toBe("Yes.");
});

test("every endless duel lies in the triangle wait < head start < 20 ms", async () => {
  const endless = await read(({ outcomes }) => outcomes.filter(({ value }) => value === null));
  expect(endless).not.toEqual([]);
  expect(endless.filter(({ x, y }) => !(y < x && x < 20))).toEqual([]);
});

test("doubling ends the duel only if its cap is above the head start", async () => {
  const enough = await read(({ bmcDuel, doubling, gap, seconds }) =>
    [9, 10, 11].find(
      (cap) =>
        bmcDuel.run({ strategy: doubling(cap), apart: gap, untilTime: seconds(5) }).summary.decided !== null,
    ),
  );
  expect(enough).toBeGreaterThan(9);
  expect(correctChoice("ask-doubling-table")).toBe("No, never.");
  expect(textOf("ask-doubling-table")).toMention(enough);
});

test("with jitter, all of a thousand duels end", async () => {
  const times = await read(({ diceTimes }) => diceTimes);
  expect(times.filter((time) => time !== null)).toHaveLength(1000);
  expect(correctChoice("ask-dice-run")).toBe("all");
});

test("network noise hides a backoff rule that has no jitter", async () => {
  const [regular, noisy] = await read(({ undecided }) => [undecided(0), undecided(0.2)]);
  expect(textOf("dice-after")).toMentionInOrder(regular, noisy);
});

test("a proposer whose timeout is shorter than a phase never decides", async () => {
  const decisions = await read(
    ({ committeeRun, propose, steadyNetwork, after, seconds }) =>
      committeeRun([propose(0, "drains")], {
        wards: 3,
        network: steadyNetwork,
        untilTime: seconds(2),
        retry: { patience: () => after(15), backoff: () => after(10) },
      }).decisions,
  );
  expect(decisions).toEqual([]);
});

test("a short election timeout delays a live leader, and a long one delays the failover", async () => {
  const [short, medium, long] = await read(({ timeouts }) =>
    timeouts.map((row) => ({
      alive: Number.parseFloat(String(row["leader alive: half within"])),
      dead: Number.parseFloat(String(row["leader dead: half within"])),
    })),
  );
  expect(short!.alive).toBeGreaterThan(medium!.alive);
  expect(long!.dead).toBeGreaterThan(medium!.dead);
  expect(correctChoice("ask-leader-table")).toBe("The decision takes longer.");
});
