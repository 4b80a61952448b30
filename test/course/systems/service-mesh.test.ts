import { describe, expect, it } from "vitest";
import {
  controlPlaneOutage,
  outageMoments,
  type ProxyRules,
} from "../../../src/course/systems/service-mesh/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

const seeds = seedsUpTo(8);
const others = ["Bandra", "Andheri", "Dadar"];

describe("proxies without their control plane", () => {
  it("keep the last good configuration, except the one that restarts", () => {
    for (const seed of seeds) {
      const { calls, versions } = controlPlaneOutage.run({ seed }).summary;
      for (const { proxy, served, failed } of calls) {
        expect(served).toBeGreaterThan(0);
        expect(failed > 0).toBe(proxy === "Kurla");
      }
      for (const proxy of others) {
        const used = versions.filter((span) => span.proxy === proxy).map(({ version }) => version);
        expect(used).toEqual([0, 1, 3]);
      }
    }
  });

  it("get the next configuration when the control plane is back", () => {
    const { versions } = controlPlaneOutage.run().summary;
    const last = versions.filter(({ until }) => until === outageMoments.end);
    expect(last.map(({ version }) => version)).toEqual([3, 3, 3, 3]);
    expect(last.every(({ from }) => from > outageMoments.back)).toBe(true);
  });
});

it("a proxy that restarts after an invalid configuration is published has no usable one", () => {
  const { calls, versions } = controlPlaneOutage.run({ crashes: false }).summary;
  expect(calls.filter(({ failed }) => failed > 0).map(({ proxy }) => proxy)).toEqual(["Kurla"]);
  expect(versions.findLast(({ proxy }) => proxy === "Kurla")).toMatchObject({
    version: 0,
    until: outageMoments.end,
  });
});

it("proxies that accept an invalid configuration all fail calls", () => {
  const takesAll: ProxyRules = { next: (_, offered) => offered };
  const { calls } = controlPlaneOutage.run({ proxies: takesAll }).summary;
  expect(calls.every(({ failed }) => failed > 0)).toBe(true);
});
