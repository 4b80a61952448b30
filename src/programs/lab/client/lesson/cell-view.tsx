import { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { type Heading, foldedTitle, withoutAnswer } from "../../../../notebook/ipynb/browser.ts";
import type { CellModel, CodeCellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { useIdle, whenIdle, useIsNear } from "../ui/hooks.ts";
import { hugeCell, isHuge } from "../../shared/cells.ts";
import { CodeCell } from "./code-cell.tsx";
import { MarkdownCell } from "./markdown-cell.tsx";
import { TextConflict } from "./notices.tsx";
import { useSignal, type ReadonlySignal } from "@preact/signals";
import type { CellProps } from "./cell-actions.tsx";
import { openingOf } from "../ui/place.ts";
import { outlineOf } from "./prose.ts";

interface Props extends CellProps {
  /** Which of the lesson's code cells this is, from 1. */
  readonly place: number;
  readonly headings: readonly Heading[];
}

interface CellViewProps extends Props {
  /** The page opens at this cell, or near it. */
  readonly isFirst: boolean;
}

/** One cell, drawn while it is near the window: editors and outputs take much memory. */
export function CellView({ cell, model, place, headings, isFirst }: CellViewProps) {
  const host = useRef<HTMLDivElement>(null);
  const height = useRef<number | undefined>(undefined);
  const hasTime = useIdle(isDrawnWhole(model));
  const isNear = useIsNear(host, !hasTime);
  const isDrawn = isFirst || isNear || hasTime || isInUse(cell, host.current);
  useLayoutEffect(() => {
    if (!isDrawn) return;
    return () => (height.current = host.current?.offsetHeight);
  }, [isDrawn]);
  return (
    <div class="cell" ref={host}>
      {isDrawn ? (
        <>
          <DrawnCell cell={cell} model={model} place={place} headings={headings} />
          <TextConflict cell={cell} model={model} />
        </>
      ) : (
        <UndrawnCell cell={cell} height={height.current} headings={headings} />
      )}
    </div>
  );
}

function DrawnCell({ cell, model, place, headings }: Props) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown));
  // Who has just pasted too much keeps the editor, to take it back.
  const isTooLong = useMemo(() => isHuge(cell.source.peek()), [cell]);
  if (error !== undefined) return <Undrawable cell={cell} why={(error as Error).message} />;
  if (isTooLong) return <HugeCell cell={cell} model={model} place={place} />;
  switch (cell.kind) {
    case "markdown":
      return <MarkdownCell cell={cell} model={model} headings={headings} />;
    case "raw":
      return <pre class="raw-cell">{cell.source}</pre>;
    case "code":
      return <CodeCell cell={cell} model={model} place={place} />;
  }
}

/** The beginning of a cell that is too long for an editor. Its code can be run, and all of its text is saved. */
function HugeCell({ cell, model, place }: Omit<Props, "headings">) {
  const text = (
    <>
      <p class="note">
        This cell has {cell.source.value.length.toLocaleString("en")} characters, too many to edit here. It
        begins:
      </p>
      <pre class="raw-cell">{beginningOf(cell.source.value)}</pre>
    </>
  );
  if (cell.kind === "code") return <CodeCell cell={cell} model={model} place={place} instead={text} />;
  return (
    <section class="prose-cell" data-cell={cell.id} tabIndex={-1} aria-label="Text">
      {text}
    </section>
  );
}

const beginningOf = (text: string): string => `${text.slice(0, 2_000)}…`;

/** A mistake of the page in one cell leaves the others as they are. */
function Undrawable({ cell, why }: Pick<Props, "cell"> & { readonly why: string }) {
  return (
    <section class="prose-cell" data-cell={cell.id} tabIndex={-1} aria-label="A cell that cannot be shown">
      <p role="alert">The page cannot show this cell ({why}). This is its text, and it is kept:</p>
      <pre class="raw-cell">{cell.source}</pre>
    </section>
  );
}

/** Somebody writes in the cell, or it asks somebody. */
function isInUse(cell: CellModel, host: HTMLElement | null): boolean {
  const isAsking = cell.kind === "code" && cell.outputs.value.question !== null;
  const isWritten = cell.kind !== "code" && cell.isEditing.value;
  return isAsking || isWritten || host?.contains(document.activeElement) === true;
}

interface UndrawnCellProps {
  readonly cell: CellModel;
  /** How high the cell was when it was drawn last; undefined if it never was. */
  readonly height: number | undefined;
  readonly headings: readonly Heading[];
}

/** A cell out of sight: its text, which the browser can search and print, and the places that links lead to. */
function UndrawnCell({ cell, height, headings }: UndrawnCellProps) {
  const isCode = cell.kind === "code";
  const whole = isCode ? codeShown(cell) : cell.shown.value;
  const text = whole.length > hugeCell ? beginningOf(whole) : isCode ? whole : withoutAnswer(whole);
  const expected = height ?? 48 + 22.4 * text.split("\n").length;
  return (
    <section
      class={isCode ? "undrawn code-cell" : "undrawn prose-cell"}
      data-cell={cell.id}
      style={{ containIntrinsicHeight: `${expected}px`, minHeight: `${height ?? 0}px` }}
    >
      {headings.map(({ slug }) => (
        <span key={slug} id={slug} />
      ))}
      <pre class={isCode ? "static-code" : undefined}>{text}</pre>
    </section>
  );
}

const codeShown = (cell: CodeCellModel): string =>
  cell.isCodeShown.value ? cell.source.value : foldedTitle(cell);

/** A lesson of so many cells is drawn whole, once the browser has time. */
const mostCells = 150;

const isDrawnWhole = (model: LessonModel): boolean => model.cells.value.length <= mostCells;

/**
 * True once all cells are drawn and have their heights: from then on the browser may pass over those out of sight. Use it
 * in the lesson, whose effects come after those of its cells.
 */
export function useAllDrawn(model: LessonModel): ReadonlySignal<boolean> {
  const isDrawn = useSignal(false);
  useEffect(() => (isDrawnWhole(model) ? whenIdle(() => (isDrawn.value = true)) : undefined), [model]);
  return isDrawn;
}

/**
 * The cells that are in the window when the lesson opens. They are drawn before anything is seen: a text must not change its
 * form while somebody reads it.
 */
export function useFirstCells(model: LessonModel): ReadonlySet<CellModel> {
  return useMemo(() => {
    const cells = model.cells.peek();
    const first = Math.max(0, placeOfFirst(cells, model.slug));
    const later = cells.slice(first);
    let height = 0;
    const last = later.findIndex((cell) => (height += leastHeightOf(cell)) > innerHeight);
    // The end of the cell before may be seen, too.
    const before = cells.slice(Math.max(0, first - 1), first);
    return new Set([...before, ...later.slice(0, last === -1 ? undefined : last + 1)]);
  }, [model]);
}

function placeOfFirst(cells: readonly CellModel[], slug: string): number {
  const opening = openingOf(slug);
  if (opening === null) return 0;
  if (opening.kind === "place") return cells.findIndex(({ id }) => id === opening.place.cell);
  const { name } = opening;
  const outline = outlineOf(cells);
  return cells.findIndex(
    (cell) =>
      [`cell:${cell.id}`, `lab:text-${cell.id}`].includes(name) ||
      outline.get(cell)?.some((heading) => heading.slug === name),
  );
}

/** In pixels: on narrow screens, and with outputs, the cell is higher. */
const leastHeightOf = ({ source }: CellModel): number =>
  source
    .peek()
    .split("\n", 1_000)
    .reduce((height, { length }) => height + 22 * Math.ceil(Math.max(1, length) / 100), 24);
