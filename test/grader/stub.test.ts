import { transformSync } from "oxc-transform";
import { expect, it } from "vitest";
import { catalogue } from "../../src/judge/core/index.ts";
import { isStub } from "../../src/grader/class/stub.ts";
import { handInFile } from "../../src/grader/intake/hand-in.ts";
import { givenTexts } from "../../src/judge/study/reference-solutions.ts";

it.each(catalogue.map(({ slug }) => slug))(
  "the stub of %s is recognised however it was saved, and its solution is not",
  (slug) => {
    const given = givenTexts(slug);
    const { stub } = given;
    const saved = {
      "with CRLF and tabs": stub.replaceAll("\n", "\r\n").replaceAll(/^ +/gm, "\t"),
      "from the exercise's page": handInFile({ slug, text: stub, student: "Asha" }, null).text,
      "without its TODO comments": stub.replaceAll(/^ *\/\/ TODO.*\n/gm, ""),
      "in a chat message": `Here it is:\n\`\`\`ts\n${stub}\`\`\`\nThanks`,
      "compiled to JavaScript": transformSync(`${slug}.ts`, stub).code,
    };
    expect(
      Object.entries(saved)
        .filter(([, text]) => !isStub(text, given))
        .map(([how]) => how),
    ).toEqual([]);
    expect(isStub(given.solution, given)).toBe(false);
  },
);

const given = { stub: 'export const f = (a, b) => (a + b) * 2 > 1 ? "x" : !b;', solution: "" };

it("another formatter's quotes, parentheses and semicolons leave a stub unchanged", () => {
  expect(isStub("export const f = (a, b,) =>\n  ((a + b) * 2 > 1 ? 'x' : !b)\n", given)).toBe(true);
});

it.each([
  ["(a + b) * 2", "a + b * 2"],
  [">", ">="],
  ["!b", "b"],
  ['"x"', '"y"'],
  ["a + b", "b + a"],
])("a program in which %s has become %s is not the stub", (before, after) => {
  expect(
    isStub(given.stub.replace(` ${before}`, ` ${after}`).replace(`(${before})`, `(${after})`), given),
  ).toBe(false);
});
