import { describe, expect, test } from "vitest";
import { phases, type PbftSheet } from "../../../../src/figures/sheet/pbft/sheet.ts";
import { nodes } from "../../../../src/protocols/core/index.ts";
import { plainCount } from "./plain-count.ts";
import { randomRun, redMarksIn, Replica, sheetOf, without } from "./runs.ts";

const marksOn = ({ columns }: PbftSheet): ReadonlySet<string> =>
  new Set(
    columns.flatMap(({ label, proposed: [value], boxes }) =>
      boxes.flatMap((box, row) => [
        ...phases.flatMap((phase) => {
          const mark = `${row} ${phase}s ${value} in ${label}`;
          return box[phase].isSent ? (box[phase].listeners?.map((to) => `${mark} to ${to}`) ?? mark) : [];
        }),
        ...(box.hasExecuted ? [`${row} executes ${value} in ${label}`] : []),
      ]),
    ),
  );

const culpritsOn = ({ columns }: PbftSheet): ReadonlySet<number> =>
  new Set(
    columns.flatMap(({ boxes }) => boxes.flatMap(({ brokenRules }, row) => brokenRules.map(() => row))),
  );

function runsOf(Class: typeof Replica, count: number) {
  return nodes(count).map((seed) => {
    const run = randomRun(Class, seed);
    return { seed, sheet: sheetOf(run), count: plainCount(run.events, run.liars[0]!) };
  });
}

describe("in random runs of lesson 09's class with a liar", () => {
  const runs = runsOf(Replica, 100);

  test("the sheet has the prepares, commits, lies and executions of a plain count", () => {
    for (const { seed, sheet, count } of runs) expect(marksOn(sheet), `seed ${seed}`).toEqual(count.marks);
  });

  test("no mark is red, although the runs have executions and every fate of a certificate", () => {
    expect(runs.flatMap(({ sheet }) => redMarksIn(sheet))).toEqual([]);
    const columns = runs.flatMap(({ sheet }) => sheet.columns);
    expect(columns.filter(({ verdict }) => verdict.kind === "chosen").length).toBeGreaterThan(20);
    expect(
      new Set(columns.flatMap(({ boxes }) => boxes.flatMap(({ certificate }) => certificate ?? []))),
    ).toEqual(new Set(["reported", "adopted", "not adopted"]));
  });
});

test.each("ABCDEFGH".split(""))(
  "without line %s, the sheet blames the replicas that a plain count does, and some replica in every violating run",
  (letter) => {
    const runs = runsOf(without(letter), 200);
    for (const { seed, sheet, count } of runs) {
      expect(marksOn(sheet), `seed ${seed}`).toEqual(count.marks);
      expect(culpritsOn(sheet), `seed ${seed}`).toEqual(count.culprits);
    }
    const violating = runs.filter(({ count }) => count.isViolating);
    expect(violating.length).toBeGreaterThan(0);
    for (const { seed, sheet } of violating) expect(redMarksIn(sheet), `seed ${seed}`).not.toEqual([]);
  },
);
