/** Draws the rows and columns of a sheet. It knows no protocol and no scene. */
import { hueAmong } from "../hues.ts";
import { fitText, group, text, textWidth, type Point } from "../space-time/svg.ts";
import { footHeight, type SheetLayout } from "./layout.ts";
import {
  arrow,
  bar,
  centred,
  hatching,
  hueClass,
  outlined,
  rect,
  stamp,
  token,
  wordPill,
  written,
  type Frame,
} from "./marks.ts";
import type { Box, Column, Sheet } from "./sheet.ts";
import { brokenRuleText, footOf, noQuorum, termsOf, titleOf } from "./words.ts";

export interface Scene extends SheetLayout {
  readonly sheet: Sheet;
  /** The values in the order of their colours and shapes. */
  readonly values: readonly string[];
}

interface Place {
  readonly row: number;
  readonly column: number;
  readonly scene: Scene;
}

export const heightOf = ({ y, sheet }: Scene): number => y(sheet.rows.length) + footHeight;

export function drawTable(scene: Scene): string {
  const eachColumn = (draw: (column: Column, index: number, scene: Scene) => string): string =>
    scene.shown.map((index) => draw(scene.sheet.columns[index]!, index, scene)).join("");
  const eachBox = (draw: (box: Box, frame: Frame, place: Place) => string): string =>
    eachColumn(({ boxes }, column) =>
      boxes.map((box, row) => draw(box, scene.frameOf(row, column), { row, column, scene })).join(""),
    );
  // Each layer covers the previous one, since an arrow crosses other boxes.
  return group("sheet", [
    drawNames(scene),
    ...[drawFoot, drawHead].map(eachColumn),
    ...[drawCell, drawPromise, drawContents].map(eachBox),
    eachBox((box, frame) => drawOutline(box, frame, scene)),
    eachColumn((column, index) => drawOutline(column, scene.frameOf(null, index), scene)),
  ]);
}

const drawNames = ({ sheet, names, inset, y, boxHeight }: Scene): string =>
  sheet.rows
    .map(({ status }, row) => {
      const middle = y(row) + boxHeight / 2;
      const name = written("", { x: inset, y: middle + (status === undefined ? 5 : -2) }, 14, names[row]!);
      return status === undefined
        ? name
        : name + text(`label ${status === "silent" ? "soft" : "bad"}`, inset, middle + 13, status);
    })
    .join("");

/** Several values share the width of a box. */
const tokens = (
  kind: "cast" | "sent" | "offer",
  values: readonly string[],
  x: number,
  y: number,
  scene: Scene,
): string =>
  values
    .map((value, index) => {
      const room = scene.boxWidth / values.length;
      const at = { x: x + room * (index + 0.5), y };
      return token(kind, value, hueAmong(scene.values, value), at, scene.isTight ? 0 : room - 6);
    })
    .join("");

/** Returns a function that writes a line in the middle of a column. */
const writerIn =
  (column: number, { x, boxWidth, gap }: Scene) =>
  (className: string, y: number, size: number, words: string): string =>
    centred(className, { x: x(column) + boxWidth / 2, y }, size, fitText(words, size, boxWidth + gap - 4));

function drawHead(column: Column, index: number, scene: Scene): string {
  const { label, proposed, status, button } = column;
  const { boxWidth, gap, isTight, sheet } = scene;
  const write = writerIn(index, scene);
  const title = titleOf(column);
  const size = textWidth(title, 14) <= boxWidth ? 14 : 12;
  const fits = label === "" || textWidth(title, size) <= boxWidth + gap - 4;
  const name = write(
    status === "reserved" ? "soft" : "",
    16,
    size,
    fits ? title : isTight ? label.split(" ").at(-1)! : label,
  );
  if (button !== undefined)
    return name + wordPill("begin", button, { x: scene.x(index) + boxWidth / 2, y: 41 }, boxWidth);
  const proposal =
    proposed.length > 0
      ? tokens("offer", proposed, scene.x(index), 36, scene)
      : write("soft", 36, 11, isTight || status === "reserved" ? "" : withoutProposal(column, sheet));
  return name + proposal + write("bad", 55, 11, status === "crashed" ? "crashed" : "");
}

function withoutProposal({ isFast, boxes, status }: Column, sheet: Sheet): string {
  if (status === "asking") return termsOf(sheet).asks;
  if (isFast) return "any value";
  return boxes.some(({ state }) => state === "unknown") ? "value unknown" : "no proposal";
}

