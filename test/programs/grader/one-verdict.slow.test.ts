import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { whyNoBubblewrap } from "./bubblewrap.ts";
import { unusual } from "./handed-in.ts";
import { judges, type Judges } from "./judges.ts";
import { needs } from "../../needs.ts";

/** test/e2e/grader/one-verdict.slow.test.ts hands in all others, and to the static site as well. */
const quick = unusual.slice(0, 3);

describe("one file gets one verdict", needs(whyNoBubblewrap()), () => {
  let all: Judges;
  beforeAll(async () => {
    all = await judges();
  });
  afterAll(async () => all.close());

  it.each(quick)("$name", async (one) => {
    const checked = await all.check(one);
    expect(checked.points).toBe(one.points);
    expect(await all.grade(one)).toEqual(checked);
    expect(await all.page(one)).toEqual(checked);
  });
});
