import { describe, vi } from "vitest";
import { moreExamples } from "../../support/always.ts";

vi.stubEnv(moreExamples, "1");

describe("every mutation of the effects", async () => {
  await import("./wrong-effects.slow.test.ts");
});
