import { expect, it } from "vitest";
import { compareWith } from "../../../../src/experiments/commands/experiment/comparison.ts";
import { renderPage } from "../../../../src/experiments/commands/experiment/output.ts";
import { runSweep, type Code } from "../../../../src/experiments/sweeps/index.ts";
import { coin } from "../../sweeps/coin.ts";

const sweep = runSweep(coin);

it("renderPage returns a self-contained page with the question, a figure and tables", async () => {
  const html = await renderPage(sweep);
  expect(html).toContain("How often is a coin thrown until it shows its head?");
  expect(html).toContain("40 runs of the experiment <code>coin</code>, with seeds 1 to 5");
  expect(html.match(/<div class="figure"/g)).toHaveLength(1);
  expect(html.match(/<table>/g)).toHaveLength(2);
  expect(html).not.toMatch(/<(link|img|script)[^>]* (href|src)=/);
  expect(html).not.toContain('class="source"');
});

it("renderPage rejects a sweep in which no parameter varies", async () => {
  const point = runSweep(coin, { set: { chance: [0.5], patience: [3], thrower: ["left, hand"] } });
  await expect(renderPage(point)).rejects.toThrow("Cannot plot coin, because no parameter varies");
});

it("compareWith notes that the baseline was produced by different code", async () => {
  const earlier = { name: "before.json", sweep: { ...sweep, code: { paxoslab: "0.1.0", sha256: "f00" } } };
  const noteOn = (code: Code) => compareWith({ ...sweep, code }, { kind: "baseline", earlier }).note;
  expect(noteOn({ paxoslab: "0.2.0", sha256: "f00" })).toBeUndefined();
  const note = noteOn({ paxoslab: "0.2.0", sha256: "ba5" });
  expect(note).toContain(
    "before.json was produced by different code (paxoslab 0.1.0; this sweep: paxoslab 0.2.0).",
  );
  expect(
    await renderPage(sweep, { first: "before", second: "after", comparisons: [], note: note! }),
  ).toContain("before.json was produced by different code");
});
