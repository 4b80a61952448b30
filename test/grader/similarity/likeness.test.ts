import { expect, it } from "vitest";
import { likenessFields } from "../../../src/grader/class/likeness.ts";
import { givenTexts } from "../../../src/judge/study/reference-solutions.ts";

const acceptor = givenTexts("acceptor");
const withoutComments = (text: string): string => text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, "");

it("likenessFields gives a program the same digest as earlier releases", () => {
  const program = `export function sum(list) {
    // Adds up all the numbers in the list, one by one.
    return list.reduce((a, b) => a + b, 0);
  }`;
  expect(likenessFields(program, { stub: "", solution: "" })).toEqual({ likeness: "ab8d16c51dcb7f6e" });
});

it("likenessFields recognises the published solution with other comments, layout and names", () => {
  const copy = withoutComments(acceptor.solution)
    .replaceAll(/\bstate\b/g, "before")
    .replaceAll("\n", "\n\n  ");
  expect(likenessFields(copy, acceptor)).toEqual({
    likeness: likenessFields(acceptor.solution, acceptor).likeness,
    isPublished: true,
  });
});

it("likenessFields gives a changed program another digest", () => {
  const changed = acceptor.solution.replace("return", "return null ??");
  expect(likenessFields(changed, acceptor)).toEqual({ likeness: expect.stringMatching(/^[\da-f]{16}$/) });
});

it("likenessFields gives no digest to the stub, nor to a short program without comments", () => {
  const quorum = givenTexts("quorum");
  expect(likenessFields(acceptor.stub, acceptor)).toEqual({});
  expect(likenessFields(withoutComments(quorum.solution), quorum)).toEqual({});
  expect(likenessFields(quorum.solution, quorum).isPublished).toBe(true);
});
