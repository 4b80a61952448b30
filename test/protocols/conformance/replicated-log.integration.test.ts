import { basename, dirname } from "node:path";
import { expect, it } from "vitest";
import { globIn } from "../../support/glob.ts";
import { logSuites } from "./log-suites.ts";

it("every protocol that reports the entries it applies has a conformance suite", async () => {
  const logs: string[] = [];
  for (const file of globIn(import.meta.dirname, "../../../src/protocols/*/observers.ts"))
    if ("logEventIn" in (await import(file))) logs.push(basename(dirname(file)));
  expect(Object.keys(logSuites).toSorted()).toEqual(logs.toSorted());
});
