import { describe, expect, it } from "vitest";
import {
  assigned,
  splitWorkerMoments as moments,
  splitWorker,
} from "../../../src/course/systems/swarm/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

describe("Docker Swarm", () => {
  const days = seedsUpTo(8).map((seed) => splitWorker.run({ seed }).summary);

  it("runs a task twice while its worker is cut off, and once before and after", () => {
    for (const { runs, answers } of days) {
      const machinesAt = (time: number): readonly string[] =>
        runs
          .filter(({ task, from, until }) => task === 1 && from <= time && time < until)
          .map(({ machine }) => machine);
      expect(machinesAt(moments.cut)).toEqual(["Kurla"]);
      expect(machinesAt(moments.question)).toEqual(["Kurla", "Dadar"]);
      expect(machinesAt(moments.crash)).toEqual(["Dadar"]);
      expect(answers.map((answer) => answer.runs)).toEqual(["Dadar", "Kurla"]);
    }
  });

  it("reschedules no task without a majority of managers, while other tasks keep running", () => {
    for (const { runs } of days) {
      const [first, second] = runs.filter(({ task }) => task === 0);
      expect(first).toMatchObject({ machine: "Bandra", until: moments.machine });
      expect(second!.from).toBeGreaterThan(moments.restart);
      expect(runs.find(({ task }) => task === 2)).toMatchObject({ machine: "Andheri", until: moments.end });
    }
  });

  it("`assigned` keeps existing placements and gives new tasks to the least loaded worker", () => {
    expect(assigned({ wanted: 3, tasks: { 0: 5 } }, [4, 5, 6])).toEqual({ 0: 5, 1: 4, 2: 6 });
    expect(assigned({ wanted: 3, tasks: { 0: 4, 1: 5, 2: 5 } }, [5, 6])).toEqual({ 0: 6, 1: 5, 2: 5 });
    expect(assigned({ wanted: 1, tasks: { 0: 4, 1: 5 } }, [4, 5])).toEqual({ 0: 4 });
    expect(assigned({ wanted: 1, tasks: {} }, [])).toEqual({});
  });
});
