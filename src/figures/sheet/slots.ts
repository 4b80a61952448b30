/** Draws what a log adds to the columns of a sheet: each slot's title and verdict, and who has applied it. */
import { element, fitText, group, round, textWidth, type Point } from "../space-time/svg.ts";
import { drawColumns, hueIn, type Scene } from "./columns.ts";
import type { Line, Panel } from "./geometry.ts";
import { appliedWidth, noteHeight } from "./layout.ts";
import { around, centred, hueClass, outlined, rect, stamp, tick, wordPill, written } from "./marks.ts";
import { isProposersView, type Column } from "./sheet.ts";
import { slotFootOf, slotTitleOf } from "./words.ts";

export function drawSlots(scene: Scene): string {
  const { lines = [], notes = [], inset, height } = scene;
  return [
    ...lines.map((line) => drawLine(line, scene)),
    ...notes.map((note, nth) =>
      written("wrong", { x: inset, y: height - 6 - noteHeight * (notes.length - 1 - nth) }, 12, note),
    ),
  ].join("");
}

function drawLine({ top, panels }: Line, whole: Scene): string {
  const scene: Scene = {
    ...whole,
    shown: panels.flatMap(({ shown }) => shown),
    frameOf(row, column) {
      const frame = whole.frameOf(row, column);
      return { ...frame, y: frame.y - top };
    },
  };
  return element("g", { transform: `translate(0 ${round(top)})` }, [
    ...panels.map((panel) => drawTitle(panel, scene) + drawVerdict(panel, scene)),
    drawColumns(scene, drawWin),
    ...panels.map((panel) => drawApplied(panel, scene)),
  ]);
}

const bottomOf = ({ y, sheet }: Scene): number => y(sheet.rows.length) - 4;

function drawTitle(panel: Panel, scene: Scene): string {
  const { slot, x, width, middle } = panel;
  const span = hasTicks(panel, scene) ? width : 2 * (middle - x);
  return (
    centred(slot.verdict.kind === "free" ? "soft" : "", { x: middle, y: -17 }, 13, slotTitleOf(slot)) +
    element("path", { class: "brace", d: `M${round(x)} -3v-4h${round(span)}v4` })
  );
}

const hasTicks = ({ slot }: Panel, { sheet }: Scene): boolean => !slot.isRest && !isProposersView(sheet);

function drawWin({ verdict: { kind, values } }: Column, index: number, scene: Scene): string {
  const frame = { x: scene.x(index) - 3, y: 1, width: scene.boxWidth + 6, height: bottomOf(scene) - 2 };
  return kind === "chosen" ? rect(`won ${hueClass(hueIn(scene, values[0]!))}`, frame, 11) : "";
}

function drawVerdict({ slot, x, width, middle }: Panel, scene: Scene): string {
  const { kind, values } = slot.verdict;
  const { main, detail } = slotFootOf(slot, scene.sheet);
  const at = { x: middle, y: bottomOf(scene) + 19 };
  const write = (className: string, y: number, size: number, words: string): string => {
    const fitting = textWidth(words, size) <= width ? size : 11;
    return centred(className, { ...at, y }, fitting, fitText(words, fitting, width + 10));
  };
  const isConflict = kind === "chosen" && values.length > 1;
  const below = write(isConflict ? "wrong" : "soft", at.y + 24, 12, detail);
  if (isConflict) return write("wrong", at.y, 14, main) + below;
  if (kind === "chosen") return stamp(main, hueIn(scene, values[0]!), at, 11) + below;
  if (kind !== "gap") return write(kind === "free" ? "soft" : "", at.y, 13, main) + below;
  const frame = { x: x + 1, y: 1, width: width - 2, height: bottomOf(scene) - 1 };
  return rect("hole", frame, 11) + wordPill("begin", main, at, 60) + below;
}

function drawApplied(panel: Panel, scene: Scene): string {
  if (!hasTicks(panel, scene)) return "";
  const { slot, x, width } = panel;
  const { y, boxHeight } = scene;
  const middle = x + width - appliedWidth / 2;
  const head = element("g", { transform: `translate(${round(middle + 4)} ${y(0) - 6}) rotate(-90)` }, [
    written("soft", { x: 0, y: 0 }, 11, "applied"),
  ]);
  const cells = slot.applied.map((applied, row) => {
    const at = { x: middle, y: y(row) + boxHeight / 2 };
    if (scene.sheet.rows[row]!.isUnseen) return "";
    if (slot.announcements?.[row]?.isWaiting && applied === null) return drawAnnouncement(at);
    if (applied === null) return rect("cell", around(at, 14, 14), 7);
    const mark = tick(hueIn(scene, applied.value), at);
    if (!applied.isUnchosen) return mark;
    return outlined("breach", around(at, appliedWidth - 2, boxHeight + 4), "", scene.width) + mark;
  });
  const rings = (slot.announcements ?? []).map((announcement, row) => {
    const { text, isWarning } = announcement?.ring ?? {};
    const frame = around({ x: middle, y: y(row) + boxHeight / 2 }, appliedWidth, boxHeight + 12);
    return text === undefined ? "" : outlined(isWarning ? "ring mistake" : "ring", frame, text, scene.width);
  });
  return head + cells.join("") + rings.join("");
}

const drawAnnouncement = ({ x, y }: Point): string =>
  element("g", { transform: `translate(${round(x)} ${round(y)}) rotate(-90)` }, [
    group("sent plain", [
      rect("lozenge", around({ x: 0, y: 0 }, 50, 20), 10),
      centred("", { x: 0, y: 0 }, 11, "chosen"),
    ]),
  ]);
