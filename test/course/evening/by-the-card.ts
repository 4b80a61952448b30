import type { Answer } from "../../../src/course/evening/moves.ts";
import type { NodeView } from "../../../src/course/evening/views.ts";

/** What somebody answers who reads the phone and nothing else, and does what it says. */
export function answerByProtocol({ call, notebook, isLiar }: NodeView): Answer {
  if (call!.from === "You are the proposer") return isLiar ? "hide" : "yes";
  const promised = new Map(notebook).get("promised") ?? "";
  return ballotRankIn(call!.text) >= ballotRankIn(promised) ? "yes" : "no";
}

function ballotRankIn(text: string): number {
  const [, round = 0, ward = 0] = /(\d+):(\d+)/.exec(text) ?? [];
  return 1_000 * Number(round) + Number(ward);
}
