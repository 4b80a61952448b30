import { expect, it } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import { version } from "../../../src/platform/runtime/version.ts";
import { afterAttempt, untouched } from "../../../src/judge/study/progress-record.ts";
import { judgeChanges, recheckNotice, stricterTaskNotice } from "../../../src/judge/study/stricter-judges.ts";

const passedWith = (release?: string) => ({
  ...untouched,
  passedAt: "2026-11-02T00:00:00.000Z",
  ...(release !== undefined && { passedWith: release }),
});

const oldPass = passedWith("0.2.0+20261226.0837.01e32498");

it.each([undefined, "0.1.9", "0.2.0", oldPass.passedWith])(
  "recheckNotice says what was wrong with a pass from version %s",
  (release) => {
    expect(recheckNotice("fast-recovery", passedWith(release))).toMatch(
      /was unsafe.*check your solution again/,
    );
  },
);

it.each(["0.2.0+20261227.0855.f1643c5e", "0.10.0", version])(
  "recheckNotice accepts a pass from version %s, which had the stricter judge",
  (release) => {
    expect(recheckNotice("ballots", passedWith(release))).toBeNull();
  },
);

it("recheckNotice asks until the solution passes again", () => {
  const after = (points: number) => afterAttempt(oldPass, { points, of: 18 }, new Date());
  expect(recheckNotice("fast-recovery", after(9))).not.toBeNull();
  expect(recheckNotice("fast-recovery", after(18))).toBeNull();
});

it("recheckNotice ignores a custom exercise, and one that was never passed", () => {
  expect([recheckNotice("tickets", oldPass), recheckNotice("fast-recovery", untouched)]).toEqual([
    null,
    null,
  ]);
});

it("stricterTaskNotice explains a failure after an earlier pass, with the reason if there is one", () => {
  expect(stricterTaskNotice("fast-recovery", oldPass)).toContain("was unsafe");
  expect(stricterTaskNotice("tickets", oldPass)).toContain("the checks have become stricter");
  expect(stricterTaskNotice("fast-recovery", passedWith(version))).toBeNull();
  expect(stricterTaskNotice("fast-recovery", untouched)).toBeNull();
});

it("judgeChanges names only exercises that exist", () => {
  expect(catalogue.map(({ slug }) => slug)).toEqual(
    expect.arrayContaining(judgeChanges.flatMap(({ exercises }) => exercises)),
  );
});
