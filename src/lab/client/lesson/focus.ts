import type { EditorView } from "@codemirror/view";
import { editors, loadEditors } from "../editor/lazy.ts";
import type { CellModel } from "../model/cell.ts";
import { playersIn } from "../outputs/isolated-html.tsx";
import { stepForward } from "../player/mount.tsx";
import { headerHeight, onUserInput } from "../ui/reading-position.ts";
import { focusOf } from "./keys.ts";

/** How many frames to wait for a cell to render after scrolling to it. */
const framesToWait = 30;
/** How many frames to wait for an editor, which can take a while on a slow machine. Keystrokes are buffered meanwhile. */
const framesForEditor = 600;

type FindPart = (cell: HTMLElement) => HTMLElement | null;

/** Numbers the focus requests, so that a new one cancels any that is still waiting. */
let latest = 0;

type ScrollMode = "scroll" | "stay";

/**
 * Focuses a cell's editor as soon as it exists. Keystrokes are buffered until then, and replayed into it.
 *
 * @param scrollMode `stay` prevents scrolling.
 */
export function focusEditor(id: string, scrollMode: ScrollMode = "scroll"): void {
  startBuffering();
  const find = () => editorOf(id)?.contentDOM ?? null;
  const write = (): void =>
    focusPart(id, find, { arrived: typeBufferedKeys, frames: framesForEditor, scrollMode });
  if (editors.peek() !== null) return write();
  const request = ++latest;
  const ifLatest = (go: () => void) => () => void (request === latest && go());
  // A failure to load is reported by `reportMissingChunks`.
  loadEditors().then(ifLatest(write), ifLatest(dropBufferedKeys));
}

/** Focuses the cell itself (command mode). */
export function select(id: string, scrollMode: ScrollMode = "scroll"): void {
  focusPart(id, (cell) => (cell.classList.contains("undrawn") ? null : cell), { scrollMode });
}

/** Focuses the choices of a question. */
export function focusChoices(id: string): void {
  focusPart(id, (cell) => cell.querySelector(":checked") ?? cell.querySelector("input[type=radio]"));
}

/** Focuses an element in a cell, retrying for up to `frames` frames until it exists, and then calls `arrived`. */
function focusPart(
  id: string,
  find: FindPart,
  { arrived = dropBufferedKeys, frames = framesToWait, scrollMode = "scroll" } = {},
): void {
  const request = ++latest;
  const attempt = (frame: number): void => {
    const cell = cellElement(id);
    const part = cell && find(cell);
    // Focus synchronously if possible, so that the next keystroke goes there.
    part?.focus({ preventScroll: true });
    // Stop scrolling after a while, since the reader may have moved on.
    if (scrollMode === "scroll" && frame <= framesToWait) cell?.scrollIntoView({ block: "nearest" });
    if (part) arrived();
    // Check again whether or not the element was found. A newly added cell renders within a microtask, and a changed cell
    // may be rendered again, which replaces the element that has just been focused.
    const later = !part && frame === 0 ? queueMicrotask : requestAnimationFrame;
    later(() => {
      if (request !== latest || part?.isConnected) return;
      if (frame < (cell ? frames : framesToWait)) attempt(frame + 1);
      else dropBufferedKeys();
    });
  };
  attempt(0);
}

export const cellElement = (id: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`[data-cell="${CSS.escape(id)}"]`);

/** The cell's editor, or null if it has none or is not rendered. */
export function editorOf(id: string): EditorView | null {
  const editor = cellElement(id)?.querySelector<HTMLElement>(".cm-editor");
  return (editor && editors.peek()?.viewAt(editor)) ?? null;
}

/**
 * Steps forward in this cell's player. If it has none, the previous cell's player is used, because Shift-Enter moves the
 * selection past the cell that it runs.
 */
export function stepThroughRun(cells: readonly CellModel[], cell: CellModel): void {
  const index = cells.indexOf(cell);
  for (const { id } of [cell, ...cells.slice(Math.max(0, index - 1), index)]) {
    const run = [...(cellElement(id)?.querySelectorAll(".of-course") ?? [])].flatMap(playersIn).at(0);
    if (run === undefined) continue;
    stepForward(run);
    return;
  }
}

