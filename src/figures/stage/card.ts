/** A node's card: its name and role, a grey plate for its disk, and then its memory. */
import type { DrawnFact, NodePicture } from "../playback/data.ts";
import { group, wrapText } from "../space-time/svg.ts";
import type { Legend, Row } from "./frame.ts";
import { bareName, describeGlyph, drawGlyph, hueOf } from "./glyphs.ts";
import { describeReport, drawReport } from "./report-card.ts";
import {
  box,
  fitted,
  moved,
  textWidth,
  written,
  minScaleOnSlide,
  type Density,
  type Rect,
  type Shape,
} from "./shapes.ts";

const nameWidth = 92;
const padding = 6;
const lineHeight = 16;
/** Rather than shrink any further, the memory moves below the disk. */
const minScaleAt = (density: Density, isText = false): number =>
  density === "slide" ? minScaleOnSlide : isText ? 0.9 : 0.7;

const parts = ["disk", "memory"] as const;
const captions = { disk: "on disk", memory: "in memory" };

interface Plate extends Rect {
  readonly part: (typeof parts)[number];
  readonly cells: readonly (Rect & Shape & { readonly fact: DrawnFact })[];
}

/** A glyph stands above its label, whereas text follows its label on a line of its own. */
function drawFact([label, glyph]: DrawnFact, isLine: boolean, maxWidth: number, legend: Legend): Shape {
  const labelWidth = textWidth(label, 11.5);
  if (isLine) {
    const lines = wrapText(describeGlyph(glyph), 12, maxWidth - labelWidth - 10);
    const shown = legend.values.find((value) => lines[0]!.startsWith(value));
    const drawn = lines.map((line, index) =>
      fitted(
        shown === undefined ? "" : `tinted ${hueOf(shown, legend)}`,
        labelWidth + 8,
        12 + index * lineHeight,
        line,
        13,
        maxWidth - labelWidth,
      ),
    );
    return {
      width: Math.min(maxWidth, labelWidth + 10 + Math.max(...lines.map((line) => textWidth(line, 13)))),
      height: lines.length * lineHeight,
      svg: written("dim", 3, 12, label, 12) + drawn.join(""),
    };
  }
  const shape = drawGlyph(glyph, legend);
  const width = Math.max(shape.width, labelWidth) + 6;
  return {
    width,
    height: 42,
    svg: moved((width - shape.width) / 2, 2, shape.svg) + written("mid dim", width / 2, 39, label, 11.5),
  };
}

const isAllText = ({ disk, memory }: NodePicture): boolean =>
  [...disk, ...memory].every(([, glyph]) => typeof glyph === "string");

function layOutPlate(
  picture: NodePicture,
  part: Plate["part"],
  maxWidth: number,
  density: Density,
  legend: Legend,
): Plate {
  const top = density === "roomy" ? 14 : 2;
  const isLine = ([, glyph]: DrawnFact): boolean =>
    typeof glyph === "string" && (isAllText(picture) || glyph.length > 12);
  const next = { x: 2, y: top };
  const size = { width: 56, height: top };
  const cells = picture[part]
    .toSorted((a, b) => Number(isLine(a)) - Number(isLine(b)))
    .map((fact) => {
      const shape = drawFact(fact, isLine(fact), maxWidth, legend);
      if (isLine(fact) || next.x + shape.width > maxWidth / minScaleAt(density))
        Object.assign(next, { x: 2, y: size.height });
      const cell = { ...shape, ...next, fact };
      next.x += shape.width + 1;
      size.width = Math.max(size.width, next.x + 1);
      size.height = Math.max(size.height, next.y + shape.height);
      return cell;
    });
  return { part, cells, x: 0, y: 0, width: size.width, height: size.height + 2 };
}

/** Arranges a node's facts, and returns the size that its card needs. */
export function layOutCard(picture: NodePicture, maxWidth: number, density: Density, legend: Legend) {
  const room = maxWidth - nameWidth - padding;
  const plates = parts
    .filter((part) => picture[part].length > 0)
    .map((part) => layOutPlate(picture, part, room, density, legend));
  const [disk, memory] = plates;
  if (disk && memory) {
    const fits = (disk.width + memory.width + 4) * minScaleAt(density, isAllText(picture)) <= room;
    plates[1] = { ...memory, ...(fits ? { x: disk.width + 4 } : { y: disk.height + 2 }) };
  }
  const width = Math.max(1, ...plates.map((plate) => plate.x + plate.width));
  const height = Math.max(0, ...plates.map((plate) => plate.y + plate.height));
  const scale = Math.min(1, room / width);
  const role = wrapText(picture.role, 11, nameWidth - 10);
  return {
    plates,
    scale,
    role,
    factsHeight: height * scale,
    width: nameWidth + width * scale + padding,
    height: Math.max(height * scale + (density === "roomy" ? 14 : 8), 28 + 12 * role.length),
  };
}

