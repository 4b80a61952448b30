import { expect, it } from "vitest";
import { newSession } from "./session.ts";

/**
 * A kernel that kept the text of each cell would not get far: its process has a heap of 100 MB, of which it needs 30,
 * and that of the cells may grow by 200.
 */
it("the kernel runs 1,000 large cells within a 100 MB heap", { timeout: 600_000 }, async () => {
  const { kernel, run } = await newSession({
    env: { NODE_OPTIONS: "--max-old-space-size=100", PAXOSLAB_KERNEL_MEMORY_MB: "200" },
  });
  const text = `/* ${"x".repeat(50_000)} */`;
  for (let cell = 0; cell < 1_000; cell += 20) {
    const sent = Array.from({ length: 20 }, (_, n) =>
      kernel.execute(`${text} function f${n}() { return ${cell + n}; }\nf${n}()`),
    );
    const replies = await Promise.all(sent.map(async ({ reply }) => reply));
    expect(replies.every(({ status }) => status === "ok")).toBe(true);
  }
  expect((await run("[f0(), f19()]")).result).toBe("[ 980, 999 ]");
});
