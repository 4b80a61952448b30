import { expect, it } from "vitest";
import { sharedSession } from "../../kernel/e2e/session.ts";

const session = sharedSession();

it("a long comparison shows its progress, and takes no further step after an interrupt", async () => {
  await session.run(`
    import { compare, Process } from "paxoslab";
    let steps = 0, firstAt = 0;
    class Counts extends Process<Counts> {
      onPropose({ value }: { value: string }) {
        if (steps++ === 0) firstAt = performance.now();
        if (performance.now() > firstAt + 1_500) ready();
        this.decide(value);
      }
    }`);
  const ran = await session.interrupted("await compare([Counts], { runs: 100_000, nodes: [20, 21] })");
  expect(ran.error).toMatch(/^Interrupted/);
  expect(JSON.stringify(ran.shown)).toMatch(/Comparing: [\d,]+ of 200,000 runs/);
  const later =
    "{ const before = steps; await new Promise((done) => setTimeout(done, 300)); steps - before }";
  expect(await session.resultOf(later)).toBe("0");
});
