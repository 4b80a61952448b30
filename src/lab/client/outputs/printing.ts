/**
 * Printing needs everything that the screen defers or shortens. The browser takes its snapshot right after `beforeprint`
 * and its microtasks, which is enough to render cells but not to load a library or a frame. Outputs that need those are
 * therefore drawn ahead while the page is idle, and are marked `aria-busy` until then.
 */
import { signal } from "@preact/signals";

export const isPrinting = signal(false);

addEventListener("beforeprint", () => (isPrinting.value = true));
addEventListener("afterprint", () => (isPrinting.value = false));

const pollMs = 400;
/** After this time, outputs that are still loading are printed as a notice. */
const timeoutMs = 30_000;

let isWaiting = false;

/** Opens the print dialog once all outputs have been drawn. */
export async function printWhenDrawn(): Promise<void> {
  if (isWaiting) return;
  isWaiting = true;
  isPrinting.value = true;
  const deadline = performance.now() + timeoutMs;
  do await new Promise((resolve) => setTimeout(resolve, pollMs));
  while (document.querySelector('.outputs [aria-busy="true"]') && performance.now() < deadline);
  isWaiting = false;
  print();
}
