import { describe, expect, it } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import {
  consul,
  deadInstance,
  deadInstanceMoments,
  isNews,
  machines,
  untilFailed,
  type Consul,
  type HealthRules,
} from "../../../src/course/systems/consul/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { pause, resume } from "../../../src/course/scenarios/schedule.ts";

const seeds = seedsUpTo(8);

it("Consul returns a failed instance in a stale read, but not in a consistent read", () => {
  for (const seed of seeds) {
    const { reads, views } = deadInstance.run({ seed }).summary;
    const [stale, consistent] = reads;
    expect(stale).toMatchObject({ mode: "stale", machines: [...machines] });
    expect(consistent).toMatchObject({
      mode: "consistent",
      machines: machines.filter((machine) => machine !== "Kurla"),
    });
    expect(consistent!.took).toBeGreaterThan(stale!.took);
    const last = views.filter(({ until }) => until === deadInstanceMoments.end);
    expect(new Set(last.map(({ kind }) => kind))).toEqual(new Set(["failed"]));
    expect(last).toHaveLength(8);
  }
});

/** A machine stands still for a moment, and is back before anybody gives it up. */
function shortPause(seed: number, rules: HealthRules) {
  const slow = 4;
  const { decisions } = simulate<Consul>({
    protocol: consul(rules),
    nodes: 3 + machines.length,
    seed,
    schedule: [pause(slow, seconds(2)), resume(slow, seconds(2) + milliseconds(250))],
    untilTime: seconds(4),
  });
  const later = decisions.filter(({ at }) => at > seconds(2));
  const heard = later.flatMap(({ decision }) => (decision.kind === "hears" ? [decision.status] : []));
  return {
    /** Null: nobody has noticed the pause. */
    lastHeard: heard.at(-1) ?? null,
    leftCatalogue: later.some(
      ({ decision }) => decision.kind === "catalogue" && !decision.healthy.includes(slow),
    ),
  };
}

describe("Consul: a machine that pauses briefly", () => {
  it("refutes the suspicion and stays in the catalogue", () => {
    const runs = seeds.map((seed) => shortPause(seed, untilFailed));
    expect(runs.filter(({ leftCatalogue }) => leftCatalogue)).toEqual([]);
    const suspected = runs.filter(({ lastHeard }) => lastHeard !== null);
    expect(suspected.length).toBeGreaterThan(0);
    expect(suspected.every(({ lastHeard }) => lastHeard === "alive")).toBe(true);
  });

  it("can drop out of the catalogue if suspected machines count as unhealthy", () => {
    const hasty: HealthRules = { isHealthy: (status) => status === "alive" };
    expect(seeds.some((seed) => shortPause(seed, hasty).leftCatalogue)).toBe(true);
  });
});

it("isNews prefers the later incarnation, and the worse status within an incarnation", () => {
  const alive = { status: "alive", incarnation: 1 } as const;
  expect(isNews({ status: "suspect", incarnation: 1 }, alive)).toBe(true);
  expect(isNews({ status: "failed", incarnation: 0 }, alive)).toBe(false);
  expect(isNews(alive, { status: "failed", incarnation: 0 })).toBe(true);
  expect(isNews(alive, alive)).toBe(false);
});
