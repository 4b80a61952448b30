/** The worker that searches for a run which defeats the learner's rules. It gets only their tables. */
import { answerTo, type Question } from "../../../course/repair/index.ts";

export function receive(question: Question): void {
  try {
    postMessage(answerTo(question));
  } catch (error) {
    // The caller is an async function, whose rejection the page would not see.
    reportError(error);
  }
}
