import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { loadReport, storeReport, type JudgedSolution } from "../../../src/lab/client/model/last-report.ts";
import type { Exercise } from "../../../src/lab/host/exercises.ts";

const exercise = { slug: "kv-server", solution: { place: "here" }, progress: { attempts: 2 } } as Exercise;
const answerWith = (run: unknown) =>
  ({
    text: "code",
    report: { kind: "judged", remarks: [], cases: [{ name: "a stage", run }] },
  }) as unknown as JudgedSolution;

let stored: string | null = null;
beforeEach(() => {
  vi.stubGlobal("sessionStorage", {
    getItem: () => stored,
    setItem(_: string, text: string) {
      if (text.length > 500) throw new DOMException("full", "QuotaExceededError");
      stored = text;
    },
  });
});
afterEach(() => vi.unstubAllGlobals());

test("a report that exceeds the quota is restored without its run", () => {
  storeReport(exercise, answerWith({ title: "long".repeat(200) }), 2);
  expect(loadReport(exercise)).toMatchObject(answerWith(null));
});

test("a report is not restored after a later check elsewhere, or if it is damaged", () => {
  storeReport(exercise, answerWith(null), 1);
  expect(loadReport(exercise)).toBeNull();
  stored = "{";
  expect(loadReport(exercise)).toBeNull();
});
