/** What the liar's taps are called, and what they have done. */
import { distinct, type PbftOffer } from "../../../figures/sheet/index.ts";
import type { NodeId, PbftVote } from "../../../protocols/core/index.ts";
import { formatCount, formatList } from "../../../text/index.ts";
import {
  executionsIn,
  hasExecuted,
  hasNoCommits,
  lyingPrePrepare,
  names,
  saidBy,
  sentTo,
  type Cluster,
  type Replicas,
} from "./replicas.ts";

/** The step that a tap asks of the replica in its row. */
export interface Attempt extends Pick<PbftOffer, "step"> {
  readonly row: NodeId;
  readonly vote: PbftVote;
}

export function labelOf({ row, vote: { value }, step }: Attempt): string {
  if (step === "timeout") return `Let ${names[row]} time out`;
  return step === "prePrepare"
    ? `Propose the ${value} to ${names[row]}`
    : `Give ${names[row]} the prepares for the ${value}`;
}

export function captionOf(
  { row, vote, step }: Attempt,
  before: Replicas,
  after: Replicas,
  cluster: Cluster,
): string {
  const [name, latest] = [names[row]!, saidBy(after, row).at(-1)!];
  if (latest.kind === "viewChange") {
    const { certificate } = latest;
    const reported = certificate ? `its certificate for the ${certificate.value}` : "no certificate";
    return `${name} times out and leaves its view. It reports ${reported}.`;
  }
  const executors = executionsIn(after)
    .slice(executionsIn(before).length)
    .map(({ node }) => names[node]!);
  const executes = `${formatList(executors)} ${executors.length === 1 ? "executes" : "execute"} the ${vote.value}.`;
  if (step === "prepares" && hasNoCommits(cluster))
    return `${name} has seen a quorum of prepares, and executes the ${vote.value}.`;
  if (step === "prepares") {
    const waits = hasExecuted(before, row) ? "" : ` It waits for ${formatCount(cluster.quorum, "commit")}.`;
    return `${name} has seen a quorum of prepares, and commits.${executors.length === 0 ? waits : ` ${executes}`}`;
  }
  const reporters = lyingPrePrepare(before, cluster, vote).reports.flatMap(({ signer }) =>
    signer === cluster.liar ? [] : names[signer]!,
  );
  const shown =
    reporters.length === 0 ? "" : `, with the reports of ${formatList([...reporters, "yourself"])}`;
  return `You propose the ${vote.value} to ${name}${shown}. It sends everybody its prepare.`;
}

export function refusalOf({ row, vote }: Attempt, letter: string, world: Replicas, cluster: Cluster): string {
  // The primary's pre-prepare counts too.
  const prepares = distinct(sentTo(world, row, "prepare", vote).map(({ from }) => from)).length + 1;
  const reasons: Readonly<Record<string, string>> = {
    B: "it votes for only one request in a view",
    C: `a new view needs ${cluster.quorum} reports, counting yours, and too few replicas have timed out`,
    D: "one of the reports that you need holds a certificate for another request",
    E: `it has left view ${vote.view}`,
    F: `it has seen only ${formatCount(prepares, "prepare")} for the ${vote.value}, and a quorum is ${cluster.quorum}`,
  };
  return `${names[row]} refuses, because ${reasons[letter]} (line ${letter}).`;
}
