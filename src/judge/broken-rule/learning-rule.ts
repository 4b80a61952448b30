/** Where a node takes a value for chosen that is not. */
import { isEffect } from "../../engine/sim/index.ts";
import { formatList, isRecord } from "../../text/index.ts";
import { kindOf } from "../../figures/index.ts";
import { distinct, type Deed } from "../../figures/sheet/index.ts";
import { label } from "./data.ts";
import { paxosKinds, type BrokenRuleInTrace, type Decision, type ReadRun } from "./reading.ts";

export const rulesBrokenByLearners = (run: ReadRun): readonly BrokenRuleInTrace[] =>
  run.decisions.filter((deed) => !isChosen(deed, run)).map((deed) => withEvidence(originOf(deed, run), run));

function isChosen({ value, at }: Decision, run: ReadRun): boolean {
  const isVote = ({ kind, node, column }: Deed): boolean =>
    kind === "vote" || (kind === "propose" && run.isUnseen(node, kind, column));
  const votes = run.deeds.flatMap((one) => {
    // A vote whose announcement was cut off by a crash may still be known from a promise.
    const vote = isVote(one) ? one : one.last;
    return one.at < at && vote?.value === value ? { node: one.node, column: vote.column } : [];
  });
  return votes.some(({ column }) =>
    run.isQuorum(distinct(votes.filter((vote) => vote.column === column).map(({ node }) => node))),
  );
}

const inputOf = (effect: number, { events }: ReadRun): number =>
  events.findLastIndex((event, at) => at < effect && !isEffect(event) && event.kind !== "drop");

/** A server that is told the chosen value is right to believe it, so the mistake is that of the server which counted the votes. */
function originOf(deed: Decision, run: ReadRun): Decision {
  const isCounting = (effect: number): boolean =>
    run.received.some(({ kind, at }) => kind === "vote" && at === inputOf(effect, run));
  if (isCounting(deed.at)) return deed;
  for (const event of run.events.slice(0, deed.at)) {
    if (event.kind !== "deliver" || event.node !== deed.node || !isRecord(event.message)) continue;
    if (paxosKinds.includes(kindOf(event.message))) continue;
    if (!Object.values(event.message).some((field) => label(field) === deed.value)) continue;
    const at = run.events.findIndex((one) => one.kind === "send" && one.id === event.id);
    const announcement = { node: event.from, at, value: deed.value, verb: "announces" };
    const origin = originOf(announcement, run);
    if (isCounting(origin.at)) return origin;
  }
  return deed;
}

/** Cites only votes that the node has received, because it cannot have counted any others. */
function withEvidence(deed: Decision, run: ReadRun): BrokenRuleInTrace {
  const { node, value, at, verb } = deed;
  const heard = run.received.filter((one) => one.kind === "vote" && one.to === node && one.at < at);
  const last = heard.findLast((vote) => vote.value === value) ?? heard.at(-1);
  const current = heard.filter(({ column }) => column === last!.column);
  const voters = distinct(current.map((vote) => vote.node));
  const others = heard.filter((vote) => !voters.includes(vote.node));
  const stale = run.isQuorum(distinct(heard.map((vote) => vote.node))) ? others.at(-1) : undefined;
  const repeated = current.findLast((vote) => vote !== last && vote.node === last!.node);
  const newer =
    last &&
    run.deeds.findLast(
      (one) => one.kind === "propose" && one.node === node && one.at < last.at && one.column > last.column,
    );
  const isOwnUnseen = last !== undefined && run.isUnseen(node, "propose", last.column);
  const tell = (earlierStep: number | undefined, step: number): string => {
    const claim = `${verb} ${value}, which no quorum has accepted at one ballot`;
    if (last === undefined) return `${claim}. It has received no vote at all`;
    const senders = formatList(voters.map((voter) => run.names[voter]!));
    const count = `${claim}. The votes that it has received for ${run.proposal(last)} are from ${senders}${isOwnUnseen ? ", apart from any of its own" : ""}`;
    if (newer)
      return `${count}. It has since proposed at ${run.ballot(newer)}, where those votes do not count`;
    if (stale)
      return `${count}. The vote that it received from ${run.names[stale.node]} in step ${earlierStep} was for ${run.proposal(stale)}`;
    if (repeated) return `${count}, and the last one repeats that of step ${earlierStep}`;
    return earlierStep === step ? count : `${count}, the last in step ${earlierStep}`;
  };
  return { rule: "learning rule", deed, earlier: stale ?? repeated ?? last, tell };
}
