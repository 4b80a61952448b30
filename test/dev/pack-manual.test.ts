import { expect, it } from "vitest";
import { withoutDeadLinks } from "../../dev/pack-manual.ts";

const packed = ["docs/course.md", "docs/lab.png", "exercises/ballots/README.md"];

it.each([
  "[the course](course.md#exercises)",
  "![A lesson](lab.png)",
  "[`ballots`](../exercises/ballots)",
  "[Node](https://nodejs.org) and [below](#below)",
  "```ts\nhandlers[kind](message);\n```",
])("the packaged manual keeps %j", (text) => {
  expect(withoutDeadLinks("docs/install.md", text, packed)).toBe(text);
});

it.each([
  [
    "the [planted bugs](../test/engine/mutants/README.md#score)",
    "the planted bugs (`test/engine/mutants/README.md` in the repository)",
  ],
  ["see [build.ts](../dev/build.ts)", "see `dev/build.ts` in the repository"],
  ["the [latest release](../../../releases/latest)", "the latest release"],
])("the packaged manual has no dead link for %j", (text, expected) => {
  expect(withoutDeadLinks("docs/install.md", text, packed)).toBe(expected);
});
