import { readFileSync } from "node:fs";
import { transformSync } from "oxc-transform";
import { describe, expect, it } from "vitest";
import { loadExercise } from "../../../../src/course/judge/index.ts";
import {
  judgeFunctions,
  functionsText,
  type OwnFunctions,
} from "../../../../src/course/judge/lesson-functions.ts";
import { tryRules } from "../../../../src/course/scenarios/index.ts";
import { compareBallots } from "../../../../src/protocols/core/index.ts";

interface Cell {
  readonly id: string;
  readonly source: readonly string[] | string;
}

const textOf = ({ source }: Cell): string => (typeof source === "string" ? source : source.join(""));

function cellsOf(lesson: string): readonly Cell[] {
  const file = new URL(`../../../../notebooks/${lesson}.ipynb`, import.meta.url);
  return (JSON.parse(readFileSync(file, "utf8")) as { readonly cells: readonly Cell[] }).cells;
}

/** The function of a cell, with another body if one is given. */
function compileCell(lesson: string, id: string, name: string, body?: string): OwnFunctions {
  const cell = cellsOf(lesson).find((one) => one.id === id)!;
  const [text = ""] = new RegExp(`function ${name}\\([\\s\\S]*?\\n}`).exec(textOf(cell)) ?? [];
  const own = body === undefined ? text : text.replace(/\{\n[\s\S]*\n\}$/, () => `{\n${body}\n}`);
  const { code } = transformSync(`${id}.ts`, own);
  // eslint-disable-next-line typescript/no-implied-eval
  const make = new Function("compareBallots", `${code}; return { ${name} };`) as (
    compare: typeof compareBallots,
  ) => OwnFunctions;
  return make(compareBallots);
}

const highestReport = (order: string): string =>
  `return reports.filter((one) => one !== null).sort((a, b) => ${order})[0]?.value ?? own;`;

/** For each function that the first lessons ask for: what is right, and what beginners write. */
const judgedCells = [
  {
    lesson: "00-welcome",
    id: "exercise-ballots-code",
    slug: "ballots",
    name: "isHigher",
    right: "return a.round > b.round || (a.round === b.round && a.node > b.node);",
    mistakes: [
      "return a.round > b.round;",
      "return a.round > b.round || a.node > b.node;",
      "return compareBallots(a, b) >= 0;",
    ],
  },
  {
    lesson: "01-bmc-meeting",
    id: "exercise-quorum-code",
    slug: "quorum",
    name: "mustMeet",
    right: "return a + b > n;",
    mistakes: ["return a > n / 2 && b > n / 2;", "return a + b > n + 1;", "return true;"],
  },
  {
    lesson: "01-bmc-meeting",
    id: "exercise-quorum-code",
    slug: "quorum",
    name: "mayBeMissing",
    right: "return Math.floor((n - 1) / 2);",
    mistakes: ["return Math.floor(n / 2) - 1;", "return (n - 1) / 2;", "return Math.ceil(n / 2);"],
  },
  {
    lesson: "02-single-decree",
    id: "value-to-propose",
    slug: "proposer",
    name: "valueToPropose",
    right: highestReport("compareBallots(b.ballot, a.ballot)"),
    mistakes: [
      "return reports[0]?.value ?? own;",
      highestReport("compareBallots(a.ballot, b.ballot)"),
      "return reports.at(-1).value;",
    ],
  },
] as const;

describe.each(judgedCells)("$lesson, $name", ({ lesson, id, slug, name, right, mistakes }) => {
  const judged = async (body?: string) => {
    const reference = (await import(`../../../../solutions/${slug}/${slug}.ts`)) as object;
    return judgeFunctions(await loadExercise(slug), reference, compileCell(lesson, id, name, body), 1);
  };

  it("the cell passes with the correct body", async () => {
    expect((await judged(right)).mistake).toBeNull();
  });

  it.each([undefined, ...mistakes])(
    "the cell fails with the body %s, and the feedback shows a call and no ✓",
    async (body) => {
      const verdict = await judged(body);
      const text = functionsText(verdict);
      expect(verdict.isRight).toBe(false);
      expect(text).toContain(`${name}(`);
      expect(text).not.toContain("✓");
    },
  );
});

const reported = "return reported ?? own;";
const newest = "return compareBallots(vote.ballot, other.ballot) > 0;";
const noOlder = "return compareBallots(ballot, answered) >= 0;";

/** The rules of lesson 01, each with those before it. Its evening shows whether it is right. */
const rules = [
  {
    id: "rule-continue-code",
    name: "planToPropose",
    before: [],
    right: reported,
    mistakes: ["return reported;", "if (reported) { return reported; }", 'return "";'],
  },
  {
    id: "rule-newest-code",
    name: "counts",
    before: [["rule-continue-code", "planToPropose", reported]],
    right: newest,
    mistakes: [
      "return compareBallots(vote.ballot, other.ballot) < 0;",
      "return compareBallots(vote.ballot, other.ballot);",
      "return false;",
    ],
  },
  {
    id: "rule-promise-code",
    name: "mayAnswer",
    before: [
      ["rule-continue-code", "planToPropose", reported],
      ["rule-newest-code", "counts", newest],
    ],
    right: noOlder,
    mistakes: [
      "return compareBallots(ballot, answered) > 0;",
      "return compareBallots(ballot, answered) <= 0;",
      "return false;",
    ],
  },
] as const;

describe.each(rules)("01-bmc-meeting, $name", ({ id, name, before, right, mistakes }) => {
  const lesson = "01-bmc-meeting";
  const verdicts = (body?: string): readonly string[] => {
    const earlier = before.map(([cell, rule, line]) => compileCell(lesson, cell, rule, line));
    return tryRules(Object.assign({}, ...earlier, compileCell(lesson, id, name, body)) as object).map(
      ({ verdict }) => verdict,
    );
  };
  const evenings = before.length + 1;

  it("the lesson's solution gets exactly one value chosen in its scenarios", () => {
    expect(cellsOf(lesson).some((cell) => textOf(cell).includes(`\`${right}\``))).toBe(true);
    expect(verdicts(right).slice(0, evenings)).toEqual(Array(evenings).fill("one value"));
  });

  it.each([undefined, ...mistakes])("the body %s fails at least one scenario", (body) => {
    expect(verdicts(body).slice(0, evenings)).not.toEqual(Array(evenings).fill("one value"));
  });
});
