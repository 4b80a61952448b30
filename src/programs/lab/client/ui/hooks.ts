import type { RefObject } from "preact";
import { useEffect, useState, useMemo } from "preact/hooks";

type Follow = (isNear: boolean) => void;

/**
 * Tracks which elements are near the viewport. Its IntersectionObservers are shared, since a notebook may have
 * thousands of cells.
 */
export class NearViewport {
  readonly #followers = new WeakMap<Element, Follow>();
  readonly #distances: readonly [near: number, far: number];
  #observers: readonly IntersectionObserver[] | undefined;

  /**
   * @param near an element becomes near within this many pixels of the viewport.
   * @param far it becomes far again beyond this distance. The gap between the two prevents flickering.
   */
  constructor(near: number, far: number) {
    this.#distances = [near, far];
  }

  follow(element: Element, follow: Follow): () => void {
    this.#followers.set(element, follow);
    const observers = (this.#observers ??= this.#observe());
    for (const observer of observers) observer.observe(element);
    return () => {
      for (const observer of observers) observer.unobserve(element);
    };
  }

  #observe(): readonly IntersectionObserver[] {
    const [near, far] = this.#distances;
    if (near === far) return [this.#observer(near, () => true)];
    return [this.#observer(near, (isInside) => isInside), this.#observer(far, (isInside) => !isInside)];
  }

  /** An observer for elements that come within `distance` of the viewport or leave that range. */
  #observer(distance: number, isNews: (isInside: boolean) => boolean): IntersectionObserver {
    const hear = (entries: readonly IntersectionObserverEntry[]) => {
      for (const { target, isIntersecting } of entries) {
        if (isNews(isIntersecting)) this.#followers.get(target)?.(isIntersecting);
      }
    };
    return new IntersectionObserver(hear, { rootMargin: `${distance}px 0px` });
  }
}

const nearViewport = new NearViewport(1_200, 12_000);

/**
 * Whether the element is in or near the viewport.
 *
 * @param isEnabled if false, the last result is kept and the element is not observed, which saves time on every frame.
 */
export function useIsNear(place: RefObject<HTMLElement | null>, isOfInterest = true): boolean {
  const [isNear, setIsNear] = useState(false);
  useEffect(
    () => (isOfInterest && place.current ? nearViewport.follow(place.current, setIsNear) : undefined),
    [isOfInterest],
  );
  return isNear;
}

/** An effect for adding event listeners. Those registered with the signal are removed on cleanup. */
export function useListeners(listen: (signal: AbortSignal) => void, inputs: readonly unknown[]): void {
  useEffect(() => {
    const ended = new AbortController();
    listen(ended.signal);
    return () => ended.abort();
  }, inputs);
}

/** Whether a media query matches. It updates when, for example, the reader rotates a tablet or switches to dark mode. */
export function useMedia(query: string): boolean {
  const media = useMemo(() => matchMedia(query), [query]);
  const [holds, setHolds] = useState(media.matches);
  useListeners(
    (signal) => media.addEventListener("change", () => setHolds(media.matches), { signal }),
    [media],
  );
  return holds;
}

/** The longest wait for an idle period before the next task runs anyway. */
const timeoutMs = 1_000;

const presses = ["keydown", "pointerdown"] as const;

/** Runs tasks one at a time when the browser is idle, so that the page stays responsive between them. */
class IdleTime {
  readonly #restMs: number;
  readonly #waiting = new Set<() => void>();
  #isPlanned = false;
  #lastPressAt = -Infinity;

  /** @param quietMs no task starts within this time after a keystroke or click. */
  constructor(restMs: number) {
    this.#restMs = restMs;
  }

  /** Queues a task, and returns a function that cancels it. */
  readonly use = (act: () => void): (() => void) => {
    this.#waiting.add(act);
    if (!this.#isPlanned) {
      this.#isPlanned = true;
      for (const press of presses) addEventListener(press, this.#notePress, { capture: true, passive: true });
      this.#plan();
    }
    return () => this.#waiting.delete(act);
  };

  readonly #notePress = (): void => {
    this.#lastPressAt = performance.now();
  };

  readonly #plan = (): void => {
    // Safari has no idle callbacks.
    if (typeof requestIdleCallback === "function") requestIdleCallback(this.#next, { timeout: timeoutMs });
    else setTimeout(this.#next, 20);
  };

  readonly #next = (): void => {
    const rest = this.#lastPressAt + this.#restMs - performance.now();
    if (rest > 0) {
      setTimeout(this.#plan, rest);
      return;
    }
    const [act] = this.#waiting;
    act?.();
    if (act) this.#waiting.delete(act);
    if (this.#waiting.size > 0) return this.#plan();
    this.#isPlanned = false;
    for (const press of presses) removeEventListener(press, this.#notePress, { capture: true });
  };
}

/** Schedules a task of a few milliseconds, such as rendering a cell. */
export const whenIdle = new IdleTime(500).use;

/**
 * Schedules a task long enough to disturb typing, such as loading a large library. A 500 ms pause is too common for
 * that.
 */
export const whenLongIdle = new IdleTime(4_000).use;

/** Becomes true once the idle queue reaches this component. */
export function useIdle(isWanted: boolean): boolean {
  const [isIdle, setIsIdle] = useState(false);
  useEffect(() => (isWanted && !isIdle ? whenIdle(() => setIsIdle(true)) : undefined), [isWanted]);
  return isWanted && isIdle;
}
