import { expect, it } from "vitest";
import { runs, schedules } from "../planted/find-the-bug.ts";
import { loadExercise } from "../../../src/judge/core/index.ts";
import { complaint } from "../../../src/judge/core/verdict.ts";
import { judged } from "../core/bank.ts";

const exercise = await loadExercise("find-the-bug");

const complaintAbout = (disk: string): string | null => {
  const [{ module }] = schedules({ "a try": { disk } }) as [(typeof exercise.mutants)[number]];
  const { cases } = judged(exercise, module, { seed: 1 });
  return complaint(cases.find(({ name }) => name.includes("its disk"))!.outcome);
};

it("find-the-bug reports the values chosen so far and the next steps for an incomplete schedule", () => {
  expect(complaintAbout("ask Bandra")).toMatchInlineSnapshot(
    `"After 1 step, no value has been chosen, and a counterexample needs two. What can happen next: “ask Kurla”, “ask Andheri”, “deliver prepare from Bandra to Bandra”, “deliver prepare from Bandra to Kurla”, “deliver prepare from Bandra to Andheri”, “timer Bandra”, “crash Bandra”, “crash Kurla”, “crash Andheri”."`,
  );
  const all = runs.disk.split("\n");
  expect(complaintAbout(all.slice(0, -1).join("\n"))).toMatchInlineSnapshot(
    `"After 15 steps, only “₹500 crore for the Bandra-Kurla drains” has been chosen, and a counterexample needs a second value. What can happen next: “ask Andheri”, “deliver accept from Bandra to Kurla”, “deliver prepare from Bandra to Andheri”, “deliver accept from Kurla to Bandra”, “deliver accept from Kurla to Andheri”, “deliver prepare from Kurla to Bandra”, “timer Bandra”, “timer Kurla”."`,
  );
  expect(complaintAbout(all.join("\n"))).toBeNull();
});
