import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { wrapCode } from "../../../src/judge/study/wrap-code.ts";

const program = [
  'const r1 = [{ kind: "two words", url: "a // b" }].map((message) => ({ ...message, to: 3 })); // a comment after a call',
  "JSON.stringify(r1);",
  "// returned: a comment that is far too long for one line, with_a_word_that_is_wider_than_a_narrow_terminal",
].map((line) => `      ${line}`);

it.each([30, 40, 60, 80])("wrapCode fits code into %i columns without changing its result", (width) => {
  const lines = program.flatMap((line) => wrapCode(line, width));
  expect(lines.filter((line) => line.length > width)).toEqual([]);
  expect(runInNewContext(lines.join("\n"))).toBe('[{"kind":"two words","url":"a // b","to":3}]');
});

it("wrapCode leaves a line alone if it fits", () => {
  expect(program.flatMap((line) => wrapCode(line, 200))).toEqual(program);
});
