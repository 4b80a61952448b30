import { useLayoutEffect, useRef } from "preact/hooks";
import { signal } from "@preact/signals";
import type { Spoilers } from "../question/spoilers.ts";
import { escapeRegExp } from "../../../text/index.ts";
import { cellElement, editorOf, select } from "./focus.ts";
import { isComposing } from "./keys.ts";
import type { CellModel } from "../model/cell.ts";
import { Button } from "../ui/controls.tsx";

/** The search field, with buttons for stepping through the matches. */
export function FindBar({ find }: { readonly find: Find }) {
  return find.isOpen.value ? <OpenBar find={find} /> : null;
}

function OpenBar({ find }: { readonly find: Find }) {
  const input = useRef<HTMLInputElement>(null);
  // A layout effect moves the focus before the next keystroke, which is meant for this field.
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
    if (find.text.peek() !== "") find.search(find.text.peek());
  }, []);
  const press = (event: KeyboardEvent) => {
    if (isComposing(event) || (event.key !== "Enter" && event.key !== "Escape")) return;
    event.preventDefault();
    if (event.key === "Escape") find.close();
    else find.step(event.shiftKey ? -1 : 1);
  };
  const { length } = find.matches.value;
  const position = length === 0 ? "not found" : `${find.current.value + 1} of ${length}`;
  return (
    <search class="find">
      <input
        ref={input}
        type="text"
        aria-label="Find in the lesson"
        placeholder="Find in the lesson"
        value={find.text.value}
        onInput={(event) => find.search(event.currentTarget.value)}
        onKeyDown={press}
        spellcheck={false}
      />
      <span class="count" role="status">
        {find.text.value === "" ? "" : position}
      </span>
      <Button onClick={() => find.step(-1)} aria-label="Previous match">
        ↑
      </Button>
      <Button onClick={() => find.step(1)} aria-label="Next match">
        ↓
      </Button>
      <Button onClick={() => find.close()} aria-label="Close">
        ✕
      </Button>
    </search>
  );
}

/** Searches the whole lesson, except for spoilers. The browser's own search would miss whatever is not rendered. */
export class Find {
  readonly isOpen = signal(false);
  readonly text = signal("");
  readonly matches = signal<readonly Match[]>([]);
  /** The index of the current match. */
  readonly current = signal(0);
  readonly #spoilers: Spoilers;

  constructor(spoilers: Spoilers) {
    this.#spoilers = spoilers;
  }

  open(): void {
    this.isOpen.value = true;
  }

