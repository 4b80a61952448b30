import { test } from "vitest";
import { checkRuns } from "./check.ts";

test("no line that was called saved or safe is lost, left out of an export or displaced", async () =>
  checkRuns(40, 1998));
