import { describe, vi } from "vitest";
import { moreExamples } from "../../../always.ts";

vi.stubEnv(moreExamples, "1");

describe("every mistake in a lesson's function", async () => {
  await import("./judge-functions.slow.test.ts");
});
