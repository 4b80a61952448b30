import { describe, vi } from "vitest";
import { moreExamples } from "../../support/always.ts";

vi.stubEnv(moreExamples, "10");

/** The tests that compare searches of random protocols, with many more protocols. */
describe("random protocols", async () => {
  await import("./engine-equals-reference.test.ts");
  await import("./diamonds.slow.test.ts");
  await import("./threads.slow.test.ts");
  await import("./symmetry.slow.test.ts");
  await import("./search-equals-plain-search.slow.test.ts");
  await import("./simulated-runs.slow.test.ts");
  await import("./held-in-the-simulator.slow.test.ts");
});
