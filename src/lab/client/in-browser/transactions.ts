/**
 * Ends the page's IndexedDB transactions when the learner leaves it. Safari freezes a page in its back/forward cache even
 * in the middle of a transaction, whose lock would then block every later page of the site. Aborting loses no work,
 * because unsaved text and results are also in `localStorage`, from which the next page recovers them.
 */

interface Transaction {
  readonly done: Promise<void>;
  abort(): void;
}

const open = new Set<Transaction>();
let isPageLeft = false;

/** Registers a transaction to be aborted if the page is left before it commits, or has already been left. */
export function abortOnPageHide<T extends Transaction>(transaction: T): T {
  open.add(transaction);
  // A failure reaches the caller through the transaction's requests.
  const forget = (): void => void open.delete(transaction);
  transaction.done.then(forget, forget);
  if (isPageLeft) abort(transaction);
  return transaction;
}

function abort(transaction: Transaction): void {
  try {
    transaction.abort();
  } catch (error) {
    // InvalidStateError means that it is already committing, and will finish without the page.
    if ((error as Error).name !== "InvalidStateError") throw error;
  }
}

if (typeof window !== "undefined") {
  addEventListener("pagehide", () => {
    isPageLeft = true;
    for (const transaction of open) abort(transaction);
  });
  addEventListener("pageshow", () => (isPageLeft = false));
}
