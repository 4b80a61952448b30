import { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { type Heading, foldedTitle, withoutAnswer } from "../../../kernel/ipynb/browser.ts";
import type { CellModel, CodeCellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { useIdle, whenIdle, useIsNear, useListeners } from "../ui/hooks.ts";
import { maxCellLength, isHuge, replacedPrefix } from "../../shared/cells.ts";
import { isPrinting } from "../outputs/printing.ts";
import { shownOutputs } from "../model/stored.ts";
import { mayLoadLate } from "../outputs/parse.ts";
import { CodeCell } from "./code-cell.tsx";
import { MarkdownCell } from "./markdown-cell.tsx";
import { ReplacedCell } from "./replaced-cell.tsx";
import { computed, untracked, useComputed, useSignal, type ReadonlySignal } from "@preact/signals";
import type { CellProps } from "./cell-actions.tsx";
import { initialPosition } from "../ui/reading-position.ts";
import { focusOf } from "./keys.ts";
import { outlineOf } from "./prose.ts";
import { visibleText, type HiddenPart } from "../../shared/spoilers.ts";
import { SpoilerNotice } from "../question/spoiler-notice.tsx";
import type { Spoilers } from "../question/spoilers.ts";

interface Props extends CellProps {
  /** The cell's one-based position among the lesson's code cells. */
  readonly position: number;
  readonly headings: readonly Heading[];
  readonly hidden: HiddenPart | null;
}

interface CellViewProps extends Omit<Props, "hidden"> {
  readonly spoilers: Spoilers;
  /** Whether the cell must be rendered without waiting, such as one that is in the viewport when the page opens. */
  readonly isUrgent: boolean;
  readonly figureCells: ReadonlySignal<ReadonlySet<CellModel>>;
}

/** One cell, rendered lazily, because editors and outputs use a lot of memory. */
export function CellView({
  cell,
  model,
  position,
  headings,
  isUrgent,
  figureCells,
  spoilers,
}: CellViewProps) {
  const hidden = useComputed(() => spoilers.partOf(cell)).value;
  const open = useComputed(() => spoilers.endingAt(cell)).value;
  const isSelected = useComputed(() => model.edits.selectedWith(cell).length > 1).value;
  const host = useRef<HTMLDivElement>(null);
  const height = useRef<number | undefined>(undefined);
  const hasFigure = useComputed(() => figureCells.value.has(cell)).value;
  const isIdle = useIdle(rendersEagerly(model) || hasFigure);
  const isNear = useIsNear(host, !isIdle);
  const isDrawn = isUrgent || isNear || isIdle || isPrinting.value || isInUse(cell, host.current);
  useLayoutEffect(() => {
    if (!isDrawn) return;
    return () => (height.current = host.current?.offsetHeight);
  }, [isDrawn]);
  const notice = open && <SpoilerNotice cell={open} model={model} />;
  // The id lets a reading position within hidden text still be found.
  if (hidden === "all")
    return (
      <div class="cell" ref={host}>
        <div data-cell={cell.id} />
        {notice}
      </div>
    );
  return (
    <div class={isSelected ? "cell selected" : "cell"} ref={host}>
      {hidden === "lead" && notice}
      {isDrawn ? (
        <RenderedCell cell={cell} model={model} position={position} headings={headings} hidden={hidden} />
      ) : (
        <CellPlaceholder cell={cell} height={height.current} headings={headings} hidden={hidden} />
      )}
      {hidden !== "lead" && notice}
    </div>
  );
}

function RenderedCell({ cell, model, position, headings, hidden }: Props) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown));
  // Computed only once, so that a learner who pastes too much keeps the editor and can undo it.
  const isTooLong = useMemo(() => isHuge(cell.source.peek()), [cell]);
  if (error !== undefined) return <CellError cell={cell} why={(error as Error).message} />;
  if (isTooLong) return <HugeCell cell={cell} model={model} position={position} hidden={hidden} />;
  switch (cell.kind) {
    case "markdown":
      return <MarkdownCell cell={cell} model={model} headings={headings} hidden={hidden} />;
    case "raw":
      if (cell.id.startsWith(replacedPrefix)) return <ReplacedCell cell={cell} model={model} />;
      return <pre class="raw-cell">{cell.source}</pre>;
    case "code":
      return <CodeCell cell={cell} model={model} position={position} hidesOutputs={hidden === "outputs"} />;
  }
}

/** Shows the beginning of a cell that is too long to edit. It can still be run, and its full text is saved. */
function HugeCell({ cell, model, position, hidden }: Omit<Props, "headings">) {
  const text = (
    <>
      <p class="note">
        This cell has {cell.source.value.length.toLocaleString("en")} characters, too many to edit here. It
        begins:
      </p>
      <pre class="raw-cell">{beginningOf(cell.source.value)}</pre>
    </>
  );
  if (cell.kind === "code")
    return (
      <CodeCell
        cell={cell}
        model={model}
        position={position}
        hidesOutputs={hidden === "outputs"}
        instead={text}
      />
    );
  return (
    <section class="prose-cell" data-cell={cell.id} tabIndex={-1} aria-label="Text">
      {text}
    </section>
  );
}

