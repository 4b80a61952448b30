import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { brokenRuleHtml } from "../../../src/judge/core/broken-rule-report.ts";
import { loadExercise, verdictText } from "../../../src/judge/core/index.ts";
import { everyRun } from "../../../src/judge/exercises/leader/model.ts";
import { reference } from "../../../src/judge/exercises/leader/mutants.ts";
import type { LeaderModule } from "../../../src/judge/exercises/leader/port.ts";
import { noOp } from "../../../src/protocols/multi-paxos/index.ts";
import { judgedText } from "../core/from-text.ts";

test.each<[string, string, Partial<LeaderModule>, RegExp]>([
  [
    "replaces what is reported",
    "value-selection rule",
    { valuesToPropose: (...input) => reference.valuesToPropose(...input).map(() => noOp) },
    /proposes a no-op in slot 0/,
  ],
  [
    "asks about a distant slot",
    "value-selection rule",
    { firstSlotToPrepare: () => 1e9 },
    /proposes “pumps”/,
  ],
  ["reports nothing", "promise rule", { reports: () => [] }, /promises ballot 1:1/],
  [
    "reports another value than it accepted",
    "property “log agreement”",
    { reports: (...input) => reference.reports(...input).map((report) => ({ ...report, value: noOp })) },
    /applies slot 0 \(a no-op\)/,
  ],
])("a failing run of a leader that %s breaks the %s, and has a red mark", (_, rule, bug, step) => {
  const { breach: broken, story } = everyRun({ ...reference, ...bug })!.counterexample!;

  expect(broken!.rule).toBe(rule);
  expect(story[broken!.step - 1]).toMatch(step);
  expect(brokenRuleHtml(broken)).toMatch(/<img [^>]*alt="[^"]*(a rule is broken|had not been chosen)/);
});

test("the report on a leader that reports nothing draws the sheet of the slot", async () => {
  const correct = readFileSync(join(import.meta.dirname, "../../../solutions/leader/leader.ts"), "utf8");
  const text = correct.replace(/(function reports[^]*?\{\n)/, "$1  return [];\n");
  const report = verdictText(await judgedText(await loadExercise("leader"), text));

  expect(/^ *The promise rule[^]*?at 1:0\.$/m.exec(report)?.[0]).toMatchInlineSnapshot(`
    "    The promise rule is broken in step 7.
        The votes at the end of the run:
          Slot 0: both chosen (drains and pumps)
          ballot    1:0           1:1                            applied
          ────────  ────────────  ─────────────────────────────  ───────
          proposal  drains        pumps
          Bandra    votes drains  votes pumps                    drains
          Kurla     ·             votes pumps                    pumps
          Andheri   votes drains  promises ✗ did not report 1:0  ·
          Andheri promised 1:1 without reporting its vote in slot 0 at 1:0."
  `);
});