function drawFoot(column: Column, index: number, scene: Scene): string {
  const { boxWidth, isTight, sheet } = scene;
  const { kind, values } = column.verdict;
  const { main, detail, sign } = footOf(column, sheet);
  const write = writerIn(index, scene);
  const at: Point = { x: scene.x(index) + boxWidth / 2, y: heightOf(scene) - footHeight / 2 - 5 };
  const decision = drawFalseDecision(column, index, scene);
  if (kind === "chosen") {
    const hue = hueAmong(scene.values, values[0]!);
    const frame = { x: scene.x(index) - 4, y: 1, width: boxWidth + 8, height: heightOf(scene) - 3 };
    return (
      rect(`won ${hueClass(hue)}`, frame, 12) +
      (decision ?? (isTight ? centred("", at, 16, sign) : stamp(main, hue, at, Math.min(14, boxWidth / 6.4))))
    );
  }
  if (decision !== undefined) return decision;
  if (isTight) return centred("", at, 16, sign);
  const className = kind === "dead" || kind === "withheld" ? "soft" : "";
  return (
    write(className, at.y - (detail === "" ? 0 : 8), boxWidth < 100 ? 11 : 14, main) +
    write("soft", at.y + 9, 11, detail)
  );
}

/** It takes the place of the verdict, so that the sheet keeps its height. */
function drawFalseDecision({ falseDecision }: Column, index: number, scene: Scene): string | undefined {
  if (falseDecision === undefined) return undefined;
  const { by, value } = falseDecision;
  const { boxWidth, isTight, width } = scene;
  const frame = { x: scene.x(index), y: heightOf(scene) - footHeight, width: boxWidth, height: 38 };
  const write = writerIn(index, scene);
  const contents = isTight
    ? tokens("cast", [value], frame.x, frame.y + frame.height / 2, scene)
    : write("", frame.y + 10, 11, by) + write("", frame.y + 22, 11, `decided ${value}`);
  return contents + outlined("breach", frame, isTight ? "" : noQuorum, width);
}

function drawCell({ state, isNew }: Box, frame: Frame, { column, scene }: Place): string {
  if (scene.sheet.columns[column]!.status === "reserved" && state !== "closed")
    return rect("cell reserved", frame);
  return rect(`cell ${state}${isNew ? " latest" : ""}`, frame) + (state === "closed" ? hatching(frame) : "");
}

function drawPromise({ promise }: Box, { x, y, height }: Frame, { row, column, scene }: Place): string {
  if (promise === undefined) return "";
  const { isCounted, reports } = promise;
  const at = { x: x + 1, y: y + height / 2 };
  const bracket = bar(isCounted, at, height - 2);
  if (!isCounted || reports === null || reports >= column || !scene.shown.includes(reports)) return bracket;
  const [own, ...passed] = scene.sheet.columns.slice(reports, column).map(({ boxes }) => boxes[row]!.votes);
  if (own![0] === undefined) return bracket;
  // An arrow must not seem to start at a vote that it only passes.
  const drop = passed.some((votes) => votes.length > 0) ? Math.min(18, height / 2 - 1) : 0;
  return (
    arrow(
      hueClass(hueAmong(scene.values, own![0])),
      { x: scene.x(reports) + scene.boxWidth / 2, y: at.y },
      at.x - 8,
      drop,
    ) + bracket
  );
}

function drawContents(box: Box, { x, y, width, height }: Frame, { row, column, scene }: Place): string {
  const { votes, state, promise, waiting, isRefused, isNew } = box;
  const terms = termsOf(scene.sheet);
  const middle = { x: x + width / 2, y: y + height / 2 };
  if (votes.length > 0) {
    const pills = tokens("cast", votes, x, middle.y, scene);
    return isNew ? group("landed", [pills]) : pills;
  }
  if (state === "unknown") return centred("soft", middle, 22, "?");
  if (waiting?.kind === "propose") return tokens("sent", [waiting.value], x, middle.y, scene);
  if (scene.isTight) return centred("bad halo", middle, 14, isRefused ? "✕" : "");
  if (waiting !== undefined) return wordPill("sent", terms[waiting.kind], middle, width - 6);
  const isCrossed = scene.sheet.columns.slice(column + 1).some(({ boxes }) => {
    const later = boxes[row]!.promise;
    return later?.isCounted === true && (later.reports ?? column) < column;
  });
  const words = isRefused
    ? "✕ refused"
    : state === "closed"
      ? "closed"
      : promise === undefined
        ? ""
        : terms.promised;
  return centred(
    `${isRefused ? "bad" : "soft"}${state === "closed" ? " halo" : ""}`,
    { ...middle, y: middle.y - (isCrossed ? height / 4 : 0) },
    12,
    words,
  );
}

/** A ring that tells the learner what to do matters more than a broken rule, whose words it would cover. */
function drawOutline({ fault, ring }: Box | Column, frame: Frame, { isTight, sheet, width }: Scene): string {
  if (ring !== undefined) return outlined(ring.isWarning ? "ring mistake" : "ring", frame, ring.text, width);
  return fault === undefined
    ? ""
    : outlined("breach", frame, isTight ? "" : brokenRuleText(fault, sheet), width);
}
