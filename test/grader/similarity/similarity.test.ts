import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readProgram } from "../../../src/grader/class/expressions.ts";
import { compareClass } from "../../../src/grader/class/similarity.ts";

/** A program with one expression for each number, and these comments. */
const programWith = (numbers: Iterable<number>, comments: readonly string[] = []): string =>
  [...[...numbers].map((number) => `given.p${number};`), ...comments.map((text) => `// ${text}`)].join("\n");

const range = (from: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, nth) => from + nth);

function compare(texts: readonly string[], given = {}) {
  const programs = texts.map((text, nth) => ({ author: String(nth), text }));
  const comparison = compareClass(programs, { stub: "", solution: "", ...given });
  return {
    ...comparison,
    listed: comparison.pairs.map(({ sides }) => sides.map(({ author }) => author).join(" ")),
  };
}

const forced = range(0, 12);
/** Ten students with what the task forces, and one expression of their own each. */
const independent = range(100, 10).map((own) => programWith([...forced, own]));
const unusual = [...forced, ...range(200, 9)];

describe("compareClass", () => {
  it("expressions that all programs share are not evidence of copying", () => {
    expect(compare(independent)).toMatchObject({ listed: [], isSmallClass: false, tooPlain: 10 });
  });

  it("two programs with the same rare expressions are listed, even if one has more", () => {
    const padded = programWith([...unusual, ...range(300, 30)]);
    expect(compare([programWith(unusual), padded, ...independent]).listed).toEqual(["1 0"]);
  });

  it("thirty copies do not make their expressions common, and are listed once each", () => {
    const copies = range(0, 30).map((nth) => programWith(unusual, [`student ${nth}`]));
    expect(compare([...copies, ...independent]).listed).toHaveLength(29);
  });

  it("a shared comment is evidence, unless it is from the stub or the task", () => {
    const comment = "Refuse only if the ballot is lower than the promised one.";
    const texts = independent.map((text, nth) => (nth < 2 ? `${text}\n// ${comment}` : text));
    expect(compare(texts).listed).toEqual(["1 0"]);
    expect(compare(texts, { stub: `// TODO: ${comment}` }).listed).toEqual([]);
    expect(compare(texts, { task: `Hint 1. ${comment}` }).listed).toEqual([]);
  });

  it("the most obvious solution is listed only if the files are identical", () => {
    const obvious = `function f(a) { ${programWith(forced)} }`;
    expect(compare([obvious, obvious.replace("(a)", "(b)"), ...independent]).listed).toEqual([]);
    expect(compare([`${obvious}\n// Asha`, `${obvious}\r\n// Bela`, ...independent]).listed).toEqual(["1 0"]);
  });

  it("a less obvious solution is also listed if only names and layout differ", () => {
    const program = (name: string) =>
      `function f(${name}) { ${programWith([...forced, 200])} return { a: ${name} }; }`;
    expect(compare([program("a").replace("a: a", "a"), program("b"), ...independent]).listed).toEqual([
      "1 0",
    ]);
  });

  it("many different copies of the published solution are listed", () => {
    const copies = range(300, 12).map((own) => programWith([...unusual, own]));
    const others = range(400, 50).map((own) => programWith([...forced, own]));
    expect(compare([...copies, ...others], { solution: programWith(unusual) }).listed).toEqual(
      range(0, 12).map((nth) => `${nth} the published solution`),
    );
  });
});

it("in a small class, compareClass compares only long programs by their expressions", () => {
  const pair = (size: number) => [1000, 1001].map((own) => programWith([...range(0, size), own]));
  expect(compare(pair(24))).toMatchObject({ listed: [], isSmallClass: true });
  expect(compare(pair(25))).toMatchObject({ listed: ["1 0"], isSmallClass: true });
});

interface Student {
  readonly numbers: readonly number[];
  readonly comments: readonly string[];
}

