import { expect, test } from "vitest";
import { drawSeats } from "../../src/figures/chamber/index.ts";
import { chamberFigure } from "../../src/figures/index.ts";

const members = (...values: (string | null)[]) =>
  values.map((value, index) => ({ name: `member ${index}`, value }));

const placesOf = (count: number) =>
  [
    ...drawSeats({ votes: Array(count).fill("yes"), values: ["yes"] }).svg.matchAll(
      /"shape hue0" transform="translate\(([\d.]+) ([\d.]+)\) scale\(([\d.]+)/g,
    ),
  ].map((match) => match.slice(1).map(Number) as [number, number, number]);

test.each([1, 2, 3, 4, 5, 9, 50, 100, 227, 543, 1000])(
  "%i seats do not overlap, and an odd one is in the middle",
  (count) => {
    const places = placesOf(count);
    expect(places).toHaveLength(count);
    const touching = places.filter(([x, y, size], seat) =>
      places.slice(seat + 1).some((other) => Math.hypot(other[0] - x, other[1] - y) < 2 * size),
    );
    expect(touching).toEqual([]);
    expect(places.filter(([x]) => x < 420)).toHaveLength(Math.floor(count / 2));
  },
);

test("counts each value, names a member who is alone, and keeps names as text", () => {
  const { alt, svg } = chamberFigure(
    [...members("pumps", null, null, "pumps"), { name: "<b>", value: "drains" }],
    {
      title: "A vote",
      values: ["drains"],
    },
  );
  expect(alt).toContain("Seats: drains: 1 (<b>), no vote: 2, pumps: 2.");
  expect(svg).not.toContain("<b>");
});

test.each([[[]], [Array(1001).fill(null)], [["a", "b", "c", "d", "e"]]])("states its limits", (values) => {
  expect(() => chamberFigure(members(...values), { title: "A vote" })).toThrow(
    "1 to 1000 members and at most 4 values",
  );
});
