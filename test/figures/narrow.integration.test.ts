import { describe, expect, it } from "vitest";
import { majority, milliseconds } from "../../src/protocols/core/index.ts";
import { diagramMime, type Diagram } from "../../src/figures/diagram.ts";
import {
  blockTree,
  displayOf,
  historyTimeline,
  logFigure,
  spaceTime,
  type Figure,
} from "../../src/figures/index.ts";
import { textWidth } from "../../src/figures/space-time/svg.ts";
import { twoBranches, wardLogView, wardOf } from "../../src/course/scenarios/index.ts";
import { bmcCutOff, cutOffMoments } from "../support/fixtures/scenarios/multi-paxos/payments.ts";
import { calm, corporation, troubled } from "./support/runs.ts";
import { texts } from "./support/svg.ts";

const five = [0, 1, 2, 3, 4];

const figures: Readonly<Record<string, () => Figure>> = {
  "a calm run": () => spaceTime(calm().trace),
  "a run with faults": () => spaceTime(troubled().trace),
  "a run of many nodes": () => spaceTime(corporation().trace, { groupBy: (node) => wardOf(node) }),
  "the logs of five wards": () =>
    logFigure(bmcCutOff.run().trace, {
      ...wardLogView,
      quorums: majority(five),
      at: [{ at: cutOffMoments.flood + milliseconds(10) }],
    }),
  "calls of clients": () =>
    historyTimeline([
      { client: 0, operation: "withdraw 300 from the fund", invokedAt: 0, returnedAt: 80, result: "paid" },
      { client: 1, operation: "balance of the fund", invokedAt: 70, returnedAt: null },
    ]),
  "a tree of blocks": () => blockTree(twoBranches.run().run),
};

const narrow = (figure: Figure): string =>
  (displayOf(figure)!()[diagramMime] as Diagram).narrow ?? "there is no drawing for a phone";

describe.each(Object.entries(figures))("on a phone, %s", (_, figure) => {
  it("fits the screen's width, with no text outside it", () => {
    const svg = narrow(figure());
    expect(svg).toMatch(/^<svg [^>]*viewBox="0 0 350 /);
    expect(wordsBeside(svg, 350)).toEqual([]);
  });
});

it("spaceTime on a phone draws time from top to bottom", () => {
  const svg = narrow(spaceTime(calm().trace));
  const heightOf = (words: string): number =>
    Number(new RegExp(`<text class="label[^>]* y="([\\d.]+)"[^>]*>${words}`).exec(svg)?.[1]);
  expect(heightOf("wants")).toBeLessThan(heightOf("promise"));
  expect(heightOf("promise")).toBeLessThan(heightOf("accept"));
  expect(texts(svg, "head-name")).toEqual(["Bandra", "Andheri", "Kurla"]);
});

/** The words that begin or end outside of the page. Leaning names are not among them. */
function wordsBeside(svg: string, width: number): readonly string[] {
  const middle = new Set(["what", "by", "slot", "inside", "ward-name"]);
  return [...svg.matchAll(/<text class="([^"]*)" x="([-\d.]+)"([^>]*)>([^<]*)</g)].flatMap(
    ([, classes = "", x, more = "", words = ""]) => {
      if (more.includes("rotate") || more.includes("textLength")) return [];
      const anchor = /text-anchor="(\w+)"/.exec(more)?.[1];
      // Words without a class are those of the legend, or centred below an axis.
      const isBelowAxis = classes === "" && Number(x) > 38;
      const isMiddle =
        anchor === "middle" || isBelowAxis || classes.split(" ").some((name) => middle.has(name));
      const long = textWidth(words.replaceAll(/&#\d+;/g, "’"), 11);
      const start = Number(x) - (isMiddle ? long / 2 : anchor === "end" || classes === "time" ? long : 0);
      return start < -2 || start + long > width + 2 ? [words] : [];
    },
  );
}
