import type { ReadonlySignal } from "@preact/signals";

/** Resolves as soon as the signal's value meets the condition, which may be at once. */
export async function until<T>(signal: ReadonlySignal<T>, isMet: (value: T) => boolean): Promise<void> {
  let unsubscribe: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    unsubscribe = signal.subscribe((value) => isMet(value) && resolve());
  });
  unsubscribe?.();
}
