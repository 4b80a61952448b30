import { expect, test } from "vitest";
import { pbftSheet } from "../../../../src/course/games/index.ts";

test.each(["small quorums", "large quorums", "two runs", "view change"] as const)(
  "the sheet %s shows its run",
  (name) => {
    expect(pbftSheet(name).text).toMatchSnapshot();
  },
);

test("pbftSheet lists its sheets if it is asked for another", () => {
  expect(() => pbftSheet("toString" as never)).toThrow(
    'pbftSheet: there is no sheet "toString". The sheets are "small quorums", "large quorums", "two runs", "view change", "overlap" and "selection".',
  );
});
