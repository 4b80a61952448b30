import { hueAmong } from "../hues.ts";
import { formatCount } from "../../text/index.ts";
import type { SheetFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { decisionStyle, shape } from "../sheet/marks.ts";
import { distinct } from "../sheet/sheet.ts";
import { drawHeading, drawPage } from "../space-time/canvas.ts";
import { narrowWidth } from "../space-time/layout.ts";
import { element, fitText, group } from "../space-time/svg.ts";
import { chamberStyle, drawSeats, vacantSeat } from "./seats.ts";

/** The options of `chamberFigure`. */
interface ChamberOptions {
  readonly title: string;
  readonly subtitle?: string;
  /** Colours the title. */
  readonly tone?: "good" | "bad" | undefined;
  /** Values in the order of their colours, so that each keeps its colour from one figure to the next. */
  readonly values?: readonly string[];
  /** What the legend calls a seat without a value. Default: "no vote". */
  readonly blank?: string;
}

const [maxSeats, maxValues] = [1000, 4];

/**
 * Draws the members of a meeting in a semicircle, grouped by their values, with a line through the seat that makes a majority.
 *
 * @throws RangeError unless there are 1 to 1,000 members, with at most 4 values.
 * @example
 * show(chamberFigure([{ name: "Bandra", value: "drains" }, { name: "Kurla", value: null }], { title: "One vote" }));
 */
export function chamberFigure(
  members: readonly { readonly name: string; readonly value: string | null }[],
  { title, subtitle, tone, values: known = [], blank = "no vote" }: ChamberOptions,
): SheetFigure {
  const values = distinct([...known, ...members.flatMap(({ value }) => value ?? [])]);
  if (members.length === 0 || members.length > maxSeats || values.length > maxValues)
    throw new RangeError(
      `chamberFigure: a chamber has 1 to ${maxSeats} members and at most ${maxValues} values, but this one has ` +
        `${formatCount(members.length, "member")} and ${formatCount(values.length, "value")}.`,
    );
  // The first value sits on the left, and the members without one in the middle.
  const groups = [...values.slice(0, 1), null, ...values.slice(1)]
    .map((value) => ({ value, seated: members.filter((member) => member.value === value) }))
    .filter(({ seated }) => seated.length > 0);
  const seated = groups.flatMap((one) => one.seated);
  const counts = groups.map(
    ({ value, seated: [first, ...others] }) =>
      `${value ?? blank}: ${others.length + 1}${others.length === 0 ? ` (${first!.name})` : ""}`,
  );
  const alt = `A chamber of ${formatCount(members.length, "seat")}. ${subtitle ?? ""} Seats: ${counts.join(", ")}.`;
  const tips = seated.map(({ name, value }) => `${name}: ${value ?? blank}`);
  const seats = drawSeats({ votes: seated.map(({ value }) => value), values, tips, hasMiddle: true });
  function draw(width: number): string {
    const legend = groups.map(({ value }, index) => ({
      sample: group("sheet", [
        value === null
          ? vacantSeat({ x: 22, y: 0 }, 5.5)
          : shape(hueAmong(values, value), { x: 22, y: 0 }, 6),
      ]),
      words: fitText(counts[index]!, 12, width - 70),
    }));
    const heading = drawHeading({ title, subtitle, legend }, width);
    const [top, scale] = [Math.round(heading.bottom) + 10, width / seats.width];
    const content = [
      group(tone === undefined ? "" : `is-${tone}`, [heading.svg]),
      element("g", { transform: `translate(0 ${top}) scale(${scale.toFixed(3)})` }, seats.svg),
    ];
    return drawPage({
      title,
      alt,
      width,
      height: top + scale * seats.height,
      style: decisionStyle + chamberStyle,
      content,
    });
  }
  return displayable({ kind: "sheet", title, alt, svg: draw(620), text: `${title}\n${alt}` }, () =>
    draw(narrowWidth),
  );
}
