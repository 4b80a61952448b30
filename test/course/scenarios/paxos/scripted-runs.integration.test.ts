import { describe, expect, test } from "vitest";
import { scatteredVotes } from "../../../../src/api/deprecated/scenarios/paxos/scripted-runs.ts";
import { compareBallots, type Ballot } from "../../../../src/protocols/core/index.ts";
import { playbackOf } from "../../../../src/figures/player/player.ts";
import {
  acceptorWith,
  bandraWasNotAsked,
  chosenIn,
  doubledPromise,
  lateCall,
  majoritiesOf,
  onlyWitness,
  powerCut,
  proposerWith,
  refusedProposer,
  restartedProposer,
  strangeEvening,
  twoReports,
  unaskedVoter,
  unnamedEvening,
  type Report,
} from "../../../../src/course/scenarios/index.ts";
import {
  andheriWithReport,
  bandraIsBack,
  kurlaAmongTwo,
  kurlaAsWitness,
} from "../../../../src/api/deprecated/scenarios/paxos/seats.ts";
import { latePromise, twoLeaders } from "../../../../src/api/deprecated/scenarios/paxos/failures.ts";

const highest = (own: string, reports: readonly Report[]): string =>
  reports
    .filter((report) => report !== null)
    .toSorted((a, b) => compareBallots(b.ballot, a.ballot))
    .at(0)?.value ?? own;
const first = (own: string, reports: readonly Report[]): string =>
  reports.find((report) => report !== null)?.value ?? own;
const mayAccept = (promised: Ballot | null, ballot: Ballot): boolean =>
  promised === null || compareBallots(ballot, promised) >= 0;

test("votes of a majority at different ballots choose nothing", () => {
  const { trace, violation } = scatteredVotes();
  const votes = trace.events.flatMap((event) =>
    event.kind === "send" && event.to === 0 && event.message.kind === "accepted" ? [event.message.value] : [],
  );
  expect(votes.slice(0, 3)).toEqual(["drains", "pumps", "drains"]);
  expect(chosenIn(trace).map(({ value }) => value)).toEqual(["pumps"]);
  expect(violation).toBeNull();
});

describe("an interactive Paxos run", () => {
  test.each([
    ["the late call", lateCall, kurlaAmongTwo, 1],
    ["the only witness", onlyWitness, kurlaAsWitness, 1],
    ["the witness, heard", onlyWitness, andheriWithReport, 1],
    ["two reports", twoReports, bandraIsBack, 1],
    ["a voter that was not asked", unaskedVoter, bandraWasNotAsked, 2],
  ])("%s: some answers violate safety, and exactly one meets the goal", (_, evening, seat, broken) => {
    const { situations } = playbackOf(evening().trace, seat);
    const endings = situations.flatMap(({ ending }) => (ending === undefined ? [] : [ending]));
    expect(endings.filter(({ verdict }) => verdict === "broken")).toHaveLength(broken);
    expect(endings.filter(({ grade }) => grade === "met")).toMatchObject([{ verdict: "good" }]);
  });
});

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

const decided = ({ decisions }: ReturnType<typeof powerCut>) => [
  ...new Set(decisions.map(({ decision }) => decision.value)),
];

test.each([
  ["a power cut after the promise", powerCut(), "pumps"],
  ["a power cut before the promise is written", powerCut({ strikes: "as it writes" }), "drains"],
  ["a restart of the proposer", restartedProposer(), "pumps"],
  ["two leaders", twoLeaders(), "pumps"],
  ["a promise for an old ballot", latePromise(), "pumps"],
  ["a promise that arrives twice", doubledPromise(), "drains"],
  ["a refusal by a rival that goes on", refusedProposer("goes on"), "pumps"],
  ["a refusal by a rival that fails", refusedProposer("fails"), "drains"],
])("correct Paxos decides one value despite %s", (_, run, plan) => {
  expect(run.violation).toBeNull();
  expect(decided(run)).toEqual([plan]);
});

test("a lost disk or an unpersisted vote lets two values be chosen", () => {
  expect(powerCut({ disk: "lost" }).violation?.problem).toMatch("are both chosen");
  expect(strangeEvening().violation?.problem).toMatch("are both chosen");
});
