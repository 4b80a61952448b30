import { describe, expect, test } from "vitest";
import { compareBallots, type Ballot } from "../../../../src/protocols/core/index.ts";
import { playbackOf } from "../../../../src/figures/player/player.ts";
import {
  acceptorWith,
  lateCall,
  majoritiesOf,
  powerCut,
  proposerWith,
  strangeEvening,
  twoReports,
  unnamedEvening,
  type Report,
} from "../../../../src/course/scenarios/index.ts";

const highest = (own: string, reports: readonly Report[]): string =>
  reports
    .filter((report) => report !== null)
    .toSorted((a, b) => compareBallots(b.ballot, a.ballot))
    .at(0)?.value ?? own;
const first = (own: string, reports: readonly Report[]): string =>
  reports.find((report) => report !== null)?.value ?? own;
const mayAccept = (promised: Ballot | null, ballot: Ballot): boolean =>
  promised === null || compareBallots(ballot, promised) >= 0;

describe("custom rules", () => {
  test("acceptorWith uses the given mayAccept", () => {
    const runWith = (rule: typeof mayAccept) => lateCall({ acceptor: acceptorWith({ mayAccept: rule }) });
    expect(runWith(mayAccept).decisions).toEqual(lateCall().decisions);
    expect(runWith(() => true).violation).not.toBeNull();
    expect(runWith(() => false).decisions).toEqual([]);
  });

  test("proposerWith uses the given valueToPropose", () => {
    const runWith = (valueToPropose: typeof highest) =>
      twoReports({ proposer: proposerWith({ valueToPropose }) });
    expect(runWith(highest).decisions).toEqual(twoReports().decisions);
    expect(runWith(first).violation).not.toBeNull();
  });
});

test.each([1, 2, 3, 4])(
  "unnamedEvening(%i) chooses two values and plays as a find-the-faulty-step puzzle",
  (number) => {
    const { run, right } = unnamedEvening(number);
    expect(run.violation?.property).toBe("at most one value is chosen");
    expect(JSON.stringify(playbackOf(run.trace, { title: "?", diagnose: right }))).toContain("isRiddle");
  },
);

test("unnamedEvening rejects a run number above 4", () => {
  expect(() => unnamedEvening(5)).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: The run number must be from 1 to 4; got 5.]`,
  );
});

test("majoritiesOf lists all minimal majorities", () => {
  expect(majoritiesOf([0, 1, 2, 3, 4])).toHaveLength(10);
  expect(majoritiesOf(["a", "b", "c"])).toEqual([
    ["a", "b"],
    ["a", "c"],
    ["b", "c"],
  ]);
});

test("a lost disk or an unpersisted vote lets two values be chosen", () => {
  expect(powerCut({ disk: "lost" }).violation?.problem).toMatch("are both chosen");
  expect(strangeEvening().violation?.problem).toMatch("are both chosen");
});
