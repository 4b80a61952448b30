import { expect, test } from "vitest";
import { Talk } from "../../../../src/lab/client/deck/talk.ts";
import { deckOf } from "../../../../src/lab/shared/deck/deck.ts";

const sources = {
  first: "## First\n\n- One.",
  poll: "Why?\n\n- so\n- because\n\n<details><summary>Answer</summary>\n\nIt is.\n\n</details>",
  inner: "### Inner\n\n- Two.",
  reading: "## Further reading\n\nA paper.",
  last: "## Last\n\n- Three.",
};
const slides = deckOf(
  Object.entries(sources).map(([id, source]) => ({ kind: "markdown", id, source, rightChoice: 0 })),
);
const forward = { kind: "press", by: 1 } as const;

function cellsFrom(anchor: string | null, bounds?: Parameters<Talk["run"]>[1]): readonly string[] {
  const talk = new Talk("lesson", slides, anchor);
  const cells = [talk.visit.value.slide.cell];
  while (talk.run(forward, bounds)) cells.push(talk.visit.value.slide.cell);
  return cells;
}

test("the keys pass over the further reading, which a link still opens", () => {
  expect(cellsFrom(null)).toEqual(["first", "poll", "inner", "last"]);
  expect(cellsFrom("further-reading")).toEqual(["reading", "last"]);
});

test.each(["Further-reading", "cell:reading", "cell:reading/9", "lab:text-reading"])(
  "the anchor %s opens its slide",
  (anchor) => {
    expect(cellsFrom(anchor)[0]).toBe("reading");
  },
);

test("an unknown anchor opens the first slide", () => {
  expect(cellsFrom("gone")[0]).toBe("first");
});

test("a step ends with its section, or where the next step begins", () => {
  expect(cellsFrom("first", { section: "first", until: "", asked: [] })).toEqual(["first", "poll", "inner"]);
  expect(cellsFrom("first", { section: "first", until: "inner", asked: [] })).toEqual(["first", "poll"]);
});

test("a poll that the room has had is not shown again", () => {
  expect(cellsFrom("first", { section: "first", until: "", asked: ["poll"] })).toEqual(["first", "inner"]);
});

test("the key that ends a black screen does nothing else", () => {
  const talk = new Talk("lesson", slides, null);
  talk.run({ kind: "blank" });

  talk.run(forward);

  expect([talk.isBlank.value, talk.visit.value.slide.cell]).toEqual([false, "first"]);
});

test("Home and End open the first and the last slide, of the deck or of a step", () => {
  const talk = new Talk("lesson", slides, "cell:poll");
  const jump = (to: "first" | "last", bounds?: Parameters<Talk["run"]>[1]): string => {
    talk.run({ kind: "jump", to }, bounds);
    return talk.visit.value.slide.cell;
  };

  expect([jump("last"), jump("first")]).toEqual(["last", "first"]);
  expect(jump("last", { section: "first", until: "inner", asked: [] })).toBe("poll");
});

test.each([
  ["press", "end"],
  ["slide", "unanswered"],
] as const)("going back to a poll that was left by a %s opens it as “%s”", (kind, opensAt) => {
  const talk = new Talk("lesson", slides, "cell:poll");
  talk.run({ kind, by: 1 });

  talk.run({ kind: "press", by: -1 });

  expect(talk.visit.value).toMatchObject({ slide: { cell: "poll" }, clicker: { opensAt } });
});
