/** Keeps a reading position in each entry of the tab's history, for Back, Forward and reload. */

/** A scroll position relative to a cell, which stays valid while the page grows during rendering. */
export interface ReadingPosition {
  /** The cell's `data-cell`, or null for a position relative to the top of the page. */
  readonly cell: string | null;
  /** The distance below the top of the cell, in pixels. */
  readonly below: number;
}

export const positionInHistory = (): ReadingPosition | undefined =>
  (history.state as { readonly place?: ReadingPosition } | null)?.place;

export function saveInHistory(place: ReadingPosition | undefined): void {
  history.replaceState({ ...(history.state as object | null), place }, "");
}

const departures = new EventTarget();

/** Adds an entry, such that Back returns to what the reader sees now. */
export function pushHistory(url?: string, place?: ReadingPosition): void {
  departures.dispatchEvent(new Event("leave"));
  history.pushState({ place }, "", url);
}

/** Calls `save` before the reader leaves the current entry, by {@link pushHistory} or by a link. */
export function onLeaving(save: () => void, signal: AbortSignal): void {
  const follow = (event: Event): void => {
    const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
    // Chromium keeps the entry for a link to the current URL, and its position would win over the link's section.
    if (link?.href === location.href) saveInHistory(undefined);
    else if (link) save();
  };
  departures.addEventListener("leave", save, { signal });
  addEventListener("click", follow, { signal, capture: true });
}
