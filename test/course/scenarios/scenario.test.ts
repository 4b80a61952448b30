import { expect, it } from "vitest";
import { spaceTime } from "../../../src/figures/index.ts";
import { firstSeed, scenario, type Scenario } from "../../../src/course/scenarios/scenario.ts";
import { crash, steadyNetwork, submit } from "../../../src/course/scenarios/schedule.ts";
import { phrasebook, unchanged, type Protocol } from "../../../src/protocols/core/index.ts";

interface Greeting {
  readonly state: null;
  readonly message: "hello";
  readonly request: "greet";
  readonly persisted: never;
  readonly timer: never;
  readonly decision: "greeted";
}

const protocol: Protocol<Greeting> = {
  name: "greeting",
  initial: () => null,
  phrases: phrasebook<Greeting>({ label: (message) => `“${message}”` }),
  step(state, input) {
    if (input.kind === "request") return { state, effects: [{ kind: "send", to: 1, message: "hello" }] };
    return input.kind === "message"
      ? { state, effects: [{ kind: "decide", decision: "greeted" }] }
      : unchanged(state);
  },
};

const greeting: Scenario<{ readonly seed: number; readonly isAway: boolean }, Greeting, number> = scenario({
  name: "greeting",
  title: "Asha greets Farhan",
  defaults: { seed: 7, isAway: false },
  story: ({ isAway }) => ({
    protocol,
    nodes: ["Asha", "Farhan"],
    network: steadyNetwork,
    schedule: [submit(0, "greet"), ...(isAway ? [crash(1)] : [])],
    summary: ({ decisions }) => decisions.length,
  }),
});

it.each([
  [{}, 7, 1],
  [{ seed: 2, isAway: true }, 2, 0],
])("a scenario runs with its defaults and the overrides %j", (changes, seed, decisions) => {
  const { title, trace, summary, groupOf } = greeting.run(changes);
  expect([title, trace.seed, summary, groupOf(1)]).toEqual(["Asha greets Farhan", seed, decisions, "Farhan"]);
});

it("spaceTime labels messages without a `kind` using the protocol's phrases", () => {
  const { trace } = greeting.run();
  expect(spaceTime(trace).svg).toContain("“hello”");
  expect(spaceTime(trace, { words: { message: () => "hi" } }).svg).not.toContain("“hello”");
});

it("firstSeed returns the first matching seed, or throws with what it was looking for", () => {
  expect(firstSeed(3, 5, "an even seed", (seed) => seed % 2 === 0)).toBe(4);
  expect(() => firstSeed(3, 1, "an even seed", (seed) => seed % 2 === 0)).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: None of the 1 seeds starting at 3 gives a run with an even seed.]`,
  );
});
