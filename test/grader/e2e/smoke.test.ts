import { afterAll, describe, expect, test } from "vitest";
import { isPass } from "../../../src/judge/core/index.ts";
import { Graders } from "../../../src/grader/index.ts";
import { atLoad, right } from "../hostile/harness.ts";
import { needs } from "../../support/needs.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";

describe("the grader's sandbox", needs(whyNoBubblewrap()), () => {
  const graders = new Graders({ isolation: { kind: "bubblewrap" }, jobs: 1, limits: { call: 10_000 } });
  afterAll(async () => graders.close());
  const verdictOn = async (text: string) =>
    (await graders.grade({ exercise: "acceptor", text, seed: 1 })).verdict;

  test("passes the reference solution", async () => {
    expect(isPass(await verdictOn(right))).toBe(true);
  });

  test("gives no points to a submission that tries to access the host's `process`", async () => {
    expect((await verdictOn(atLoad("new Function('return process')();"))).points).toBe(0);
  });
});
