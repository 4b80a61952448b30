import { sectionAt } from "../address.ts";
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { signal } from "@preact/signals";
import { nullable, number, object, string } from "valibot";
import { storeJson, loadJson } from "../model/browser-store.ts";
import type { CourseLocation } from "../../host/room.ts";
import { useListeners } from "./hooks.ts";
import { onLeaving, positionInHistory, saveInHistory, type ReadingPosition } from "./tab-history.ts";

/** Where a page opens: at a saved reading position, or at the section named in its URL. */
type Opening =
  | { readonly kind: "place"; readonly place: ReadingPosition }
  | { readonly kind: "section"; readonly name: string };

const keyOf = (name: string): string => `paxoslab:place:${name}`;

const positionSchema = object({ cell: nullable(string()), below: number() });

/**
 * Picks the initial position: the one in the history entry, or else the URL's fragment, or else that of the last visit.
 *
 * @param name the page's key for the position of the last visit, or null to ignore that position.
 */
export function initialPosition(name: string | null): Opening | null {
  const position = positionInHistory();
  if (position) return { kind: "place", place: position };
  const section = sectionAt(location.hash);
  if (section !== null) return { kind: "section", name: section };
  const left = name === null ? null : storedPosition(name);
  return left === null ? null : { kind: "place", place: left };
}

/** The reading position stored for a page, or null if there is none. */
export const storedPosition = (name: string): ReadingPosition | null => loadJson(keyOf(name), positionSchema);

/** A page counts as fully rendered once its height has been stable for this long. */
const settledAfterMs = 5_000;
/** The position is saved after this long without scrolling. */
const saveAfterMs = 150;

let restoredY: number | null = null;

/** Whether the current scroll position was set by this module rather than by the reader. */
const isRestoredPosition = (): boolean => scrollY === restoredY;

