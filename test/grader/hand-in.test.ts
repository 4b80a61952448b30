import { expect, it } from "vitest";
import { claimedAuthor, claimedPoints, handInFile, withoutStamp } from "../../src/grader/intake/hand-in.ts";

it.each([0, 6.5, 7.06, 13])("the stamp of a file with %d points can be read and removed", (points) => {
  const { text } = handInFile(
    { slug: "acceptor", text: "code();\n", student: "Asha Rao" },
    { points, of: 13 },
  );
  expect([claimedPoints(text), claimedAuthor(text), withoutStamp(text)]).toEqual([
    points,
    "Asha Rao",
    "code();\n",
  ]);
});
