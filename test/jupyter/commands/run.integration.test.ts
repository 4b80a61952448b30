import { expect, onTestFinished, test, vi } from "vitest";
import { main } from "../../../src/cli/main.ts";

test.each([["--html"], ["--out", "results"], ["--in-place"], ["--no-execute"], ["--timeout", "5"]])(
  "run refuses %s for a program, which would ignore it",
  async (...option) => {
    const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    onTestFinished(() => {
      write.mockRestore();
      process.exitCode = 0;
    });
    await main(["run", "chart.ts", ...option]);
    expect(write.mock.calls.join()).toContain(
      `${option[0]} applies only to notebooks, and chart.ts is a program.`,
    );
    expect(process.exitCode).not.toBe(0);
  },
);
