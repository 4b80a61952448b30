import { test } from "vitest";
import { checkRuns } from "./check.ts";

test("no line that was called saved or safe is lost in 600 further runs", { timeout: 900_000 }, async () =>
  checkRuns(600, 1),
);