const beginningOf = (text: string): string => `${text.slice(0, 2_000)}…`;

/** The fallback for a cell that threw while rendering, which leaves the other cells working. */
function CellError({ cell, why }: Pick<Props, "cell"> & { readonly why: string }) {
  return (
    <section class="prose-cell" data-cell={cell.id} tabIndex={-1} aria-label="A cell that cannot be shown">
      <p role="alert">This cell could not be rendered ({why}). Its source is intact:</p>
      <pre class="raw-cell">{cell.source}</pre>
    </section>
  );
}

/** Whether the cell has the focus, is being edited or is waiting for input. */
function isInUse(cell: CellModel, host: HTMLElement | null): boolean {
  const isAsking = cell.kind === "code" && cell.outputs.value.question !== null;
  const isEditing = cell.kind !== "code" && cell.isEditing.value;
  return isAsking || isEditing || host?.contains(document.activeElement) === true;
}

interface PlaceholderProps extends Pick<Props, "cell" | "headings" | "hidden"> {
  /** The cell's height when it was last rendered, if it ever was. */
  readonly height: number | undefined;
}

/** The placeholder for an off-screen cell: its plain text, for searching, and the anchors of its headings. */
function CellPlaceholder({ cell, height, headings, hidden }: PlaceholderProps) {
  const isCode = cell.kind === "code";
  const whole = isCode ? codeShown(cell) : visibleText(cell.shown.value, hidden);
  const text = whole.length > maxCellLength ? beginningOf(whole) : isCode ? whole : withoutAnswer(whole);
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

/** Lessons with up to this many cells are rendered completely when the browser is idle. */
const maxEagerCells = 150;

const rendersEagerly = (model: LessonModel): boolean => model.cells.value.length <= maxEagerCells;

/** The cells of a longer notebook that are rendered ahead all the same, because printing cannot wait for what they load. */
export function useFigureCells(model: LessonModel): ReadonlySignal<ReadonlySet<CellModel>> {
  const hasFigure = (cell: CellModel): boolean =>
    cell.kind === "code" && shownOutputs(cell).some(mayLoadLate);
  const hasFormulaOrImage = (cell: CellModel): boolean =>
    cell.kind === "markdown" && /\$|\\begin|!\[|<img/.test(cell.source.peek());
  const first = (matches: (cell: CellModel) => boolean) =>
    model.cells.value.filter(matches).slice(0, maxEagerCells);
  const find = () => (rendersEagerly(model) ? [] : [...first(hasFigure), ...first(hasFormulaOrImage)]);
  return useMemo(() => computed(() => new Set(find())), [model]);
}

/**
 * Becomes true once all cells have been rendered and laid out with their stored outputs, after which the browser may skip
 * laying out those that are off screen. Call it from the lesson's component: that component's effects run after those of its cells, so this task
 * enters the idle queue behind theirs.
 */
export function useAllDrawn(model: LessonModel, hasOutputs: boolean): ReadonlySignal<boolean> {
  const isDrawn = useSignal(false);
  useEffect(
    () => (hasOutputs && rendersEagerly(model) ? whenIdle(() => (isDrawn.value = true)) : undefined),
    [model, hasOutputs],
  );
  return isDrawn;
}

/**
 * Whether the reader has moved the focus with Tab, which needs all cells at once: a placeholder has no controls, so Tab would
 * skip it, and the idle queue renders nothing while keys are being pressed.
 */
export function useHasTabbed(model: LessonModel): boolean {
  const hasTabbed = useSignal(false);
  const onKey = ({ key, target }: KeyboardEvent): void => {
    if (key === "Tab" && focusOf(target) !== "editor") hasTabbed.value = true;
  };
  useListeners((signal) => addEventListener("keydown", onKey, { signal }), [model]);
  return hasTabbed.value && rendersEagerly(model);
}

/**
 * The cells in the viewport when the lesson opens. They are rendered before the first paint, so that text does not
 * change its appearance while it is being read.
 */
export function useFirstCells(model: LessonModel, spoilers: Spoilers): ReadonlySet<CellModel> {
  return useMemo(() => {
    const cells = model.cells.peek();
    const first = Math.max(0, indexOfFirst(cells, model.slug));
    const later = cells.slice(first).filter((cell) => untracked(() => spoilers.partOf(cell)) !== "all");
    let height = 0;
    const last = later.findIndex((cell) => (height += minHeightOf(cell)) > innerHeight);
    // The end of the previous cell may be visible too.
    const before = cells.slice(Math.max(0, first - 1), first);
    return new Set([...before, ...later.slice(0, last === -1 ? undefined : last + 1)]);
  }, [model]);
}

function indexOfFirst(cells: readonly CellModel[], slug: string): number {
  const opening = initialPosition(slug);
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

/** A low estimate of the cell's height in pixels. Outputs and narrow screens make it taller. */
const minHeightOf = ({ source }: CellModel): number =>
  source
    .peek()
    .split("\n", 1_000)
    .reduce((height, { length }) => height + 22 * Math.ceil(Math.max(1, length) / 100), 24);