/** @returns the drawing, and the x position of what the row's note points at. */
export function drawCard(row: Row, { width, height }: Rect, density: Density, legend: Legend) {
  const name = bareName(legend.lanes[row.lane]!);
  const title = (y: number): string => fitted("bold", 10, y, name, 16, nameWidth - 8);
  if ("report" in row) {
    const { report } = row;
    const source =
      title(height / 2 - 2) + fitted("dim", 10, height / 2 + 14, `its ${report.word}`, 12.5, nameWidth - 10);
    const votes = moved(nameWidth, 0, drawReport(report, width - nameWidth - padding, legend));
    return { svg: box("outline unknown", width, height, 11) + source + votes, target: nameWidth / 2 };
  }
  const { picture, before, isUp, isYou, note } = row;
  const look = isUp ? (picture.isLeader ? "leader" : "") : "crashed";
  // On a slide, the facts reach the far corner.
  const tab = density === "slide" ? 26 : width - 26;
  const outline =
    box(`outline ${look} ${isYou ? "yours" : ""}`, width, height, 11) +
    (isYou ? box("you-tab", 32, 14, 7, tab - 16, -6) + written("mid bold inverse", tab, 4.5, "you", 12) : "");
  const role = isUp ? picture.role : "✕ down";
  if (height < 40) {
    const line = title(height / 2 + 5) + written("dim", nameWidth, height / 2 + 5, role, 12.5);
    return { svg: outline + line, target: nameWidth / 2 };
  }
  const layout = layOutCard(
    { ...picture, role: (picture.isLeader ? "★\u00a0" : "") + role },
    width,
    density,
    legend,
  );
  const top = height / 2 + (role ? 4 - 6.5 * layout.role.length : 5);
  const ink = isUp ? (picture.isLeader ? "bold" : "dim") : "bold alarm";
  const roleLines = layout.role.map((line, index) =>
    fitted(ink, 10, top + 15 + 12 * index, line, 12.5, nameWidth - 10),
  );
  const isNewRole = isUp && role !== "" && role !== before.role;
  const roleMark = isNewRole
    ? group("fresh", [box("", nameWidth - 8, 12 * roleLines.length + 4, 4, 6, top + 3)])
    : "";
  // A fact that is both on disk and in memory is judged by the one in memory.
  const blamed = layout.plates
    .flatMap((plate) => plate.cells.map((cell) => ({ cell, x: plate.x + cell.x + cell.width / 2 })))
    .findLast(({ cell }) => cell.fact[0] === note?.label);
  const plates = layout.plates.map((plate) => {
    const old = before[plate.part].map((fact) => JSON.stringify(fact));
    const cells = plate.cells.map((cell) => {
      const mark = cell === blamed?.cell ? "blamed" : old.includes(JSON.stringify(cell.fact)) ? "" : "fresh";
      return moved(
        cell.x,
        cell.y,
        mark ? group(mark, [box("", cell.width, cell.height, 5), cell.svg]) : cell.svg,
      );
    });
    const ground = plate.part === "disk" ? box("plate", plate.width, plate.height, 6) : "";
    return moved(
      plate.x,
      plate.y,
      ground +
        (density === "roomy" ? written("dim aside", 5, 11, captions[plate.part], 10.5) : "") +
        cells.join(""),
    );
  });
  const facts = moved(nameWidth, (height - layout.factsHeight) / 2, plates.join(""), layout.scale);
  return {
    svg: outline + roleMark + title(top) + roleLines.join("") + facts,
    target: blamed ? nameWidth + blamed.x * layout.scale : nameWidth / 2,
  };
}

/** The same card in words. */
export function describeCard(row: Row): string {
  if ("report" in row) return describeReport(row.report);
  const { picture, isUp, isYou } = row;
  const plates = parts.map((part) => {
    const facts = picture[part].map(([label, glyph]) => `${label} ${describeGlyph(glyph)}`);
    return facts.length > 0 && `${captions[part]}: ${facts.join("; ")}`;
  });
  return [isYou && "you", isUp ? picture.role : "is down", ...plates].filter(Boolean).join(". ");
}
