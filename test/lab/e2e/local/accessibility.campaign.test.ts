import { describe, vi } from "vitest";
import { moreExamples } from "../../../support/always.ts";

vi.stubEnv(moreExamples, "1");

describe("in both themes at both widths", async () => {
  await import("./accessibility.slow.test.ts");
});
