import { itemsFrom, type NodeId } from "../../protocols/core/index.ts";
import { raft, type Raft } from "../../protocols/raft/index.ts";
import { ManualCluster } from "../../course/scenarios/index.ts";
import { idleService } from "./idle-service.ts";
import { count, five } from "./kind.ts";

type Types = Raft<null, string, null>;

/** The terms of a log's entries. */
export type Log = readonly number[];

/** One term of a run, in which `leader` is elected and replicates its log until the five logs are as given. */
export interface Term {
  readonly leader: NodeId;
  readonly logs: readonly Log[];
}

/** One entry travels at a time, so that a run can stop between any two. */
const protocol = raft({
  members: five,
  service: idleService,
  batchSize: 1,
  window: 1,
  isSticky: false,
  checkQuorum: false,
  tellsCommit: false,
});

const termsOf = (state: Types["state"]): Log => itemsFrom(state.log.entries).map(({ item }) => item.term);

/** Restarts every server, so that none remembers its clients, and returns whether `candidate` then wins a new term. */
function elect(cluster: ManualCluster<Types>, candidate: NodeId): boolean {
  for (const node of five) cluster.restart(node);
  cluster.inFlight = [];
  cluster.step(candidate, { kind: "timer", timer: "election" });
  for (const voter of five.filter((node) => node !== candidate)) {
    cluster.deliver(cluster.inFlight.find(({ to }) => to === voter)!);
    cluster.deliver(cluster.inFlight.find(({ from }) => from === voter)!);
  }
  return cluster.states[candidate]!.role.kind === "leader";
}

/** @throws Error unless the course's Raft can take these steps. */
export function runRaft(terms: readonly Term[]): ManualCluster<Types> {
  const cluster = new ManualCluster(protocol, five.length);
  const logOf = (node: NodeId): Log => termsOf(cluster.states[node]!);
  let client = 0;
  for (const { leader, logs } of terms) {
    if (!elect(cluster, leader)) throw new Error(`Raft does not elect the log [${logOf(leader).join()}].`);
    while (logOf(leader).length < logs[leader]!.length) {
      const request = { kind: "execute", client: client++, sequence: 1, command: "" } as const;
      cluster.step(leader, { kind: "request", request });
    }
    for (const [node, log] of logs.entries())
      while (logOf(node).join() !== log.join())
        if (cluster.exchange(leader, node, 1).length === 0)
          throw new Error(`Raft does not reach the log [${log.join()}].`);
  }
  return cluster;
}

/** The states through which a follower passes while a new leader repairs its log. */
function stagesOf(
  elected: ManualCluster<Types>,
  leader: NodeId,
  follower: NodeId,
): readonly Types["state"][] {
  const cluster = elected.copy();
  const stages = [cluster.states[follower]!];
  while (cluster.exchange(leader, follower, 1).length > 0)
    if (cluster.states[follower]!.log !== stages.at(-1)!.log) stages.push(cluster.states[follower]!);
  return stages;
}

function grantsVote(state: Types["state"], self: NodeId, candidateId: NodeId, log: Log): boolean {
  const message = {
    kind: "request-vote",
    term: state.currentTerm + 1,
    candidateId,
    lastLogIndex: log.length,
    lastLogTerm: log.at(-1) ?? 0,
  } as const;
  const { effects } = protocol.step(state, { kind: "message", from: candidateId, message }, { self, now: 0 });
  return effects.some(
    (effect) =>
      effect.kind === "send" && effect.message.kind === "request-vote-reply" && effect.message.voteGranted,
  );
}

/**
 * Tries every next leader, every amount of replication by it, and every leader after that. Returns the possible next
 * leaders, and the logs with which the leaders of both elections would win.
 */
export function futureLeaders(cluster: ManualCluster<Types>): {
  next: readonly NodeId[];
  logs: readonly Log[];
} {
  const next: NodeId[] = [];
  const leadersLogs: Log[] = [];
  for (const leader of five) {
    const elected = cluster.copy();
    if (!elect(elected, leader)) continue;
    next.push(leader);
    leadersLogs.push(termsOf(cluster.states[leader]!));
    // A vote depends only on two logs, so each voter can be tried at each of its stages separately.
    const stages = five.map((node) => stagesOf(elected, leader, node));
    for (const candidate of five)
      for (const log of stages[candidate]!.map(termsOf)) {
        const mayVote = (node: NodeId): boolean =>
          node === candidate || stages[node]!.some((state) => grantsVote(state, node, candidate, log));
        if (count(five, mayVote) >= 3) leadersLogs.push(log);
      }
  }
  return { next, logs: leadersLogs };
}
