import { describe, vi } from "vitest";
import { moreExamples } from "../../support/always.ts";

vi.stubEnv(moreExamples, "1");

describe("every lesson", async () => {
  await import("./comments.slow.test.ts");
});
