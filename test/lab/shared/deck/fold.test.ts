import { expect, test } from "vitest";
import { fold } from "../../../../src/lab/shared/deck/fold.ts";

test.each([
  [
    "after a condition",
    "  if (isAbove(a, b)) return send(a, b);",
    "  if (isAbove(a, b))\n      return send(a, b);",
  ],
  [
    "between the outermost arguments",
    "send(from, { ballot, votes, slot });",
    "send(from,\n    { ballot, votes, slot });",
  ],
  [
    "before a chained call",
    "const all = [...a, ...b].filter(isOdd);",
    "const all = [...a, ...b]\n    .filter(isOdd);",
  ],
  [
    "before an operator",
    "return isAbove(a, b) && isAbove(b, c);",
    "return isAbove(a, b)\n    && isAbove(b, c);",
  ],
  ["before a comment", "votes.clear(); // Start again, empty.", "votes.clear();\n    // Start again, empty."],
  [
    "before an assignment, not within it",
    "if (isAbove(a, b)) highest = report;",
    "if (isAbove(a, b))\n    highest = report;",
  ],
])("fold breaks a long line %s", (_, line, folded) => {
  expect(fold(line, 30)).toBe(folded);
});

test.each([
  "send(from, to);\n\nreturn;",
  'say("one, two, three, four, five, six");',
  "// one, two, three, four, five, six",
])("fold leaves %j alone", (code) => {
  expect(fold(code, 30)).toBe(code);
});
