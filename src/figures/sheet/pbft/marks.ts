/** The marks that only PBFT's sheet has, and its legend. */
import type { LegendEntry } from "../../space-time/canvas.ts";
import { element, group, round, type Point } from "../../space-time/svg.ts";
import { around, arrow, bar, hatching, hueClass, rect, shape } from "../marks.ts";
import { nameOfPhase, type PbftBox, type PbftSheet, type Phase } from "./sheet.ts";

/** A prepare is hollow, and a commit solid. */
export const voteMark = (phase: Phase, hue: number, at: Point, radius: number): string =>
  group(phase === "prepare" ? "hollow" : "", [shape(hue, at, radius)]);

type Fate = NonNullable<PbftBox["certificate"]>;

/**
 * The way of a certificate from its commit towards a view-change. Only one that is adopted has an arrowhead, and one that is not
 * ends in a cross before it gets there.
 *
 * @param drop how far it goes down before it goes right.
 */
export function certificateLine(fate: Fate, hue: number | null, from: Point, toX: number, drop = 0): string {
  const colour = hue === null ? "plain" : hueClass(hue);
  if (fate === "adopted") return arrow(colour, from, toX, drop);
  const lineTo = (className: string, x: number): string =>
    element("path", {
      class: `reported ${colour}${className}`,
      d: `M${round(from.x)} ${round(from.y)}v${drop}H${round(x)}`,
    });
  if (fate === "reported") return lineTo(" pending", toX);
  const d = `M${round(toX - 13)} ${round(from.y + drop - 6)}l12 12m0 -12l-12 12`;
  return (
    lineTo("", toX - 14) +
    element("path", { class: "cross backing", d }) +
    element("path", { class: "cross", d })
  );
}

/** @param isLive whether the legend has to serve the earlier steps of the run too. */
export function pbftLegend(
  sheet: Pick<PbftSheet, "columns" | "hasNoCommits">,
  isLive: boolean,
): readonly LegendEntry[] {
  const boxes = sheet.columns.flatMap((column) => column.boxes);
  const middle = { x: 20, y: 0 };
  const dot = (className: string): string =>
    element("circle", { class: `plain ${className}`, cx: middle.x, cy: middle.y, r: 6 });
  const has = (fate: Fate): boolean => boxes.some(({ certificate }) => certificate === fate);
  const line = (fate: Fate): string => certificateLine(fate, null, { x: 6, y: 0 }, 34);
  const entries: readonly (readonly [boolean, string, string])[] = [
    [
      boxes.some(({ offer }) => offer),
      group("sent plain", [rect("lozenge", around(middle, 26, 14), 7)]),
      "tap",
    ],
    [true, dot("reported hollow"), "prepare: a vote"],
    [
      boxes.some(({ commit }) => commit.isSent),
      dot("shape"),
      `${nameOfPhase("commit", sheet)}: has seen a quorum`,
    ],
    [boxes.some(({ commit }) => commit.isClosed), hatching(around(middle, 32, 20)), "may not vote here"],
    [
      boxes.some(({ promise }) => promise && (isLive || promise.isCounted)),
      bar(true, middle, 16),
      "view-change",
    ],
    [
      boxes.some(({ promise }) => promise?.isCounted === false),
      bar(false, middle, 16),
      "view-change, not enclosed",
    ],
    [
      has("reported") || (isLive && boxes.some(({ certificate }) => certificate)),
      line("reported"),
      "certificate, reported",
    ],
    [has("adopted"), line("adopted"), "certificate, adopted"],
    [has("not adopted"), line("not adopted"), "certificate, not adopted"],
    [boxes.some(({ isNew }) => isNew), rect("cell latest", around(middle, 26, 16), 4), "latest move"],
  ];
  return entries.flatMap(([isShown, sample, words]) =>
    isShown ? { sample: group("sheet", [sample]), words } : [],
  );
}
