/** Draws the rows and columns of a sheet, whether of one decision or of a log. It knows no protocol and no scene. */
import { hueAmong, hueInLog } from "../hues.ts";
import { fitText, group, text, textWidth } from "../space-time/svg.ts";
import type { SheetLayout } from "./geometry.ts";
import {
  arrow,
  bar,
  centred,
  hatching,
  hueClass,
  outlined,
  rect,
  shutter,
  token,
  wordPill,
  wordToken,
  written,
  type Frame,
} from "./marks.ts";
import { faultOf, isPromiseDrawn, type Box, type Column, type Sheet } from "./sheet.ts";
import { brokenRuleText, termsOf, titleOf } from "./words.ts";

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

export const hueIn = ({ sheet, values }: Scene, value: string): number =>
  (sheet.slots === undefined ? hueAmong : hueInLog)(values, value);

/** @param drawFoot draws a column's verdict, which lies behind its boxes. */
export function drawColumns(
  scene: Scene,
  drawFoot: (column: Column, index: number, scene: Scene) => string,
): string {
  const eachColumn = (draw: typeof drawFoot): string =>
    scene.shown.map((index) => draw(scene.sheet.columns[index]!, index, scene)).join("");
  const eachBox = (draw: (box: Box, frame: Frame, place: Place) => string): string =>
    eachColumn(({ boxes }, column) =>
      boxes.map((box, row) => draw(box, scene.frameOf(row, column), { row, column, scene })).join(""),
    );
  // Each layer covers the previous one, since an arrow crosses other boxes.
  return [
    drawNames(scene),
    ...[drawFoot, drawHead].map(eachColumn),
    ...[drawCell, drawPromise, drawContents].map(eachBox),
    eachBox((box, frame) => drawOutline(box, frame, scene)),
    eachColumn((column, index) => drawOutline(column, scene.frameOf(null, index), scene)),
  ].join("");
}

/** Below a name stand the node's status and, in a log, its one promise. */
export const drawNames = ({ sheet, names, inset, y, boxHeight }: Scene): string =>
  sheet.rows
    .map(({ status, promised }, row) => {
      const lines = [promised, status].filter((line) => line !== undefined).length;
      const top = y(row) + boxHeight / 2 + 5 - 7 * lines;
      const last = top + (lines === 2 ? 27 : 15);
      return [
        written("", { x: inset, y: top }, 14, names[row]!),
        promised === undefined
          ? ""
          : group("standing", [bar(true, { x: inset + 2, y: top + 10 }, 9)]) +
            text("label", inset + 15, top + 14, promised),
        status === undefined
          ? ""
          : text(`label ${status === "silent" ? "soft" : "bad"}`, inset, last, status),
      ].join("");
    })
    .join("");

/** Several values share the width of a box. */
export const tokens = (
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
      if (scene.isNarrow) return wordToken(kind, value, hueIn(scene, value), at, room - 4);
      return token(kind, value, hueIn(scene, value), at, scene.isTight ? 0 : room - 6);
    })
    .join("");

/** Returns a function that writes a line in the middle of a column. */
export const writerIn =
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
  const className = status === "reserved" ? "soft" : "";
  const isStacked = scene.isNarrow && button === undefined;
  const name = isStacked
    ? write(className, 14, 12, label) + write("soft", 28, 11, column.owner ?? "")
    : write(className, 16, size, fits ? title : isTight ? label.split(" ").at(-1)! : label);
  const y = isStacked ? 43 : 36;
  if (button !== undefined)
    return name + wordPill("begin", button, { x: scene.x(index) + boxWidth / 2, y: 41 }, boxWidth);
  const proposal =
    proposed.length > 0
      ? tokens("offer", proposed, scene.x(index), y, scene)
      : write("soft", y, 11, isTight || status === "reserved" ? "" : withoutProposal(column, sheet));
  return name + proposal + write("bad", 55, 11, status === "crashed" ? "crashed" : "");
}

function withoutProposal({ isFast, boxes, status }: Column, sheet: Sheet): string {
  if (status === "asking") return termsOf(sheet).asks;
  if (sheet.slots !== undefined) return "";
  if (isFast) return "any value";
  return boxes.some(({ state }) => state === "unknown") ? "value unknown" : "no proposal";
}

