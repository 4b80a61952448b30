import { OutputLimit } from "../../engine/check/index.ts";
import type { StepRecord } from "./step-record.ts";

/** Cuts what the recorded steps of this thread print. */
export function limitOutput(record: StepRecord): void {
  const limit = new OutputLimit();
  let step = 0;
  for (const stream of [process.stdout, process.stderr]) {
    const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
    stream.write = (chunk: unknown, ...rest: unknown[]): boolean => {
      if (!record.isRunning) return write(chunk, ...rest);
      if (step !== record.steps) limit.beginStep();
      step = record.steps;
      return limit.isReached || write(limit.take(String(chunk)));
    };
  }
}
