import { constants } from "node:os";
import { Misbehaviour } from "../../../course/judge/index.ts";
import { tooMuchMemory, SandboxError, tooSlow } from "./answers.ts";
import { timesForAnswer, type Limits } from "../limits.ts";
import type { Ending } from "../linux/child.ts";

/**
 * Explains a missing answer, as either a fault of the submission or a sandbox that was killed from outside.
 *
 * @param what the call, such as "onPrepare", or the file name while it is loading.
 * @param unanswered the number of earlier calls that timed out.
 */
export function reasonOf(ending: Ending, what: string, limits: Limits, unanswered = 0): Error {
  switch (ending.kind) {
    case "too slow":
      return tooSlow(what, timesForAnswer(limits, unanswered).call);
    case "too much memory":
      return tooMuchMemory(what, limits);
    case "no processor time":
      return new Misbehaviour(
        "takes too long",
        `${what} uses more than ${ending.detail} seconds of processor time. Is there an endless loop?`,
      );
    case "signal":
      return gone(`${what} kills its process with signal ${nameOf(ending.detail!)} instead of answering.`);
    case "exit":
      return gone(`${what} exits its process (exit code ${ending.detail}) instead of answering.`);
    case "interrupted":
    case "dismissed":
      return new SandboxError(`The sandbox was killed from outside during ${what}.`);
  }
}

const gone = (sentence: string): Misbehaviour => new Misbehaviour("is gone", sentence);

function nameOf(number: number): string {
  const found = Object.entries(constants.signals).find(([, value]) => value === number);
  return found?.[0] ?? String(number);
}
