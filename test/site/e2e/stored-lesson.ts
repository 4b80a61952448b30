/** The learner's copy of a lesson as a site below `/paxos/` has stored it. */
import type { Notebook } from "../../../src/kernel/ipynb/index.ts";

/** Runs in the page. */
export const readStored = async (path: string): Promise<string | null> =>
  new Promise((resolve) => {
    const opening = indexedDB.open("paxoslab /paxos/");
    opening.onsuccess = () => {
      const asked = opening.result.transaction("files").objectStore("files").get(path);
      asked.onsuccess = () => {
        opening.result.close();
        resolve((asked.result as { readonly text: string } | undefined)?.text ?? null);
      };
    };
  });

/** Every cell has run, or one has failed and the others do not run. */
export function hasEnded({ cells }: Notebook): boolean {
  const code = cells.filter((cell) => cell.cell_type === "code");
  const isFinished = ({ metadata }: (typeof code)[number]): boolean =>
    (metadata["paxoslab"] as { readonly run?: { readonly finished: boolean } } | undefined)?.run?.finished ===
    true;
  const hasFailed = code.some(({ outputs }) => outputs.some(({ output_type: type }) => type === "error"));
  return hasFailed || code.every(isFinished);
}
