import type { PackedExercise } from "../../../../course/judge/index.ts";
import {
  judgeInRunner,
  type Judged,
  type JudgingOptions,
  type RunnerMessage,
} from "../../../study/solution-runner.ts";

export interface CheckTextOptions extends JudgingOptions {
  readonly seed?: number;
  /** The bundled judge, for a custom exercise. */
  readonly packed?: PackedExercise | undefined;
}

/** Judges a solution in a fresh worker. */
export async function checkText(
  slug: string,
  text: string,
  start: () => Worker,
  { seed = 1, packed, ...options }: CheckTextOptions = {},
): Promise<Judged> {
  const task = { slug, solution: { text }, seed, withLines: true, ...(packed && { packed }) };
  return judgeInRunner(
    (onMessage) => {
      const worker = start();
      worker.onmessage = ({ data }: MessageEvent<RunnerMessage>) => onMessage(data);
      worker.onerror = ({ message }) => {
        const why = message || "its worker could not be loaded";
        onMessage({ kind: "ended", sentence: `The judge did not finish: ${why}.` });
      };
      return { send: (task) => worker.postMessage(task), end: () => worker.terminate() };
    },
    task,
    options,
  );
}
