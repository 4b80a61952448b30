import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { apiReport, reportFile } from "./report.ts";

it("report.txt is up to date (after an intended change to the API, run `npm run api`)", () => {
  expect(apiReport()).toBe(readFileSync(reportFile, "utf8"));
});