/** The students that the rule in docs/copies.md lists, by trying all pairs. */
function listedByAllPairs(students: readonly Student[]): readonly number[] {
  const distinct = (key: (one: Student) => unknown) => [
    ...new Map(students.map((one) => [JSON.stringify(key(one)), one])).values(),
  ];
  const families = distinct(({ numbers }) => numbers);
  const variants = distinct((one) => one);
  const limit = Math.min(10, Math.max(3, Math.sqrt(families.length)));
  const isRare = (number: number) =>
    families.filter(({ numbers }) => numbers.includes(number)).length <= limit;
  const rare = new Map(students.map((one) => [one, one.numbers.filter(isRare)]));
  const sharesMost = (a: readonly number[], b: readonly number[], min: number): boolean => {
    const count = a.filter((number) => b.includes(number)).length;
    return count >= min && count / Math.min(a.length, b.length) >= 0.8;
  };
  const isSimilar = (a: Student, b: Student): boolean => {
    const comments = a.comments.filter(
      (text) =>
        b.comments.includes(text) && variants.filter((one) => one.comments.includes(text)).length <= limit,
    );
    const mayIgnoreLayout = families.length < 8 ? students.length < 16 : rare.get(a)!.length > 0;
    if (mayIgnoreLayout && a.numbers.length >= 12 && a.numbers.join() === b.numbers.join()) return true;
    const sharesRare = families.length >= 8 && sharesMost(rare.get(a)!, rare.get(b)!, 9);
    return sharesMost(a.numbers, b.numbers, 1) && (sharesRare || 4 * comments.length >= 8);
  };
  return students.flatMap((a, nth) =>
    students.some((b, other) => other !== nth && isSimilar(a, b)) ? nth : [],
  );
}

it("compareClass lists the same students as a comparison of all pairs, in random classes", async () => {
  // Students start from one of a few programs, and then drop and add expressions.
  const student = fc
    .record({
      origin: fc.nat(7),
      dropped: fc.uniqueArray(fc.nat(11), { maxLength: 3 }),
      added: fc.uniqueArray(fc.nat(5), { maxLength: 2 }),
      comments: fc.subarray(["this is comment one", "this is comment two", "this is comment three"]),
    })
    .map(({ origin, dropped, added, comments }): Student => {
      const kept = range(0, 12).filter((nth) => !dropped.includes(nth));
      return {
        numbers: [...added.toSorted((a, b) => a - b), ...kept.map((nth) => 10 + origin * 10 + nth)],
        comments: comments.map((text) => `${text}${origin}`),
      };
    });
  const seen = { listed: 0, unlisted: 0 };
  await fc.assert(
    fc.property(fc.array(student, { maxLength: 40, size: "max" }), (students) => {
      // The last comment, which quotes the task and so is no evidence, makes every file different.
      const texts = students.map(
        ({ numbers, comments }, nth) => `${programWith(numbers, comments)}\n/* ${"z".repeat(nth + 1)} */`,
      );
      const { pairs } = compare(texts, { task: "z".repeat(40) });
      const listed = new Set(pairs.flatMap(({ sides }) => sides.map(({ author }) => Number(author))));
      expect(listed).toEqual(new Set(listedByAllPairs(students)));
      seen.listed += listed.size;
      seen.unlisted += students.length - listed.size;
    }),
    { seed: 1, numRuns: 40 },
  );
  expect(Math.min(seen.listed, seen.unlisted)).toBeGreaterThan(100);
});

describe("the expressions that readProgram extracts", () => {
  const expressionsOf = (text: string): readonly string[] => [...readProgram(text).expressions.keys()].sort();

  it("do not change when their parts are put into constants", () => {
    const hoisted =
      "function f(a, { node }) { const { round: r } = a; let last = r ?? 0; return { round: last + 1, node }; }";
    expect(expressionsOf(hoisted)).toEqual(
      expressionsOf("function f(b, c) { return { round: (b.round ?? 0) + 1, node: c.node }; }"),
    );
  });

  it("do not replace a reassigned variable with its initial value", () => {
    expect(expressionsOf("let sum = 0; sum += 1; f(sum);")).toContain("f()(f,ArgList(x))");
  });

  it.each(["(", "[{", "a.b(", "`${", "<T>(", "\0§", "const {a:", "const a = [a, a, a];"])(
    "can be read from a file that is full of %j",
    (text) => {
      expect(expressionsOf(text.repeat(1_000)).join().length).toBeLessThan(10_000);
    },
  );
});
