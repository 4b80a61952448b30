import { afterAll, beforeAll, describe, type TestOptions } from "vitest";
import { whyNoBrowser } from "../../../support/browser.ts";
import { LabVisit } from "./lab-page.ts";
import { needs } from "../../../support/needs.ts";

/** Tests that need a browser. */
export function describeInBrowser(title: string, options: TestOptions, tests: () => void): void {
  describe(title, { ...options, ...needs(whyNoBrowser) }, tests);
}

/** Tests that share one visit to a lab. */
export function describeLab(
  title: string,
  tests: (visit: LabVisit) => void,
  options: TestOptions = {},
): void {
  describeInBrowser(title, options, () => {
    const visit = new LabVisit();
    beforeAll(async () => void (await visit.begin()));
    afterAll(async () => visit.end());
    tests(visit);
  });
}
