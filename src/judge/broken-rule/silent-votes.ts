/** What can be said about a vote that a proposer has cast for itself without a message. */
import { distinct } from "../../figures/sheet/index.ts";
import { violation, type Diagnosis, type FailedRun } from "./diagnosis.ts";
import type { ReadRun } from "./reading.ts";

/**
 * A proposer whose reply is justified only by its own vote, and which later does not report that vote. It has broken either the
 * learning rule or the promise rule, and the messages cannot show which.
 */
export function forgottenOwnVote(run: ReadRun, { stepOf }: FailedRun): Diagnosis | undefined {
  for (const proposal of run.deeds) {
    const { kind, node, column, value } = proposal;
    if (kind !== "propose" || !run.isUnseen(node, kind, column)) continue;
    const reply = run.decisions.find(
      (one) => one.node === node && one.value === value && one.at > proposal.at,
    );
    if (reply === undefined) continue;
    const votes = run.received.filter(
      (one) => one.kind === "vote" && one.to === node && one.column === column && one.at < reply.at,
    );
    const voters = distinct(votes.map((vote) => vote.node));
    if (run.isQuorum(voters) || !run.isQuorum(distinct([...voters, node]))) continue;
    const promise = run.deeds.find(
      (one) =>
        one.kind === "promise" &&
        one.node === node &&
        one.at > proposal.at &&
        one.column > column &&
        (one.last?.column ?? -1) < column,
    );
    if (promise === undefined) continue;
    const restart = run.restartBetween(proposal, promise);
    const sentence =
      `The promise rule or the learning rule is broken, but the messages cannot show which, because ${run.names[node]} does not send itself its votes. ` +
      `Its reply in step ${stepOf(reply.at)} needs its own vote for ${run.proposal(proposal)}, ` +
      `yet in step ${stepOf(promise.at)} it reports ${promise.last ? run.proposal(promise.last) : "no vote"}.` +
      (restart === undefined ? "" : ` It restarted after proposing, in step ${stepOf(restart)}.`);
    const marks = [
      { step: stepOf(promise.at), text: `This promise does not report a vote at ${run.ballot(proposal)}.` },
      { step: stepOf(proposal.at), text: "If the proposer votes for itself, it does so here." },
      { step: stepOf(reply.at), text: "This reply counts on that vote." },
    ];
    return {
      broken: violation("agreement", sentence, marks),
      topic: restart === undefined ? "counting" : "stable storage",
    };
  }
  return undefined;
}
