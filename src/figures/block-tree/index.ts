import { colourIndex, namesPinned, pinnedHue, spareHue } from "../hues.ts";
import type { HotStuff } from "../../protocols/hotstuff/index.ts";
import type { Run } from "../../engine/sim/index.ts";
import type { TreeFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { drawHeading, drawPage, type LegendEntry } from "../space-time/canvas.ts";
import { narrowWidth } from "../space-time/layout.ts";
import { element, fitText, group, text, tip, wrapText, type Point } from "../space-time/svg.ts";
import { treeStyle } from "../styles.ts";
import { formatCount, pluralise } from "../../text/index.ts";
import { collectBlocks, placeBlocks, describeBlock, type PlacedBlock } from "./view.ts";

export interface BlockTreeOptions {
  readonly title?: string;
  /** The last view whose blocks are drawn. Default: all views. */
  readonly to?: number;
}

/**
 * Draws the block tree at the end of a HotStuff run: which block extends which, which blocks have a quorum certificate,
 * and which replicas are locked on each block or have executed it. Each branch has its own colour.
 */
export function blockTree<S, C, R>(run: Run<HotStuff<S, C, R>>, options: BlockTreeOptions = {}): TreeFigure {
  const { title = "The block tree", to = Infinity } = options;
  const blocks = placeBlocks(collectBlocks(run, to));
  const lines = blocks.slice(1).map((block) => describeBlock(block, blocks));
  const branches = new Set(blocks.map(({ row }) => row)).size;
  const alt = `A tree of ${formatCount(blocks.length - 1, "block")} in ${formatCount(branches, "branch", "branches")}. ${lines.join(" ")}`;
  const text = [title, ...lines].join("\n");
  const draw = (layout: TreeLayout): string => drawTree(blocks, title, alt, layout);
  return displayable({ kind: "tree", title, alt, svg: draw(horizontalLayout(blocks)), text }, () =>
    draw(verticalLayout(blocks)),
  );
}

const [margin, boxHeight, gap, noteHeight] = [16, 44, 28, 18] as const;
/** The minimum width in pixels, so that the title and the legend can use the full width of a phone. */
const minWidth = 340;
/** The number of colours that branches take in turn. */
const colours = 3;

interface TreeLayout extends BlockSize {
  readonly width: number;
  /** The row of the drawing in which a block appears, counted from the top. */
  readonly lineOf: (block: PlacedBlock) => number;
  readonly x: (block: PlacedBlock) => number;
  /**
   * The SVG path from a block to its child.
   * @param next - The top of the row below the parent.
   */
  readonly link: (parent: Point, child: Point, next: number) => string;
}

/** Blocks from left to right, and a row for each branch. */
function horizontalLayout(blocks: readonly PlacedBlock[]): TreeLayout {
  const boxWidth = 92;
  const columns = Math.max(...blocks.map(({ column }) => column)) + 1;
  return {
    width: Math.max(minWidth, 2 * margin + columns * (boxWidth + gap)),
    boxWidth,
    noteWidth: boxWidth + gap - 20,
    lineOf: ({ row }) => row,
    x: ({ column }) => margin + column * (boxWidth + gap),
    link(from, to) {
      const [x1, y1, x2, y2] = [from.x + boxWidth, from.y + boxHeight / 2, to.x, to.y + boxHeight / 2];
      return y1 === y2 ? `M${x1} ${y1}L${x2} ${y2}` : `M${x1} ${y1}H${x1 + gap / 2}V${y2}H${x2}`;
    },
  };
}

/** The layout for narrow screens: chains run downwards, with branches side by side. */
function verticalLayout(blocks: readonly PlacedBlock[]): TreeLayout {
  const space = (narrowWidth - 2 * margin) / (Math.max(...blocks.map(({ row }) => row)) + 1);
  const boxWidth = Math.min(170, space - 14);
  return {
    width: narrowWidth,
    boxWidth,
    // Leaves room for the links, which run down beside the notes.
    noteWidth: boxWidth - 36,
    lineOf: ({ column }) => column,
    x: ({ row }) => margin + row * space,
    link(from, to, next) {
      const [x1, x2] = [from.x + boxWidth - 12, to.x + boxWidth - 12];
      return `M${x1} ${from.y + boxHeight}${x1 === x2 ? "" : `V${next - 12}H${x2}`}V${to.y}`;
    },
  };
}

function drawTree(blocks: readonly PlacedBlock[], title: string, alt: string, layout: TreeLayout): string {
  const { width, lineOf } = layout;
  const heading = drawHeading({ title, subtitle: undefined, legend: legendOf(blocks) }, width);
  const tops = [heading.bottom + 12];
  for (let line = 0; line <= Math.max(...blocks.map(lineOf)); line++) {
    const notes = blocks.map((block) => (lineOf(block) === line ? notesOf(block, layout).length : 0));
    tops.push(tops[line]! + boxHeight + noteHeight * Math.max(...notes) + 24);
  }
  const positionOf = (block: PlacedBlock): Point => ({ x: layout.x(block), y: tops[lineOf(block)]! });
  const links = blocks.toReversed().map((block) => {
    const parent = blocks.find(({ digest }) => digest === block.parent);
    if (parent === undefined) return "";
    const d = layout.link(positionOf(parent), positionOf(block), tops[lineOf(parent) + 1]!);
    return group(`block ${colourOf(block, blocks)}`, [element("path", { class: "link", d })]);
  });
  const drawn = blocks.map((block) => drawBlock(block, blocks, positionOf(block), layout));
  const content = [heading.svg, ...links, ...drawn];
  return drawPage({ title, alt, width, height: tops.at(-1)!, style: treeStyle, content });
}

/** The widths of a block and of the notes below it. */
interface BlockSize {
  readonly boxWidth: number;
  readonly noteWidth: number;
}

/** A command with a pinned colour passes it on to the empty blocks that follow it in its row. */
function colourOf({ row, view, isShared }: PlacedBlock, blocks: readonly PlacedBlock[]): string {
  if (isShared) return "trunk";
  if (!blocks.some(({ content }) => namesPinned(content))) return `branch${row % colours}`;
  const latest = blocks.findLast((other) => other.row === row && other.view <= view && other.content !== "");
  const hue = pinnedHue(latest?.content ?? "");
  return `branch${colourIndex(hue === -1 ? spareHue(row) : hue)}`;
}

function drawBlock(
  block: PlacedBlock,
  blocks: readonly PlacedBlock[],
  { x, y }: Point,
  size: BlockSize,
): string {
  const { boxWidth } = size;
  const { view, content, isCertified } = block;
  const middle = x + boxWidth / 2;
  const isGenesis = view === 0;
  const name = isGenesis ? "genesis" : `block ${view}`;
  const inside = isGenesis ? "" : content === "" ? "empty" : content;
  return group(`m block ${colourOf(block, blocks)}`, [
    tip(describeBlock(block, blocks)),
    element("rect", {
      class: isCertified || isGenesis ? "box" : "box open",
      x,
      y,
      width: boxWidth,
      height: boxHeight,
      rx: 5,
    }),
    text("what", middle, y + (isGenesis ? 27 : 19), name),
    text("inside", middle, y + 36, fitText(inside, 13, boxWidth - 12)),
    isCertified ? drawCertificate(x + boxWidth, y + boxHeight / 2) : "",
    ...notesOf(block, size).map(({ icon, words }, index) => {
      const below = y + boxHeight + noteHeight * (index + 1);
      return (icon === null ? "" : icons[icon](x + 6, below - 4)) + text("words", x + 16, below, words);
    }),
  ]);
}

type Icon = "lock" | "executed";

interface Note {
  /** Only the first line of a note has an icon. */
  readonly icon: Icon | null;
  readonly words: string;
}

function notesOf(
  { isCertified, votes, locked, executed }: PlacedBlock,
  { noteWidth }: BlockSize,
): readonly Note[] {
  const note = (icon: Icon | null, names: readonly string[], before = ""): readonly Note[] =>
    names.length === 0
      ? []
      : wrapText(before + names.join(", "), 13, noteWidth).map((words, index) => ({
          icon: index === 0 ? icon : null,
          words,
        }));
  return [
    ...(isCertified ? [] : note(null, votes, `${pluralise(votes.length, "vote")}: `)),
    ...note("lock", locked),
    ...note("executed", executed),
  ];
}

const drawCertificate = (x: number, y: number): string =>
  element("circle", { class: "seal", cx: x, cy: y, r: 7.5 }) +
  element("path", { class: "tick", d: `M${x - 3.5} ${y}l2.5 3l4.5 -5.5` });

const icons: Readonly<Record<Icon, (x: number, y: number) => string>> = {
  lock: (x, y) =>
    element("path", { class: "bow", d: `M${x - 2.5} ${y - 1}v-2a2.5 2.5 0 0 1 5 0v2` }) +
    element("rect", { class: "sign", x: x - 4.5, y: y - 1, width: 9, height: 6, rx: 1 }),
  executed: (x, y) => element("path", { class: "sign", d: `M${x - 4} ${y - 4}l8 4l-8 4Z` }),
};

function legendOf(blocks: readonly PlacedBlock[]): readonly LegendEntry[] {
  const entries = [
    [blocks.some(({ isCertified }) => isCertified), drawCertificate, "has a certificate"],
    [blocks.some(({ locked }) => locked.length > 0), icons.lock, "locked on this block"],
    [blocks.some(({ executed }) => executed.length > 0), icons.executed, "executed this block"],
  ] as const;
  return entries.flatMap(([isPresent, draw, words]) =>
    isPresent ? { sample: group("block trunk", [draw(16, 0)]), words } : [],
  );
}
