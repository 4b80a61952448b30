import type { RefObject } from "preact";
import { useEffect, useState, useMemo } from "preact/hooks";

type NearListener = (isNear: boolean) => void;

/**
 * Tracks which elements are near the viewport. Its IntersectionObservers are shared, since a notebook may have
 * thousands of cells.
 */
export class NearViewport {
  readonly #listeners = new WeakMap<Element, NearListener>();
  readonly #distances: readonly [near: number, far: number];
  #observers: readonly IntersectionObserver[] | undefined;

  /**
   * @param near an element becomes near within this many pixels of the viewport.
   * @param far it becomes far again beyond this distance. The gap between the two prevents flickering.
   */
  constructor(near: number, far: number) {
    this.#distances = [near, far];
  }

  follow(element: Element, follow: NearListener): () => void {
    this.#listeners.set(element, follow);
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
  #observer(distance: number, shouldNotify: (isInside: boolean) => boolean): IntersectionObserver {
    const onIntersection = (entries: readonly IntersectionObserverEntry[]) => {
      for (const { target, isIntersecting } of entries) {
        if (shouldNotify(isIntersecting)) this.#listeners.get(target)?.(isIntersecting);
      }
    };
    return new IntersectionObserver(onIntersection, { rootMargin: `${distance}px 0px` });
  }
}

const nearViewport = new NearViewport(1_200, 12_000);

/**
 * Whether the element is in or near the viewport.
 *
 * @param isEnabled if false, the last result is kept and the element is not observed, which saves time on every frame.
 */
export function useIsNear(element: RefObject<HTMLElement | null>, isEnabled = true): boolean {
  const [isNear, setIsNear] = useState(false);
  useEffect(
    () => (isEnabled && element.current ? nearViewport.follow(element.current, setIsNear) : undefined),
    [isEnabled],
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
  const [matches, setMatches] = useState(media.matches);
  useListeners(
    (signal) => media.addEventListener("change", () => setMatches(media.matches), { signal }),
    [media],
  );
  return matches;
}

/** The longest wait for an idle period before the next task runs anyway. */
const timeoutMs = 1_000;

/** Shared by the queues, because a press must also delay a task that is queued just after it. */
let lastPressAt = -Infinity;

const notePress = (): void => void (lastPressAt = performance.now());

/** Runs tasks one at a time when the browser is idle, so that the page stays responsive between them. */
class IdleQueue {
  readonly #quietMs: number;
  readonly #waiting = new Set<() => void>();
  #isScheduled = false;

  /** @param quietMs no task starts within this time after a keystroke or click. */
  constructor(quietMs: number) {
    this.#quietMs = quietMs;
  }

  /** Queues a task, and returns a function that cancels it. */
  readonly use = (task: () => void): (() => void) => {
    this.#waiting.add(task);
    if (!this.#isScheduled) {
      this.#isScheduled = true;
      // Adding the same listener again has no effect.
      for (const press of ["keydown", "pointerdown"])
        addEventListener(press, notePress, { capture: true, passive: true });
      this.#schedule();
    }
    return () => this.#waiting.delete(task);
  };

  readonly #schedule = (): void => {
    // Safari has no idle callbacks.
    if (typeof requestIdleCallback === "function") requestIdleCallback(this.#next, { timeout: timeoutMs });
    else setTimeout(this.#next, 20);
  };

  readonly #next = (): void => {
    const rest = lastPressAt + this.#quietMs - performance.now();
    if (rest > 0) {
      setTimeout(this.#schedule, rest);
      return;
    }
    const [task] = this.#waiting;
    task?.();
    if (task) this.#waiting.delete(task);
    if (this.#waiting.size > 0) return this.#schedule();
    this.#isScheduled = false;
  };
}

/** Schedules a task of a few milliseconds, such as rendering a cell. */
export const whenIdle = new IdleQueue(500).use;

/**
 * Schedules a task that takes long enough to disturb typing, such as loading a large library. It waits for a longer pause
 * than `whenIdle` does, because pauses of 500 ms are common while typing.
 */
export const whenLongIdle = new IdleQueue(4_000).use;

/** Becomes true once the idle queue reaches this component. */
export function useIdle(isWanted: boolean, schedule = whenIdle): boolean {
  const [isIdle, setIsIdle] = useState(false);
  useEffect(() => (isWanted && !isIdle ? schedule(() => setIsIdle(true)) : undefined), [isWanted]);
  return isWanted && isIdle;
}
