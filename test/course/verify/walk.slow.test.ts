import { describe, expect, it } from "vitest";
import { verify, walk } from "../../../src/course/verify/index.ts";
import { localWalker } from "../../../src/course/verify/walk.ts";
import { leaseModel } from "../../mutants/own-protocols/lease.ts";
import { registerModel } from "../../mutants/own-protocols/register.ts";

const broken = registerModel("stamps lack the writer");

describe("a search that takes long", () => {
  it("ends when random walks beside it find a violation, and says so", async () => {
    const { outcome, report, counterexample } = await verify(broken, { seconds: 60, exact: true });
    expect(outcome.kind).toBe("violated");
    expect(report.walks!.found).toEqual({ seed: 1, steps: expect.any(Number) });
    expect(counterexample!.script.length).toBeLessThan(report.walks!.found!.steps);
  });

  it("ends with the error of a walker", async () => {
    const walkers = [async () => Promise.reject(new Error("a step hangs"))];
    await expect(verify(broken, { seconds: 60, exact: true, walkers })).rejects.toThrow("a step hangs");
  });

  it("searches alone on request", async () => {
    const { outcome, report } = await verify(broken, { states: 150_000, walks: "off" });
    expect(outcome).toEqual({ kind: "bound reached", bound: "state limit" });
    expect(report.walks).toBeUndefined();
  });
});

describe("random walks alone", () => {
  it("find the same run for the same seed", async () => {
    const { counterexample, report } = await walk(broken, { seed: 3 });
    const again = await walk(broken, { seed: report.walks!.found!.seed });
    expect(again.counterexample!.script).toEqual(counterexample!.script);
    const shared = await walk(broken, { seed: 3, walkers: [1, 2, 3].map(() => localWalker(broken)) });
    expect(shared.counterexample!.script).toEqual(counterexample!.script);
  });

  it("tell who asked what, when, and what the answer was", async () => {
    const { counterexample } = await walk(broken, { seed: 1 });
    expect(counterexample!.history).toMatchInlineSnapshot(`
      [
        "Kurla: write 200, from step 1, without an answer",
        "Bandra: write 100 (steps 2 to 16)",
        "Bandra: read → 200 (steps 17 to 25)",
        "Bandra: read → 100 (steps 26 to 34)",
      ]
    `);
  });

  it("say how often something came about, and that they prove nothing", async () => {
    const model = leaseModel(null);
    const verdict = await walk(model, { walks: 200, walkers: [1, 2, 3].map(() => localWalker(model)) });
    expect(verdict.report.walks!.walks).toBe(200);
    expect(verdict.outcome).toEqual({ kind: "bound reached", bound: "walks ended" });
    const [seen] = verdict.report.walks!.sometimes;
    expect(seen!.name).toBe("somebody writes");
    expect(seen!.walks).toBeGreaterThan(100);
    expect(verdict.vacuous).toEqual([]);
  });
});
