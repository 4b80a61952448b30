import { expect, onTestFinished, test, vi } from "vitest";
import { compare } from "./compare.ts";

test(
  "verify holds no random model that behaves differently on the original data",
  { timeout: 120_000 },
  async () => {
    // The second opinion has 0.28 s of processor time, which one long garbage collection can use up. Its work is finite without that limit.
    const clock = vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 0, system: 0 });
    onTestFinished(() => clock.mockRestore());
    const { counts, wrong } = await compare(1, 60);
    expect(wrong).toEqual([]);
    expect(counts["differs, refused"]).toBeGreaterThan(10);
    expect(counts["held, held"]).toBeGreaterThan(20);
  },
);
