import { hueAmong } from "../hues.ts";
import type { LegendEntry } from "../space-time/canvas.ts";
import { fitText, group } from "../space-time/svg.ts";
import { around, arrow, bar, centred, hatching, rect, shape } from "./marks.ts";
import type { Scene } from "./columns.ts";
import { pbftLegend } from "./pbft/marks.ts";
import { isPbft } from "./pbft/sheet.ts";
import { isPromiseDrawn, piledColumns } from "./sheet.ts";
import { termsOf } from "./words.ts";

/**
 * Names the marks that a sheet has. A figure leaves out those that name themselves, whereas a game names them all, because it is
 * where the learner first meets them.
 */
export function legendOf({ sheet, shown, isTight, values }: Scene, isLive = false): readonly LegendEntry[] {
  if (isPbft(sheet))
    return pbftLegend({ ...sheet, columns: shown.map((column) => sheet.columns[column]!) }, isLive);
  const columns = shown.map((column) => sheet.columns[column]!);
  const boxes = columns.flatMap((column) => column.boxes);
  const promises = columns.flatMap((column) =>
    column.boxes.flatMap((box, row) => (isPromiseDrawn(row, column, sheet) ? box.promise! : [])),
  );
  const announcements = sheet.slots?.flatMap((slot) => slot.announcements ?? []) ?? [];
  const votes = boxes.flatMap((box) => box.votes);
  const drawn = new Set([...columns.flatMap(({ proposed }) => proposed), ...votes]);
  const piled = piledColumns(sheet);
  const piledBoxes = piled.flatMap((column) => column.boxes);
  const middle = { x: 20, y: 0 };
  const pill = (kind: string): string => group(`${kind} plain`, [rect("lozenge", around(middle, 26, 14), 7)]);
  const { promise: word } = termsOf(sheet);
  // A figure of a few slots makes no claim about the others.
  const isForAllSlots = sheet.slots?.some(({ isRest }) => isLive || isRest);
  const entries: readonly (readonly [boolean, string, string])[] = [
    ...values.map(
      (value) =>
        [
          (isTight && drawn.has(value)) ||
            (!isLive && piled.some(({ proposed }) => proposed.includes(value))),
          shape(hueAmong(values, value), middle, 6),
          fitText(value, 12, 200),
        ] as const,
    ),
    [
      boxes.some(({ waiting }) => waiting) || announcements.some((one) => one?.isWaiting),
      pill("sent"),
      "waiting message",
    ],
    [isLive && votes.length > 0, pill("cast"), "vote"],
    [
      [...(isLive || isTight ? boxes : []), ...piledBoxes].some(({ state }) => state === "closed"),
      hatching(around(middle, 32, 20)),
      isLive ? "may not vote here" : "closed",
    ],
    [
      promises.some(({ isCounted }) => isCounted) || sheet.rows.some(({ promised }) => promised),
      sheet.slots === undefined ? bar(true, middle, 16) : group("standing", [bar(true, middle, 11)]),
      isForAllSlots ? "promise, for all slots" : word,
    ],
    [promises.some(({ isCounted }) => !isCounted), bar(false, middle, 16), `${word}, not heard in time`],
    [
      promises.some(({ isCounted, reports }) => isCounted && reports !== null),
      arrow("plain", { x: 6, y: 0 }, 32),
      "reported vote",
    ],
    [
      boxes.some(({ state }) => state === "unknown"),
      centred("soft", middle, 16, "?"),
      sheet.rows.some(({ isUnseen }) => isUnseen) ? "unknown to you" : "unknown to the proposer",
    ],
    [piledBoxes.some(({ isRefused }) => isRefused), centred("bad", middle, 14, "✕"), "refused"],
    [boxes.some(({ isNew }) => isNew), rect("cell latest", around(middle, 26, 16), 4), "latest move"],
  ];
  return entries.flatMap(([isShown, sample, words]) =>
    isShown ? { sample: group("sheet", [sample]), words } : [],
  );
}
