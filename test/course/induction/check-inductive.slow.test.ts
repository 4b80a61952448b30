import { describe, expect, test } from "vitest";
import { displayOf } from "../../../src/figures/mime.ts";
import type { Clause } from "../../../src/course/induction/clause.ts";
import { checkInductive } from "../../../src/course/induction/index.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { bookkeeping, neverChoosable, noOtherVote, p2b, p2c, p2cWithPromises } from "./clauses.ts";

const solution = { ...bookkeeping, neverChoosable };

const readsEverything: Clause = (s) =>
  s.acceptors.flatMap((a) => [s.promised(a), ...s.ballots.map((b) => s.voted(a, b, "drains"))]).length > 0;

const wasteful: Clause = (s) => readsEverything(s) && solution.oneValuePerBallot(s);

test.each([
  ["a pass", solution, true],
  ["a clause that is too weak", { ...bookkeeping, p2b }, false],
  ["a false clause", { ...bookkeeping, noOtherVote }, false],
  ["a search that is too large", { ...solution, oneValuePerBallot: wasteful }, false],
])("checkInductive reports %s", (_, clauses, isInductive) => {
  const result = checkInductive(clauses);
  expect(result.isInductive).toBe(isInductive);
  expect(result.text).toMatchSnapshot();
  expect(displayOf(result)!()["text/html"]?.toString().includes("✓")).toBe(isInductive);
});

test.each(Object.keys(solution))(
  "checkInductive rejects the reference invariant without the clause %s",
  (omitted) => {
    const rest = Object.entries(solution).filter(([name]) => name !== omitted);
    expect(checkInductive(Object.fromEntries(rest)).text).toContain("not inductive");
  },
);

test("checkInductive accepts the reference invariant with its clauses reversed", () => {
  expect(checkInductive(Object.fromEntries(Object.entries(solution).toReversed())).isInductive).toBe(true);
});

test("checkInductive accepts the reference invariant after a clause that reads much and excludes nothing", () => {
  expect(checkInductive({ readsEverything, ...solution }).isInductive).toBe(true);
});

test.each([11_592, 2 * 11_592])(
  "a clause that accepts the first %i states that it sees does not pass",
  (limit) => {
    const prefixes = new Set<string>();
    let calls = 0;
    const memoriser: Clause = (s) => {
      const isLearning = calls++ < limit;
      let key = "";
      const isKnown = (content: unknown) => {
        key += ` ${String(content)}`;
        return (isLearning ? prefixes.add(key) : prefixes).has(key);
      };
      return (
        s.acceptors.every((a) => isKnown(s.promised(a))) &&
        s.ballots.every((b) =>
          s.values.every(
            (v) => isKnown(s.proposed(b, v)) && s.acceptors.every((a) => isKnown(s.voted(a, b, v))),
          ),
        )
      );
    };
    expect(checkInductive({ memoriser }).isInductive).toBe(false);
  },
);

test("P2c is inductive only if its quorum has promised the ballot", () => {
  expect(checkInductive({ ...bookkeeping, p2c }).text).toContain("not inductive");
  expect(checkInductive({ ...bookkeeping, p2cWithPromises }).isInductive).toBe(true);
});

test.each([{}, { agreement: () => true }])(
  "checkInductive checks agreement even if the clauses omit or redefine it: %o",
  (clauses) => {
    expect(checkInductive(clauses).text).toContain("breaks “agreement”");
  },
);

test("checkInductive rejects a function in place of an object of clauses", () => {
  expect(checkInductive(p2b as never).text).toContain("Pass the clauses as an object");
});

test("checkInductive escapes clause names in HTML", () => {
  expect(displayOf(checkInductive({ ...bookkeeping, "<b>": p2b }))!()["text/html"]).toMatch(
    /“&[#\w]+;b&[#\w]+;”/,
  );
});

describe("checkInductive rejects a correct invariant with an extra clause that", () => {
  const random = createRandom(1, "clause");
  const calls = { counter: 0, reads: 0 };
  const catchesError: Clause = (s) => {
    try {
      return s.proposed(4, "drains");
    } catch {
      return true;
    }
  };

  test.each<[string, (s: Parameters<Clause>[0]) => unknown, string]>([
    ["is always false", () => false, "fails in the initial state"],
    ["is not a function", true as never, "must be a function"],
    ["throws", () => JSON.parse("{"), "throws an error (SyntaxError"],
    [
      "never returns",
      (s) => {
        while (s.ballots.includes(1));
      },
      "never ends",
    ],
    ["returns nothing", () => {}, "returns undefined"],
    ["returns an array", (s) => s.ballots.map(() => true), "returns an array"],
    ["is asynchronous", async () => true, "returns a promise"],
    ["reads ballot 0", (s) => !s.proposed(0, "drains"), "passes 0 as the ballot, which must be 1, 2 or 3."],
    ["reads an unknown acceptor", (s) => s.promised("Dadar") >= 0, '"Dadar" as the acceptor'],
    ["reads an unknown value", (s) => !s.voted("Kurla", 1, "lamps"), '"lamps" as the value'],
    ["catches its read out of bounds", catchesError, "4 as the ballot"],
    ["modifies the state", (s) => (s.quorums as unknown[]).pop() !== null, "throws an error (TypeError"],
    ["depends on chance", () => random.chance(0.99), "must depend only on the state"],
    ["depends on a counter", () => calls.counter++ < 5000, "must depend only on the state"],
    [
      "reads other fields each time",
      (s) => s.promised(s.acceptors[calls.reads++ % 3]!) >= 0,
      "must depend only on the state",
    ],
  ])("%s", (_, bad, message) => {
    const { isInductive, text } = checkInductive({ ...solution, bad: bad as Clause });
    expect(isInductive).toBe(false);
    expect(text).toContain("“bad”");
    expect(text).toContain(message);
  });
});
