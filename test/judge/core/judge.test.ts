import * as fc from "fast-check";
import { number } from "valibot";
import { describe, expect, it } from "vitest";
import type { Exercise } from "../../../src/judge/core/exercise.ts";
import { Memo } from "../../../src/judge/core/memo.ts";
import { portOfFunctions } from "../../../src/judge/core/port.ts";
import {
  anyPort,
  callsOf,
  complaint,
  inProcess,
  isPass,
  judge,
  Misbehaviour,
  seedFor,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { doubled, doubling } from "./doubling.ts";
import { always } from "../../support/always.ts";

const right = (n: number): number => n + n;

const kinds = ({ cases }: Verdict): readonly string[] => cases.map(({ outcome }) => outcome.kind);

const refuse = (): never => {
  throw new Error("not today");
};

describe("judge", () => {
  it("gives a correct solution all points, makes each call once, and repeats it at the end", () => {
    const { verdict, asked } = doubled(right);
    expect(verdict).toMatchObject({
      points: 10,
      of: 10,
      disqualified: null,
      behavesLike: null,
      questions: 5,
    });
    expect(isPass(verdict)).toBe(true);
    expect(asked).toHaveLength(10);
  });

  it("gives points by check, and says what is wrong", () => {
    const { verdict } = doubled((n) => (n < 10_000 ? 2 * n : 2 * n + 1));
    expect(verdict.points).toBe(4.5);
    expect(kinds(verdict)).toEqual(["passed", "passed", "failed", "passed", "failed"]);
    expect(verdict.cases[2]?.outcome).toMatchObject({
      finding: { sentence: expect.stringMatching(/^Twice \d+ is/) },
    });
  });

  it("returns an identical verdict for the same solution and seed", async () => {
    const solutions = [right, (n: number) => n * n, (n: number) => (n < 0 ? refuse() : 2 * n)];
    await always(
      fc.property(fc.integer(), fc.constantFrom(...solutions), (seed, solution) => {
        const [computedOnce, again] = [doubled(solution, { seed }), doubled(solution, { seed })];
        expect(JSON.stringify(computedOnce.verdict)).toBe(JSON.stringify(again.verdict));
      }),
    );
  });

  it("uses different inputs for different seeds", async () => {
    const many = fc.uniqueArray(fc.nat(1_000_000), { minLength: 2, maxLength: 2 });
    await fc.assert(
      fc.property(many, (seeds) => {
        const [one, other] = seeds.map((seed) => JSON.stringify(doubled(right, { seed }).asked));
        expect(one).not.toBe(other);
      }),
    );
  });

  it("does not blame the solution for a bug in a check", () => {
    const broken = { ...doubling.cases[0]!, run: refuse };
    const subject = inProcess(anyPort(doubling.port), { double: right });
    expect(() => judge({ ...doubling, cases: [broken] }, subject, { seed: 1 })).toThrow("not today");
  });

  it("runs the remaining checks after a bug in one if `survives` is set", () => {
    const [first, ...others] = doubling.cases;
    const subject = inProcess(anyPort(doubling.port), { double: right });
    const exercise = { ...doubling, cases: [{ ...first!, run: refuse }, ...others] };

    const verdict = judge(exercise, subject, { seed: 1, survives: () => true });

    expect(kinds(verdict)).toEqual(["not run", "passed", "passed", "passed", "passed"]);
    expect(complaint(verdict.cases[0]!.outcome)).toBe(
      "Not run, because the judge has a bug, which this solution has triggered (Error: not today).",
    );
    expect(verdict.points).toBe(0.75 * (10 - first!.points));
  });
});

describe("a solution's repeated faults", () => {
  const stall = (): never => {
    throw new Misbehaviour("takes too long", "It gives no answer.");
  };

  it("do not stop the judge if they are cheap, like exceptions", () => {
    const { verdict, asked } = doubled(refuse);
    expect(kinds(verdict)).toEqual(Array(5).fill("misbehaved"));
    expect(verdict).toMatchObject({ points: 0, disqualified: null });
    expect(asked).toHaveLength(5);
  });

  it.each([
    [{}, 2],
    [{ maxTimeouts: 1 }, 1],
    [{ maxTimeouts: 9 }, 5],
  ])("stop the calls of a function that times out (%o)", (options, times) => {
    let calls = 0;
    const ask = (): never => {
      calls++;
      return stall();
    };
    const verdict = judge(doubling, { ask }, { seed: 1, ...options });
    expect(kinds(verdict)).toEqual(Array(5).fill("misbehaved"));
    expect(calls).toBe(times);
  });

  it("are not looked for if the caller only needs pass or fail", () => {
    const { verdict } = doubled((n) => (n < 100 ? 2 * n : n), { until: "first failure" });
    expect(kinds(verdict)).toEqual(["passed", "failed", "not run", "not run", "not run"]);
  });

  it("are cached like answers", () => {
    const twice = { ...doubling, cases: [doubling.cases[0]!, { ...doubling.cases[0]!, points: 1 }] };
    let calls = 0;
    const double = (): never => {
      calls++;
      return refuse();
    };
    const verdict = judge(twice, inProcess(anyPort(doubling.port), { double }), { seed: 1 });
    expect(kinds(verdict)).toEqual(["misbehaved", "misbehaved"]);
    expect(calls).toBe(1);
  });
});

describe("a solution is disqualified", () => {
  it("if it answers differently when a call is repeated", () => {
    let calls = 0;
    const { verdict } = doubled((n) => (calls++ < 5 ? 2 * n : 0));
    // Everything was right at first, by chance.
    expect(new Set(kinds(verdict))).toEqual(new Set(["not run"]));
    expect(verdict).toMatchObject({
      points: 0,
      disqualified: { kind: "answers differently when asked again" },
      behavesLike: null,
    });
  });

  it("if it throws when a call is repeated", () => {
    let calls = 0;
    const { verdict } = doubled((n) => (calls++ < 5 ? 2 * n : refuse()));
    expect(verdict.points).toBe(0);
    expect(verdict.disqualified?.sentence).toMatchInlineSnapshot(
      `"A call that succeeded at first failed when it was repeated. double throws: Error: not today"`,
    );
  });

  it("at once if it breaks the sandbox's protocol", () => {
    const ask = (): never => {
      throw new Misbehaviour("breaks the protocol", "It answered before it was asked.");
    };
    const verdict = judge(doubling, { ask }, { seed: 1 });
    expect(kinds(verdict)).toEqual(["misbehaved", ...Array(4).fill("not run")]);
    expect(verdict).toMatchObject({ points: 0, disqualified: { kind: "breaks the protocol" } });
  });
});

describe("the feedback explains an invalid answer", () => {
  const first = (double: (n: number) => unknown): string => {
    const outcome = doubled(double).verdict.cases[0]?.outcome;
    return outcome?.kind === "misbehaved" ? outcome.fault.sentence : "nothing";
  };

  it.each<readonly [what: string, answer: (n: number) => unknown, sentence: RegExp]>([
    [
      "a result of the wrong type",
      () => "two",
      /^double\(-?\d+\) returned "two": expected number, received "two"/,
    ],
    ["NaN", () => NaN, /^double\(-?\d+\) returned NaN: expected number, received NaN/],
    [
      "a promise",
      () => Promise.resolve(2),
      /^The result of double\(-?\d+\) is a promise, but the function must be synchronous/,
    ],
    ["an error", refuse, /^double\(-?\d+\) throws: Error: not today$/],
    [
      "an error in the learner's file, with its line",
      () => {
        const stack = "Error: x\n    at half (/mine/double.ts:7:3)\n    at double (/mine/double.ts:12:10)";
        throw Object.assign(new Error("x"), { stack });
      },
      /^double\(-?\d+\) throws: Error: x \(double.ts, line 7\)$/,
    ],
    [
      "a string that is thrown",
      () => {
        throw "a brick";
      },
      /^double\(-?\d+\) throws: a brick$/,
    ],
    [
      "an error whose getter throws",
      () => {
        throw Object.defineProperty(new Error("x"), "message", { get: refuse });
      },
      /^double\(-?\d+\) throws: a value that cannot be inspected$/,
    ],
    ["a proxy that throws", () => new Proxy({}, { ownKeys: refuse }), /cannot be read \(Error: not today\)/],
  ])("%s", (_, answer, sentence) => {
    expect(first(answer)).toMatch(sentence);
  });

  it("an argument that is modified in place", () => {
    const port = {
      ...doubling.port,
      calls: { double: ({ double }: { double: (list: unknown) => unknown }, list: unknown) => double(list) },
    };
    const subject = inProcess(anyPort(port as never), { double: (list: number[]) => list.push(1) });
    expect(() => subject.ask({ call: "double", args: [[1, 2]] })).toThrow(
      /^double modifies an argument in place/,
    );
  });
});

describe("a solution that changes its arguments in place", () => {
  /** Adds up a list, and empties it. */
  const summing = (
    name: string,
    change: (sum: number) => number,
  ): Exercise<Summing, Summing>["cases"][number] => ({
    name,
    points: 3,
    why: "Bills are added up.",
    run: ({ sum }, random) => {
      const list = [random.integer(1, 9), random.integer(1, 9)];
      return sum(list) === change(list[0]! + list[1]!) ? null : { sentence: "The sum is wrong." };
    },
  });
  interface Summing {
    readonly sum: (list: readonly number[]) => number;
  }
  const exercise: Exercise<Summing, Summing> = {
    slug: "summing",
    port: portOfFunctions<Summing>("sum.ts", ["sum"]),
    answers: { sum: number() },
    cases: [summing("a", (sum) => sum), summing("b", (sum) => sum), summing("c", (sum) => sum + 1)],
    mutants: [],
    variants: [],
  };
  const emptying = {
    sum(list: number[]): number {
      let sum = 0;
      while (list.length > 0) sum += list.pop()!;
      return sum;
    },
  };

  it("fails one check for that, which costs the last quarter, and is still judged on the others", () => {
    const verdict = judge(exercise, inProcess(anyPort(exercise.port), emptying), { seed: 1 });
    expect(kinds(verdict)).toEqual(["misbehaved", "passed", "failed"]);
    expect(verdict).toMatchObject({ points: 4.5, disqualified: null });
    expect(verdict.cases[0]?.why).toMatch(/^The caller may still need the old state/);
    const { outcome } = verdict.cases[0]!;
    expect(complaint(outcome)).toMatch(/^sum\(\[\d, \d\]\) modifies an argument in place/);
    expect(callsOf(outcome).join("\n")).toMatch(/console\.log\(sum\(\[\d, \d\]\)\)/);
  });
});

describe("the judge's diagnosis (behavesLike)", () => {
  it.each(doubling.mutants)("recognises a planted bug: $name", ({ name, module }) => {
    expect(doubled(module.double).verdict.behavesLike).toBe(name);
  });

  it("is null if a single answer differs from the planted bug's", () => {
    expect(doubled((n) => (n > 1_000_000 ? 0 : n + 2)).verdict.behavesLike).toBeNull();
  });

  it("is null for a mistake that matches no planted bug", () => {
    expect(doubled((n) => 7 * n - 3).verdict.behavesLike).toBeNull();
  });

  it("is null if two planted bugs give the same answers", () => {
    const [squares, adds] = doubling.mutants;
    const twins = {
      ...doubling,
      mutants: [squares!, adds!, { name: "counts on by two", module: adds!.module }],
    };
    const like = (module: object): string | null =>
      judge(twins, inProcess(anyPort(doubling.port), module), { seed: 1 }).behavesLike;
    expect(like(squares!.module)).toBe("squares");
    expect(like(adds!.module)).toBeNull();
  });

  it("matches two exceptions whatever their messages", () => {
    const silent = (n: number): number => (n < 0 ? refuse() : 2 * n);
    expect(doubled(silent).verdict).toMatchObject({ points: 6, behavesLike: "throws at debts" });
  });
});

it("Memo distinguishes arguments that differ only in the order of their fields", () => {
  const memo = new Memo({ ask: ({ args }) => Object.keys(args[0]!).join() }, 2);
  expect(memo.ask({ call: "keys", args: [{ a: 1, b: 2 }] })).toBe("a,b");
  expect(memo.ask({ call: "keys", args: [{ b: 2, a: 1 }] })).toBe("b,a");
});

describe("seedFor", () => {
  it("derives different seeds for different names", async () => {
    const purposes = fc.uniqueArray(fc.array(fc.string(), { maxLength: 3 }), {
      minLength: 2,
      maxLength: 2,
      selector: (names) => JSON.stringify(names),
    });
    await fc.assert(
      fc.property(fc.integer(), purposes, (seed, [one = [], other = []]) => {
        expect(seedFor(seed, ...one)).not.toBe(seedFor(seed, ...other));
      }),
      { seed: 7 },
    );
    expect(seedFor(1, "a", "b")).not.toBe(seedFor(1, "ab"));
  });
});
