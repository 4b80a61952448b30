import { describe, expect, it } from "vitest";
import { verify, walk } from "../../../src/tools/verify/index.ts";
import { localWalker } from "../../../src/tools/verify/walk.ts";
import { leaseModel } from "../../engine/mutants/own-protocols/lease.ts";
import { registerModel } from "../../engine/mutants/own-protocols/register.ts";

const broken = registerModel("stamps lack the writer");

describe("verify during a long search", () => {
  it("stops when a concurrent random walk finds a violation, and reports that walk", async () => {
    const { outcome, report, counterexample } = await verify(broken, { seconds: 60, exact: true });
    expect(outcome.kind).toBe("violated");
    expect(report.walks!.found).toEqual({ seed: 1, steps: expect.any(Number) });
    expect(counterexample!.script.length).toBeLessThan(report.walks!.found!.steps);
  });

  it("rejects with a walker's error", async () => {
    const walkers = [async () => Promise.reject(new Error("a step hangs"))];
    await expect(verify(broken, { seconds: 60, exact: true, walkers })).rejects.toThrow("a step hangs");
  });

  it("takes no random walks if `walks` is off", async () => {
    const { outcome, report } = await verify(broken, { states: 150_000, walks: "off" });
    expect(outcome).toEqual({ kind: "bound reached", bound: "state limit" });
    expect(report.walks).toBeUndefined();
  });
});

describe("walk", () => {
  it("finds the same counterexample for the same seed, with one walker or several", async () => {
    const { counterexample, report } = await walk(broken, { seed: 3 });
    const again = await walk(broken, { seed: report.walks!.found!.seed });
    expect(again.counterexample!.script).toEqual(counterexample!.script);
    const shared = await walk(broken, { seed: 3, walkers: [1, 2, 3].map(() => localWalker(broken)) });
    expect(shared.counterexample!.script).toEqual(counterexample!.script);
  });

  it("includes the history of client calls and results in a counterexample", async () => {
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

  it("counts the walks that reach each `sometimes` condition, and does not report “held”", async () => {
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
