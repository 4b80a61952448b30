import { describe, vi } from "vitest";
import { moreExamples } from "../../../support/always.ts";

vi.stubEnv(moreExamples, "1");

describe("every faulty step with every command", async () => {
  await import("./bad-steps.slow.test.ts");
});
