import { NotebookProgress } from "./display.ts";
import { slice, yieldToEventLoop } from "./walk.ts";

/**
 * Runs long work in slices of time, between which a notebook shows its progress and can interrupt it.
 * @throws the signal's reason, once it is aborted.
 */
export async function inSlices<Progress, Result>(
  work: Iterator<Progress, Result>,
  describe: (progress: Progress) => string,
  signal?: AbortSignal,
): Promise<Result> {
  const [line, start] = [new NotebookProgress(), performance.now()];
  try {
    for (let pauseAt = start + slice; ;) {
      signal?.throwIfAborted();
      const step = work.next();
      if (step.done === true) return step.value;
      if (performance.now() < pauseAt) continue;
      line.showText(describe(step.value), (performance.now() - start) / 1_000);
      await yieldToEventLoop();
      pauseAt = performance.now() + slice;
    }
  } finally {
    line.end();
  }
}
