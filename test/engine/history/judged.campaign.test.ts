import { describe, vi } from "vitest";
import { moreExamples } from "../../support/always.ts";

vi.stubEnv(moreExamples, process.env[moreExamples] ?? "30");

/** With PAXOSLAB_MORE_EXAMPLES=1000, a million histories of each kind. */
describe("random histories", async () => {
  await import("./judged.slow.test.ts");
});