/** The cell that contains the focus. */
export function focusedCell(cells: readonly CellModel[]): CellModel | null {
  const id = document.activeElement?.closest<HTMLElement>("[data-cell]")?.dataset["cell"];
  return cells.find((cell) => cell.id === id) ?? null;
}

/** The first cell that starts below the header, or else the last cell. */
export function cellInWindow(cells: readonly CellModel[]): CellModel | null {
  const edge = 100;
  const isBelow = ({ id }: CellModel): boolean =>
    (cellElement(id)?.getBoundingClientRect().top ?? -1) >= edge;
  return cells.find(isBelow) ?? cells.at(-1) ?? null;
}

/** How long to keep scrolling a cell's output into view. */
const timeoutMs = 20_000;
/** The space to leave below the output, in pixels, so that the start of the next cell and its cursor are visible. */
const margin = 110;

let release: (() => void) | null = null;

/** Keeps a cell's growing output in view, without scrolling past its top. Any user input stops it. */
export function showResult(id: string): void {
  release?.();
  const cell = cellElement(id);
  if (cell === null) return;
  const shown = new AbortController();
  const observer = new ResizeObserver(() => {
    const { top, bottom } = (cell.querySelector(".outputs") ?? cell).getBoundingClientRect();
    const hidden = bottom + margin - innerHeight;
    const room = top - headerHeight();
    if (hidden > 0 && room > 0) scrollBy({ top: Math.min(hidden, room), behavior: "instant" });
  });
  const timer = setTimeout(() => release?.(), timeoutMs);
  release = (): void => {
    release = null;
    clearTimeout(timer);
    observer.disconnect();
    shown.abort();
  };
  observer.observe(cell);
  onUserInput(release, shown.signal);
}

/**
 * The keystrokes and pasted strings received while waiting for an editor. They are replayed in order once it has the
 * focus.
 */
const buffered: (KeyboardEvent | string)[] = [];
let isBuffering = false;

/** Starts buffering for an editor, discarding any input for a previous one that never appeared. */
function startBuffering(): void {
  if (isBuffering) buffered.length = 0;
  isBuffering = true;
}

/** Stops waiting for an editor, and discards its input. */
function dropBufferedKeys(): void {
  if (isBuffering) buffered.length = 0;
  isBuffering = false;
}

/** Replays the buffered input into the editor that now has the focus. */
function typeBufferedKeys(): void {
  isBuffering = false;
  // A replayed key may move on to another editor that is not ready yet. The remaining input then waits for that one.
  while (buffered.length > 0 && !isWaiting()) type(buffered.shift()!);
}

const isWaiting = (): boolean => isBuffering;

/** The keys that are buffered. Others, such as F5, are left to the browser. */
const keysOfEditors = /^(?:.|Enter|Tab|Escape|Backspace|Delete|Home|End|Arrow\w+)$/u;

/** @returns whether the key was captured for an editor that is still loading. */
export function bufferKey(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, target } = event;
  const isShortcut = (ctrlKey || metaKey) && key !== "Enter" && !event.getModifierState("AltGraph");
  if (!isBuffering || isShortcut || !keysOfEditors.test(key) || focusOf(target) === "field") return false;
  // Ignore auto-repeat, as when Enter is held down too long.
  if (!event.repeat) buffered.push(event);
  return true;
}

/** Buffers pasted text for an editor that is still loading. @returns whether it did. */
export function bufferPaste({ clipboardData, target }: ClipboardEvent): boolean {
  if (!isBuffering || focusOf(target) === "field") return false;
  buffered.push(clipboardData?.getData("text/plain") ?? "");
  return true;
}

function type(input: KeyboardEvent | string): void {
  const index = document.activeElement ?? document.body;
  const isText = typeof input === "string";
  // Dispatch the key first, so that shortcuts and the editor's key bindings can handle it.
  if (!isText && !index.dispatchEvent(new KeyboardEvent("keydown", input))) return;
  const text = isText ? input : input.key.length === 1 ? input.key : "";
  const element = index.closest<HTMLElement>(".cm-editor");
  const editor = element && editors.peek()?.viewAt(element);
  if (editor && text !== "") editors.peek()?.typeText(editor, text);
}
