import { expect, test } from "vitest";
import { drawMeeting } from "../../../../src/programs/lab/front/draw.ts";
import {
  simulateMeeting,
  type Intervention,
  type Plan,
  type TimedIntervention,
  stateAt,
} from "../../../../src/programs/lab/front/meeting.ts";
import { describeMeeting } from "../../../../src/programs/lab/front/text.ts";
import { proposerRole } from "../../../../src/protocols/single-decree/index.ts";

const second = 1_000_000;
const at = (seconds: number, intervention: Intervention): TimedIntervention => ({
  at: Math.round(seconds * second),
  intervention,
});
const rivalAt = (seconds: number): TimedIntervention =>
  at(seconds, { kind: "propose", node: 4, plan: "pumps" });
const crash = (seconds: number, node: number): TimedIntervention => at(seconds, { kind: "crash", node });

/** What the page says in the end. */
function told(...interventions: readonly TimedIntervention[]): string {
  const { head, why } = describeMeeting(simulateMeeting(interventions), 20 * second);
  return `${head} ${why}`;
}

test("the first plan is chosen when nobody interferes", () => {
  expect(told()).toMatch(/^The drains are chosen\./);
});

test("with three of five wards down nobody can decide, and the page says why", () => {
  const crashes = [2, 3, 1].map((node) => crash(0.7, node));
  expect(told(...crashes)).toMatchInlineSnapshot(
    `"No value can be chosen. Two of five nodes are up, but a value needs three votes."`,
  );
  expect(told(...crashes.slice(0, 2))).toMatchInlineSnapshot(
    `"The drains are chosen. Three of five nodes are up: still a majority. Can you get a second value chosen?"`,
  );
});

test("a rival has to propose the plan that it hears of", () => {
  expect(told(rivalAt(5))).toMatchInlineSnapshot(
    `"Still only one value. Colaba wanted pumps, heard that drains had been accepted, and had to propose drains."`,
  );
});

test("a ward whose lines are cut needs another one to ask", () => {
  const cuts = [1, 2, 3].map((other) => at(0.7, { kind: "cut", wards: [0, other] }));
  expect(told(...cuts)).toMatch(/^Bandra is cut off\./);
  expect(told(...cuts, rivalAt(3))).toMatch(/^The pumps are chosen\./);
});

const moments = Array.from({ length: 60 }, (_, nth) => 0.2 + nth / 10);
const chosenWith = (...[interventions, roles]: Parameters<typeof simulateMeeting>): readonly Plan[] =>
  stateAt(simulateMeeting(interventions, roles), 60 * second).chosen;

test("no moment for a rival, a crash or lost calls gets two plans chosen; sometimes the rival's is", () => {
  const badWeather = at(0.3, { kind: "weather", isBad: true });
  const results = moments.flatMap((moment) => [
    chosenWith([rivalAt(moment)]),
    chosenWith([crash(moment, 0), rivalAt(moment + 1)]),
    chosenWith([badWeather, rivalAt(moment)]),
  ]);
  expect(new Set(results.map((plans) => plans.join()))).toEqual(new Set(["drains", "pumps"]));
});

test("a proposer that does not listen gets two plans chosen, and the page says so", () => {
  const honest = proposerRole<Plan>();
  const deaf: typeof honest = {
    ...honest,
    onPromise: (state, from, message, context) =>
      honest.onPromise(state, from, { ...message, accepted: null }, context),
  };
  const meeting = simulateMeeting([rivalAt(5)], { proposer: deaf });
  expect(describeMeeting(meeting, 20 * second).head).toBe("Two values are chosen.");
});

test("what a visitor does changes nothing that has been seen", () => {
  const [before, after] = [simulateMeeting([]), simulateMeeting([crash(1.5, 2), rivalAt(1.6)])];
  for (const moment of [0.4, 1, 1.4].map((seconds) => seconds * second))
    expect(drawMeeting(after, moment)).toBe(drawMeeting(before, moment));
});

test("no two labels of a lane lie on each other, on a wide page or on a phone", () => {
  const rival = { kind: "propose", node: 4, plan: "pumps" } as const;
  const meeting = simulateMeeting([{ at: 3_000_000, intervention: rival }]);
  for (const width of [260, 560]) {
    const labels = [
      ...drawMeeting(meeting, 6_000_000, width).matchAll(/class="words[^"]*" x="(.*?)%" y="(.*?)">(.*?)</g),
    ].map(([, x, y, words]) => ({ left: (Number(x) * width) / 100, y, length: words!.length * 6.5 }));
    const covered = labels.filter((one) =>
      labels.some(
        (other) =>
          other !== one && other.y === one.y && other.left >= one.left && other.left < one.left + one.length,
      ),
    );
    expect(labels.length).toBeGreaterThan(4);
    expect(covered).toEqual([]);
  }
});
