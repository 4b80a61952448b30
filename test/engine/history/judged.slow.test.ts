import { isDeepStrictEqual } from "node:util";
import { expect, it } from "vitest";
import { withUnknownInitial } from "../../../src/engine/history/initial.ts";
import { readJepsen } from "../../../src/engine/history/jepsen.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { checkLinearizability } from "../../../src/protocols/properties/index.ts";
import { moreExamples } from "../../support/always.ts";
import { historyOf, recorded, subjects, type Subject } from "./random-histories.ts";
import { hasOrder, until, type PlainCall } from "./reference.ts";

const count = 1_000 * Number(process.env[moreExamples] ?? 1);
/** In milliseconds: a million histories take minutes. */
const timeout = 120_000 + 3 * count;

/** The place of the call whose return leaves no order, by trying all orders after each return; null if one is left at the end. */
function firstWrong(
  { object }: Subject,
  history: readonly PlainCall[],
  calls: readonly PlainCall[],
): number | null {
  if (hasOrder(object, calls)) return null;
  const returned = calls.filter(({ ended }) => ended?.type === "ok").toSorted((a, b) => a.until - b.until);
  return history.indexOf(returned.find((call) => !hasOrder(object, until(call.until, calls)))!);
}

/** Transactions of one step have an object for each key: what is wrong with one of them is enough. */
function aboutTheSame(place: number | null, history: readonly PlainCall[]): readonly PlainCall[] {
  const keyOf = ({ f, value }: PlainCall): unknown => {
    const [[, key] = [], ...others] = f === "txn" ? (value as readonly (readonly unknown[])[]) : [];
    return others.length === 0 ? key : null;
  };
  const isByKey = history.every((call) => keyOf(call) !== null);
  return place === null || !isByKey
    ? history
    : history.filter((call) => keyOf(call) === keyOf(history[place]!));
}

/** The place of the call that the judge blames; null if it has found an order. */
function blamed({ own }: Subject, lines: readonly object[]): number | null {
  const entries = lines.map((value, nth) => ({ value, line: nth + 1 }));
  const { calls, specification } = readJepsen(entries, own);
  const verdict = checkLinearizability(calls, specification);
  if (verdict.kind === "unknown") throw new Error("A few calls are not too hard to judge.");
  return verdict.kind === "linearizable" ? null : calls[verdict.counterexample.blamed]!.client;
}

it.each(Object.entries(subjects))(
  "%s: the verdict and the blamed call agree with brute force",
  { timeout },
  (_, subject) => {
    const seen = { right: 0, wrong: 0 };
    for (let seed = 0; seed < count; seed++) {
      const history = historyOf(subject, seed);
      const lines = recorded(subject, history);
      const found = blamed(subject, lines);
      const expected = firstWrong(subject, history, aboutTheSame(found, history));
      const told = lines.map((line) => JSON.stringify(line)).join("\n");
      // Later reads may tell how it began: then an earlier call is wrong, too.
      const isSame =
        subject.object.initials === undefined ? found === expected : (found === null) === (expected === null);
      if (!isSame) expect.fail(`Client ${expected} is to blame in\n${told}`);
      seen[expected === null ? "right" : "wrong"]++;
    }
    expect(Math.min(seen.right, seen.wrong)).toBeGreaterThan(25);
  },
);

it("the verdict on a queue history that ends in a drain agrees with brute force", { timeout }, () => {
  const subject = subjects["a queue"]!;
  const seen = { right: 0, wrong: 0 };
  for (let seed = 0; seed < count; seed++) {
    const random = createRandom(seed, "drain");
    const history = historyOf(subject, seed);
    const returned = history.filter(({ ended }) => ended?.type === "ok");
    const left = returned
      .filter(
        ({ f, value }) =>
          f === "enqueue" &&
          !returned.some((call) => call.f === "dequeue" && isDeepStrictEqual(call.ended?.value, value)),
      )
      .map(({ value }) => value);
    const drained = random.chance(0.5) ? left : random.shuffle(left).slice(random.integer(0, 1));
    // It takes one item after the other, until there is none.
    const dequeues = [...drained, null].map((value, nth): PlainCall => ({
      f: "dequeue",
      value: null,
      from: 100 + 2 * nth,
      until: 101 + 2 * nth,
      ended: { type: "ok", value },
    }));
    const lines = [
      ...recorded(subject, history),
      { process: 100, type: "invoke", f: "drain", key: "k" },
      { process: 100, type: "ok", f: "drain", key: "k", value: drained },
    ];
    const isRight = hasOrder(subject.object, [...history, ...dequeues]);
    if ((blamed(subject, lines) === null) !== isRight)
      expect.fail(
        `${isRight ? "An" : "No"} order explains\n${lines.map((line) => JSON.stringify(line)).join("\n")}`,
      );
    seen[isRight ? "right" : "wrong"]++;
  }
  expect(Math.min(seen.right, seen.wrong)).toBeGreaterThan(100);
});

/** Every value that a call mentions, the prefixes of those that are strings, and one that no call mentions. */
function everyInitial(history: readonly PlainCall[]): readonly unknown[] {
  const mentioned = history.flatMap(({ f, value, ended }) =>
    f === "cas" ? (value as unknown[]) : [ended?.value],
  );
  const prefixes = (text: string) => [...Array(text.length + 1).keys()].map((end) => text.slice(0, end));
  return [...mentioned.flatMap((value) => (typeof value === "string" ? prefixes(value) : [value])), "other"];
}

it.each([
  ["a register", 0],
  ["a map of texts", "ab"],
])(
  "%s with an unknown initial value: the verdict is that of trying every value",
  { timeout },
  (name, initial) => {
    const subject = subjects[name]!;
    const object = { ...subject.object, initial, initials: everyInitial };
    const seen = { right: 0, wrong: 0 };
    for (let seed = 0; seed < count; seed++) {
      const history = historyOf({ ...subject, object }, seed);
      const lines = recorded(subject, history);
      const { calls, specification } = withUnknownInitial(
        readJepsen(lines.map((value, nth) => ({ value, line: nth + 1 }))),
        {},
      );
      const isRight = hasOrder(object, history);
      if ((checkLinearizability(calls, specification).kind === "linearizable") !== isRight)
        expect.fail(
          `${isRight ? "An" : "No"} order explains\n${lines.map((line) => JSON.stringify(line)).join("\n")}`,
        );
      seen[isRight ? "right" : "wrong"]++;
    }
    expect(Math.min(seen.right, seen.wrong)).toBeGreaterThan(25);
  },
);
