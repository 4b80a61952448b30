import { useEffect, useRef, useState } from "preact/hooks";
import type { Advice } from "../../../tools/board/index.ts";
import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { startWorker } from "../in-browser/start-worker.ts";
import type { Moves } from "./props.ts";

export type Answer = Advice<ProtocolTypes> | { readonly kind: "failed"; readonly message: string };

/**
 * The checker's advice after these moves, or null while it is searching. Positions that the learner passes through during a search
 * are skipped.
 *
 * @param delayMs how long a position must last before it is searched; null if no advice is wanted.
 */
export function useAdvice(level: number, moves: Moves, delayMs: number | null): Answer | null {
  const worker = useRef<Worker | null>(null);
  const isBusy = useRef(false);
  const [latest, setLatest] = useState<{ readonly moves: Moves; readonly answer: Answer } | null>(null);
  useEffect(() => () => worker.current?.terminate(), []);
  useEffect(() => {
    if (delayMs === null || isBusy.current || latest?.moves === moves) return undefined;
    const finish = (answer: Answer): void => {
      isBusy.current = false;
      setLatest({ moves, answer });
    };
    const timer = setTimeout(() => {
      const asked = (worker.current ??= startWorker("adviser"));
      asked.onmessage = ({ data }: MessageEvent<Answer>) => finish(data);
      asked.onerror = (event) => {
        event.preventDefault();
        asked.terminate();
        worker.current = null;
        finish({ kind: "failed", message: event.message || "It could not be loaded." });
      };
      isBusy.current = true;
      asked.postMessage({ level, moves });
    }, delayMs);
    return () => clearTimeout(timer);
  }, [moves, delayMs, latest]);
  return latest?.moves === moves ? latest.answer : null;
}