/** Saves and restores the reading position: in the tab's history for Back, Forward and reload, and in `localStorage`. */
class PositionTracker {
  readonly #page: HTMLElement;
  readonly #name: string | null;
  readonly #path = location.pathname;
  readonly #ended = new AbortController();
  #release: (() => void) | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param name the key under which the position is stored for the next visit, or null not to store it. */
  constructor(page: HTMLElement, name: string | null) {
    this.#page = page;
    this.#name = name;
    // The browser would restore the position before the page has grown to its full height.
    history.scrollRestoration = "manual";
    const { signal } = this.#ended;
    addEventListener("scroll", () => this.#scrolled(), { signal, passive: true });
    addEventListener("popstate", () => this.#open(null), { signal });
    onLeaving(() => this.#leave(), signal);
    this.#open(name);
  }

  stop(): void {
    this.#ended.abort();
    this.#release?.();
    clearTimeout(this.#timer);
  }

  #open(name: string | null): void {
    clearTimeout(this.#timer);
    const opening = initialPosition(name);
    if (opening === null) return;
    this.#hold(() => (opening.kind === "place" ? topOf(opening.place) : topOfSection(opening.name)));
  }

  /** Pins the scroll position while the cells above it render, until the first user input. */
  #hold(find: () => number | null): void {
    this.#release?.();
    const go = (): void => {
      const top = find();
      if (top === null) return;
      scrollTo({ top, behavior: "instant" });
      restoredY = scrollY;
      // The position assumes that the top bars are visible.
      delete document.documentElement.dataset["bars"];
    };
    const held = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const release = (): void => {
      restoredY = null;
      observer.disconnect();
      clearTimeout(timer);
      held.abort();
      this.#release = null;
    };
    const observer = new ResizeObserver(() => {
      go();
      clearTimeout(timer);
      timer = setTimeout(release, settledAfterMs);
    });
    observer.observe(this.#page);
    onUserInput(release, held.signal);
    this.#release = release;
  }

  #scrolled(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      // Ignore scrolling caused by this class or by navigation to another page.
      if (this.#release || location.pathname !== this.#path) return;
      const position = currentPosition(this.#page);
      saveInHistory(position);
      if (this.#name !== null) storeJson(keyOf(this.#name), position);
    }, saveAfterMs);
  }

  /** The entry lacks the position if the reader has not scrolled since the page opened, or has only just done so. */
  #leave(): void {
    if (location.pathname === this.#path) saveInHistory(currentPosition(this.#page));
  }
}

/**
 * Calls `act` when the reader scrolls, clicks or presses a key. It uses the capture phase, because shortcuts stop
 * propagation.
 */
export function onUserInput(act: () => void, signal: AbortSignal): void {
  for (const eventType of ["wheel", "touchstart", "pointerdown", "keydown"])
    addEventListener(eventType, act, { signal, passive: true, capture: true });
}

/** The height of the sticky bars, in pixels. Link targets are scrolled to just below them. */
export const headerHeight = (): number =>
  parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;

/** The current reading position. */
function currentPosition(page: HTMLElement): ReadingPosition {
  const edge = headerHeight();
  for (const part of page.querySelectorAll<HTMLElement>("[data-cell]")) {
    const { top, bottom } = part.getBoundingClientRect();
    if (bottom <= edge) continue;
    // The reader is still in the page's header, above the first cell.
    if (top > edge && scrollY < edge) break;
    return { cell: part.dataset["cell"] ?? null, below: Math.round(edge - top) };
  }
  return { cell: null, below: Math.round(scrollY) };
}

function topOf({ cell, below }: ReadingPosition): number | null {
  if (cell === null) return below;
  const part = document.querySelector(`[data-cell="${CSS.escape(cell)}"]`);
  return part && part.getBoundingClientRect().top + scrollY - headerHeight() + below;
}

/** The scroll position of an anchor. `cell:…` names a cell, and anything else an element. */
function topOfSection(name: string): number | null {
  if (name.startsWith("cell:")) return topOf({ cell: name.slice("cell:".length), below: 0 });
  const target =
    document.getElementById(name) ??
    document.querySelector(`a[name="${CSS.escape(name)}"]`) ??
    headingLike(name);
  return target && target.getBoundingClientRect().top + scrollY - headerHeight();
}

/** Finds a heading by the letters and digits of its id, since a cell has no anchors in Jupyter's form until it is drawn. */
function headingLike(name: string): Element | null {
  const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  const wanted = lettersOf(name);
  const headings = document.querySelectorAll(".undrawn > [id], .prose > [id]");
  return [...headings].find(({ id }) => lettersOf(id) === wanted) ?? null;
}

/**
 * Restores the reading position in the prerendered text, unless the reader has already scrolled, and then tracks it.
 *
 * @returns a function to call when the text is removed.
 */
export function trackPositionIn(text: HTMLElement, name: string): () => void {
  if (scrollY > 0) saveInHistory(currentPosition(text));
  const keeper = new PositionTracker(text, name);
  return () => keeper.stop();
}

/**
 * Restores and tracks the reading position.
 * @param name the key under which the position is stored for the next visit. If null, that visit starts at the top.
 */
export function useReadingPosition(page: RefObject<HTMLElement | null>, name: string | null): void {
  // A layout effect scrolls before the first paint, so the page does not visibly jump.
  useLayoutEffect(() => {
    if (!page.current) return;
    const keeper = new PositionTracker(page.current, name);
    return () => keeper.stop();
  }, [name]);
}

/** The section or exercise that the learner is viewing, or null on other pages. */
export const currentLocation = signal<CourseLocation | null>(null);

/** How many pixels the reader has to scroll in one direction before the top bars react. */
const scrollThresholdPx = 12;

/**
 * Hides the top bars while the reader scrolls down, and shows them on the way up. It sets `data-bars` on the root
 * element for the style sheet, which keeps a bar visible if it has the focus.
 */
export function useAutoHidingBars(): void {
  useListeners((signal) => {
    const root = document.documentElement;
    let reversedAt = scrollY;
    const onScroll = () => {
      if (isRestoredPosition()) {
        reversedAt = scrollY;
        return;
      }
      const isAside = root.dataset["bars"] === "aside";
      // The position at which the scroll direction last reversed.
      reversedAt = isAside ? Math.max(reversedAt, scrollY) : Math.min(reversedAt, scrollY);
      if (isAside && (reversedAt - scrollY > scrollThresholdPx || scrollY < scrollThresholdPx))
        delete root.dataset["bars"];
      else if (!isAside && scrollY - reversedAt > scrollThresholdPx && scrollY > innerHeight / 4)
        root.dataset["bars"] = "aside";
      else return;
      reversedAt = scrollY;
    };
    addEventListener("scroll", onScroll, { passive: true, signal });
    signal.addEventListener("abort", () => delete root.dataset["bars"]);
  }, []);
}