  /** Searches for a text, staying on the current match if it still matches and going to the first otherwise. */
  search(text: string): void {
    const before = this.#match;
    this.text.value = text;
    this.matches.value = findIn(this.#spoilers.visibleCells, text);
    const same = this.matches
      .peek()
      .findIndex(
        ({ cell, part, from }) => cell === before?.cell && part === before.part && from === before.from,
      );
    this.current.value = Math.max(0, same);
    this.#show();
  }

  /** Moves to the next or previous match. It searches again, since the cells may have changed. */
  step(by: 1 | -1): void {
    this.matches.value = findIn(this.#spoilers.visibleCells, this.text.peek());
    const { length } = this.matches.peek();
    if (length > 0) this.current.value = (this.current.peek() + by + length) % length;
    this.#show();
  }

  /** Closes the bar and selects the cell with the current match. */
  close(): void {
    const match = this.#match;
    this.isOpen.value = false;
    hide();
    if (match) select(match.cell.id);
  }

  get #match(): Match | undefined {
    return this.matches.peek()[this.current.peek()];
  }

  #show(): void {
    const match = this.#match;
    if (match) show(match, () => this.isOpen.peek() && this.#match === match);
    else hide();
  }
}

/** The name of the highlight in the style sheet. */
const highlight = "found";
/** How many frames to wait for a distant cell to render after scrolling to it. */
const framesToWait = 30;

/** Scrolls to a match and highlights it, unless it is superseded before its cell has rendered. */
function show(match: Match, isWanted: () => boolean, frames = framesToWait): void {
  if (!isWanted()) return;
  const range = rangeOf(match);
  if (!range && frames > 0) {
    cellElement(match.cell.id)?.scrollIntoView({ block: "nearest" });
    requestAnimationFrame(() => show(match, isWanted, frames - 1));
    return;
  }
  if (!range) return;
  range.startContainer.parentElement?.scrollIntoView({ block: "center", inline: "nearest" });
  // Browsers without the CSS Custom Highlight API only scroll.
  if ("highlights" in CSS) CSS.highlights.set(highlight, new Highlight(range));
}

function hide(): void {
  if ("highlights" in CSS) CSS.highlights.delete(highlight);
}

/** The match as a DOM range, or null if it is not rendered yet. */
function rangeOf({ cell, part, from, to }: Match): Range | null {
  if (part !== "code") return rangeIn(shownPart(cell, part), from, to);
  if (cell.kind === "code") cell.isCodeShown.value = true;
  const view = editorOf(cell.id);
  if (!view) return null;
  // Select the match, so that editing starts there.
  view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
  return view.visibleRanges.some((seen) => seen.from <= from && to <= seen.to)
    ? between(view.domAtPos(from), view.domAtPos(to))
    : null;
}

interface Point {
  readonly node: Node;
  readonly offset: number;
}

function rangeIn(part: Element | null, from: number, to: number): Range | null {
  const start = part && pointAt(part, from, true);
  const end = part && pointAt(part, to, false);
  return start && end ? between(start, end) : null;
}

/** The DOM position of a text offset. @param isStart whether to prefer the later text node at a boundary. */
function pointAt(part: Element, at: number, isStart: boolean): Point | null {
  const texts = document.createTreeWalker(part, NodeFilter.SHOW_TEXT);
  let before = 0;
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const { length } = node.textContent ?? "";
    if (isStart ? at < before + length : at <= before + length) return { node, offset: at - before };
    before += length;
  }
  return null;
}

function between(start: Point, end: Point): Range {
  const range = document.createRange();
  range.setStart(start.node, start.offset);
  range.setEnd(end.node, end.offset);
  return range;
}

type ShownPart = "prose" | "outputs";

/** One occurrence of the search text. */
interface Match {
  readonly cell: CellModel;
  /** What the offsets refer to: the cell's source, its rendered text or its outputs. */
  readonly part: "code" | ShownPart;
  readonly from: number;
  readonly to: number;
}

/** Converts full-width letters, digits, punctuation and spaces to ASCII. Unlike full normalisation, it preserves offsets. */
const toHalfWidth = (text: string): string =>
  text.replaceAll(/[\u3000\uFF01-\uFF5E]/g, (wide) => wide.normalize("NFKC"));

/** All matches in the lesson, in order, ignoring case and character width. */
function findIn(cells: readonly CellModel[], text: string): readonly Match[] {
  if (text === "") return [];
  const pattern = new RegExp(escapeRegExp(toHalfWidth(text)), "giu");
  return cells.flatMap((cell) =>
    partsOf(cell).flatMap(([part, content]) =>
      [...toHalfWidth(content).matchAll(pattern)].map(({ 0: { length }, index }) => ({
        cell,
        part,
        from: index,
        to: index + length,
      })),
    ),
  );
}

/** The element for that part of the cell, or null if it is not rendered. */
const shownPart = ({ id }: CellModel, part: ShownPart): Element | null =>
  cellElement(id)?.querySelector(
    part === "outputs" ? ":scope > .results > .outputs" : ":scope > :first-child",
  ) ?? null;

/** The searchable texts of a cell. Code comes from the model, because editors only render their visible lines. */
function partsOf(cell: CellModel): readonly (readonly [Match["part"], string])[] {
  const shown = (part: ShownPart): string => shownPart(cell, part)?.textContent ?? "";
  if (cell.kind === "code") {
    return [
      ["code", cell.source.peek()],
      ["outputs", shown("outputs")],
    ];
  }
  return cell.isEditing.peek() ? [["code", cell.source.peek()]] : [["prose", shown("prose")]];
}
