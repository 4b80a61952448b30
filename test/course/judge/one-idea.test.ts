import { describe, expect, it } from "vitest";
import { loadExercise, type Verdict } from "../../../src/course/judge/index.ts";
import { acceptorRole, type AcceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { judged } from "./bank.ts";

const acceptor = await loadExercise("acceptor");
const raft = await loadExercise("commit-rule");
const right = acceptorRole<string>();

const verdictOn = (changed: Partial<AcceptorRole<string>>): Verdict =>
  judged(acceptor, { acceptorRole: () => ({ ...right, ...changed }) }, { seed: 7 });

const verdictOnMutant = (name: string): Verdict =>
  judged(acceptor, acceptor.mutants.find((one) => one.name === name)!.module, { seed: 7 });

const passed = ({ cases }: Verdict): readonly string[] =>
  cases.filter(({ outcome }) => outcome.kind === "passed").map(({ name }) => name);

describe("one wrong idea costs the points of that idea", () => {
  it("who throws when asked for a promise can still accept", () => {
    const verdict = verdictOn({
      onPrepare() {
        throw new Error("TODO");
      },
    });
    expect(passed(verdict)).toMatchInlineSnapshot(`
      [
        "accepts at the promised ballot, and tells every learner",
        "treats an accepted ballot as promised",
        "refuses to accept below its promise",
        "has on disk what it answers, before it answers",
      ]
    `);
  });

  it("who does not raise its promise when it accepts has a true disk, and survives crashes", () => {
    const verdict = verdictOnMutant("accepts without raising its promise");
    expect(verdict.cases.filter(({ outcome }) => outcome.kind !== "passed").map(({ name }) => name)).toEqual([
      "treats an accepted ballot as promised",
      "three acceptors with up to three proposers and three ballots never choose two plans",
    ]);
  });

  it("who names a wrong ballot in a refusal has broken no promise, and is not told so", () => {
    const verdict = verdictOnMutant("names the refused ballot as the one that it has promised");
    expect(verdict.points).toBe(verdict.of - 1);
    const failed = verdict.cases.find(({ outcome }) => outcome.kind !== "passed");
    expect(failed?.why).toMatch(/^Nobody needs a refusal to be safe/);
  });
});

it("a voter who wants a better log than its own is judged to the end, though figure 8 cannot go on with it", () => {
  const { module } = raft.mutants.find(({ name }) => name === "takes only a better log for good enough")!;
  const cases = raft.cases.filter(({ name }) => name.includes("figure 8"));
  const [figure8] = judged({ ...raft, cases }, module, { seed: 1 }).cases;
  expect(figure8?.outcome.kind).toBe("failed");
});
