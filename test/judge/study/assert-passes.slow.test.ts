import { expect, it } from "vitest";
import { assertPasses } from "../../../src/judge/study/assert-passes.ts";

it("assertPasses resolves for a correct solution", async () => {
  await expect(
    assertPasses("../../../solutions/ballots/ballots.ts", import.meta.url),
  ).resolves.toBeUndefined();
});

it("assertPasses rejects with the judge's feedback for the stub", async () => {
  await expect(assertPasses("../../../exercises/ballots/ballots.ts", import.meta.url)).rejects.toThrow(
    /^Ballots: \d+ of 14 points[^]*To reproduce it/,
  );
});