function drawCell({ state, isNew }: Box, frame: Frame, { column, scene }: Place): string {
  if (scene.sheet.columns[column]!.status === "reserved" && state !== "closed")
    return rect("cell reserved", frame);
  return rect(`cell ${state}${isNew ? " latest" : ""}`, frame) + (state === "closed" ? hatching(frame) : "");
}

function drawPromise(box: Box, { x, y, height }: Frame, { row, column, scene }: Place): string {
  if (!isPromiseDrawn(row, scene.sheet.columns[column]!, scene.sheet)) return "";
  const { isCounted, reports } = box.promise!;
  const at = { x: x + 1, y: y + height / 2 };
  const bracket = bar(isCounted, at, height - 2);
  if (!isCounted || reports === null || reports >= column || !scene.shown.includes(reports)) return bracket;
  const [own, ...passed] = scene.sheet.columns.slice(reports, column).map(({ boxes }) => boxes[row]!.votes);
  if (own![0] === undefined) return bracket;
  // An arrow must not seem to start at a vote that it only passes.
  const drop = passed.some((votes) => votes.length > 0) ? Math.min(18, height / 2 - 1) : 0;
  return (
    arrow(
      hueClass(hueIn(scene, own![0])),
      { x: scene.x(reports) + scene.boxWidth / 2, y: at.y },
      at.x - (scene.isNarrow ? 4 : 8),
      drop,
    ) + bracket
  );
}

function drawContents(box: Box, frame: Frame, { row, column, scene }: Place): string {
  const { x, y, width, height } = frame;
  const { votes, state, waiting, isRefused, isNew } = box;
  const terms = termsOf(scene.sheet);
  const middle = { x: x + width / 2, y: y + height / 2 };
  if (votes.length > 0) {
    const pills = tokens("cast", votes, x, middle.y, scene);
    return isNew ? group("landed", [pills]) : pills;
  }
  if (state === "unknown") return centred("soft", middle, 22, "?");
  if (scene.sheet.isMeeting && scene.sheet.rows[row]!.status === "crashed") return shutter(frame);
  if (waiting?.kind === "propose") return tokens("sent", [waiting.value], x, middle.y, scene);
  if (waiting !== undefined)
    return wordPill("sent", scene.isTight ? "?" : terms[waiting.kind], middle, width - 6);
  if (scene.isTight) return centred("bad halo", middle, 14, isRefused ? "✕" : "");
  if (state !== "closed" && isLearned(row, scene.sheet.columns[column]!, scene.sheet))
    return centred("soft", middle, 12, "learned");
  const isCrossed = scene.sheet.columns.slice(column + 1).some((later) => {
    const { isCounted, reports } = later.boxes[row]!.promise ?? {};
    return isCounted && (reports ?? column) < column && isPromiseDrawn(row, later, scene.sheet);
  });
  const isPromised = !scene.isNarrow && isPromiseDrawn(row, scene.sheet.columns[column]!, scene.sheet);
  const words = isRefused ? "✕ refused" : state === "closed" ? "closed" : isPromised ? terms.promised : "";
  return centred(
    `${isRefused ? "bad" : "soft"}${state === "closed" ? " halo" : ""}`,
    { ...middle, y: middle.y - (isCrossed ? height / 4 : 0) },
    12,
    words,
  );
}

/** Whether a node has applied this column's chosen value, which a tick beside its other votes would not make plain. */
function isLearned(row: number, { slot, verdict }: Column, { slots }: Sheet): boolean {
  const applied = slots?.find(({ number }) => number === slot)?.applied[row];
  return verdict.kind === "chosen" && verdict.values.some((value) => value === applied?.value);
}

/** A ring that tells the learner what to do matters more than a broken rule, whose words it would cover. */
function drawOutline(part: Box | Column, frame: Frame, { isTight, isNarrow, sheet, width }: Scene): string {
  const [fault, ring] = [faultOf(part), part.ring];
  if (ring !== undefined) return outlined(ring.isWarning ? "ring mistake" : "ring", frame, ring.text, width);
  if (fault === undefined) return "";
  return outlined("breach", frame, isTight || isNarrow ? "" : brokenRuleText(fault, sheet), width);
}
