import { format, inspect } from "node:util";
import type { Task, RunnerMessage } from "../../../judge/study/solution-runner.ts";
import { judgeSolution } from "../../../judge/study/judge-solution.ts";
import { courseModule } from "./course-modules.ts";

// Bound now, because the judge removes every global that a solution may not use.
const send: (message: RunnerMessage) => void = postMessage.bind(globalThis);

// By default, `console.log` would abbreviate the messages inside a transition to [Object].
inspect.defaultOptions.depth = 10;

const print = (...values: readonly unknown[]): void =>
  send({ kind: "printed", text: `${format(...(values as [unknown]))}\n` });
Object.assign(console, { log: print, info: print, debug: print, warn: print, error: print });

/** Judges one solution. The code that started this worker terminates it. */
export const receive = (task: Task): void => void judgeSolution(task, send, courseModule).then(send);
