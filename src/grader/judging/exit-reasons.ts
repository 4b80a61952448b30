import { constants } from "node:os";
import { Misbehaviour } from "../../judge/core/index.ts";
import { tooMuchMemory, SandboxError, tooSlow } from "../../judge/submission/answers.ts";
import { searchCall, timesForAnswer, type Limits } from "../../judge/submission/limits.ts";
import type { ExitReason } from "../linux/child.ts";

/**
 * Explains a missing answer, as either a fault of the submission or a sandbox that was killed from outside.
 *
 * @param call the call, such as "onPrepare", or the file name while it is loading.
 * @param unanswered the number of earlier calls that timed out.
 */
export function explainExit(exit: ExitReason, call: string, limits: Limits, unanswered = 0): Error {
  switch (exit.kind) {
    case "too slow":
      return tooSlow(call, timesForAnswer(limits, unanswered, call === searchCall).call);
    case "too much memory":
      return tooMuchMemory(call, limits);
    case "no processor time":
      return new Misbehaviour(
        "takes too long",
        `${call} uses more than ${exit.detail} seconds of processor time. Is there an endless loop?`,
      );
    case "signal":
      return gone(`${call} kills its process with signal ${nameOf(exit.detail!)} instead of answering.`);
    case "exit":
      return gone(`${call} exits its process (exit code ${exit.detail}) instead of answering.`);
    case "interrupted":
    case "dismissed":
      return new SandboxError(`The sandbox was killed from outside during ${call}.`);
  }
}

const gone = (message: string): Misbehaviour => new Misbehaviour("is gone", message);

function nameOf(number: number): string {
  const found = Object.entries(constants.signals).find(([, value]) => value === number);
  return found?.[0] ?? String(number);
}
