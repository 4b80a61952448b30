import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type * as editor from "./editor.tsx";

type Editors = typeof editor;

/** The lazily loaded editor module, or null until it has loaded. Cells can be read and run without it. */
export const editors = signal<Editors | null>(null);

let loading: Promise<void> | undefined;
let mayLoad: Promise<void> = Promise.resolve();

/** Postpones background loading, so that more urgent downloads come first on a slow connection. */
export const deferEditorsUntil = (moment: Promise<void>): void => void (mayLoad = moment);

export async function loadEditors(): Promise<void> {
  loading ??= import("./editor.tsx").then((loaded) => void (editors.value = loaded));
  // After a failure, let the next caller try again.
  loading.catch(() => (loading = undefined));
  return loading;
}

/**
 * Loads the editor module.
 * @param isUrgent whether to load it now, because the user is about to edit or needs it to read.
 */
export function useEditors(isUrgent: boolean): Editors | null {
  useEffect(() => void (isUrgent ? loadEditors() : mayLoad.then(loadEditors)), [isUrgent]);
  return editors.value;
}
