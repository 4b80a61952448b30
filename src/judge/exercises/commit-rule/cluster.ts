/**
 * A small Raft cluster that calls the solution for every decision that the exercise covers. Each method is one exchange of
 * messages, and whatever a schedule does not deliver is lost.
 */
import { majoritySize, nodes, sameData, type NodeId } from "../../../protocols/core/index.ts";
import { literal } from "../../core/literal.ts";
import { nodesText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import { termsText } from "./appending.ts";
import {
  groupsOf,
  type CommitRuleModule,
  type Configuration,
  type Entry,
  type LastEntry,
} from "./reference.ts";

interface Server {
  currentTerm: number;
  votedFor: NodeId | null;
  log: readonly Entry[];
  commitIndex: number;
  /** Null unless the server regards itself as the leader. */
  matchIndex: readonly number[] | null;
}

/** A membership change is a log entry, and a server uses the latest one in its log (section 6). */
export const changes = { joint: "C(old,new)", final: "C(new)" } as const;

/** The members before and after the change. */
export type Members = Omit<Configuration & { readonly kind: "joint" }, "kind">;

const lastOf = (log: readonly Entry[]): LastEntry => ({
  lastLogIndex: log.length,
  lastLogTerm: log.at(-1)?.term ?? 0,
});

export class RaftCluster {
  readonly #module: CommitRuleModule;
  readonly #trial: Trial;
  readonly #word: string;
  readonly #servers: readonly Server[];
  readonly #members: Members;
  /** By index, the entry that was first committed there, and the term of the server that did so. */
  readonly #committed: { readonly entry: Entry; readonly inTerm: number }[] = [];
  #isViolated = false;

  /** @param logs the terms in each server's initial log. */
  constructor(
    module: CommitRuleModule,
    trial: Trial,
    word: string,
    logs: readonly (readonly number[])[],
    members: Members = { old: nodes(logs.length), new: nodes(logs.length) },
  ) {
    this.#module = module;
    this.#trial = trial;
    this.#word = word;
    this.#members = members;
    const currentTerm = Math.max(0, ...logs.flat());
    this.#servers = logs.map((terms) => ({
      currentTerm,
      votedFor: null,
      log: terms.map((term, nth) => this.#entry(term, nth + 1)),
      commitIndex: 0,
      matchIndex: null,
    }));
  }

  server(id: NodeId): Readonly<Server> {
    return this.#servers[id]!;
  }

  /** Runs an election, and returns whether the candidate wins. By default, it stands in a term above that of every server. */
  elect(id: NodeId, voters: readonly NodeId[], term = this.#newTerm()): boolean {
    if (this.#isViolated) return false;
    const candidate = Object.assign(this.#servers[id]!, {
      currentTerm: term,
      votedFor: id,
      matchIndex: null,
    }) as Server;
    this.#trial.note(() => `Server ${id} asks ${nodesText(voters)} for their votes in term ${term}.`);
    const votes = this.#votes(id, voters, term);
    for (const voter of voters) this.#enter(voter, term);
    for (const voter of votes) this.#servers[voter]!.votedFor = id;
    if (!this.#wins(id, votes)) return false;
    candidate.matchIndex = this.#servers.map(() => 0);
    this.#trial.note(() => `Server ${id} is the leader of term ${term}.`);
    const lost = this.#firstMissing(id, term);
    this.#invariant(
      lost === -1,
      () =>
        `Entry ${lost + 1}, ${literal(this.#committed[lost]!.entry)}, was committed, but server ${id} is elected for term ${term} without it: its log has the terms ${termsText(candidate.log)}.`,
    );
    return true;
  }

  /** The leader appends an entry to its own log. */
  write(id: NodeId, command?: string): void {
    const leader = this.#servers[id]!;
    if (leader.matchIndex === null || this.#isViolated) return;
    const entry = this.#entry(leader.currentTerm, leader.log.length + 1, id);
    leader.log = [...leader.log, command === undefined ? entry : { ...entry, command }];
    this.#trial.note(() => `Server ${id} appends entry ${leader.log.length}, ${literal(leader.log.at(-1))}.`);
    this.#advance(id);
  }

  /** The leader replicates entries to each receiver, and commits what it can after each reply. */
  send(id: NodeId, receivers: readonly NodeId[], size = Infinity, omitted = 0): void {
    for (const to of receivers) {
      if (this.#servers[id]!.matchIndex === null || this.#isViolated) return;
      this.replicate(id, to, size, omitted);
      this.#advance(id);
    }
  }

  /**
   * The leader sends `size` entries that end `omitted` before the end of its log, as a delayed message or a small batch does.
   * It backs up by one entry after each refusal.
   */
  replicate(id: NodeId, to: NodeId, size: number, omitted = 0): void {
    const [leader, follower] = [this.#servers[id]!, this.#servers[to]!];
    const { log, currentTerm: term, commitIndex: leaderCommit, matchIndex } = leader;
    const end = Math.max(0, log.length - omitted);
    this.#trial.note(() => `Server ${id} sends AppendEntries to server ${to}.`);
    for (let prevLogIndex = Math.max(0, end - size); prevLogIndex >= 0; prevLogIndex--) {
      const entries = log.slice(prevLogIndex, end);
      const message = {
        term,
        prevLogIndex,
        prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
        entries,
        leaderCommit,
      };
      const { currentTerm, commitIndex } = follower;
      const answer = this.#module.onAppendEntries({ currentTerm, commitIndex, log: follower.log }, message);
      if (term < currentTerm && !answer.success) return;
      this.#enter(to, term);
      if (!answer.success) continue;
      Object.assign(follower, { log: answer.log, commitIndex: answer.commitIndex });
      leader.matchIndex = matchIndex!.with(to, Math.max(matchIndex![to]!, answer.matchIndex));
      this.#record(to);
      return;
    }
  }

  #entry(term: number, index: number, leader?: NodeId): Entry {
    return {
      term,
      command: `${this.#word} ${term}.${index}${leader === undefined ? "" : ` from ${leader}`}`,
    };
  }

  #newTerm(): number {
    return Math.max(...this.#servers.map(({ currentTerm }) => currentTerm)) + 1;
  }

  #enter(id: NodeId, term: number): void {
    const server = this.#servers[id]!;
    if (term > server.currentTerm)
      Object.assign(server, { currentTerm: term, votedFor: null, matchIndex: null });
  }

  #configuration(id: NodeId): Configuration {
    const has = (change: string): boolean => this.#servers[id]!.log.some(({ command }) => command === change);
    if (has(changes.final)) return { kind: "simple", members: this.#members.new };
    return has(changes.joint)
      ? { kind: "joint", ...this.#members }
      : { kind: "simple", members: this.#members.old };
  }

  #votes(candidateId: NodeId, voters: readonly NodeId[], term: number): readonly NodeId[] {
    const request = { term, candidateId, ...lastOf(this.#servers[candidateId]!.log) };
    return voters.filter((voter) => {
      const { currentTerm, votedFor, log } = this.#servers[voter]!;
      return this.#module.grantsVote({ currentTerm, votedFor, ...lastOf(log) }, request);
    });
  }

  #wins(id: NodeId, votes: readonly NodeId[]): boolean {
    const groups = groupsOf(this.#configuration(id));
    return (
      groups.flat().includes(id) &&
      groups.every(
        (group) =>
          group.filter((one) => one === id || votes.includes(one)).length >= majoritySize(group.length),
      )
    );
  }

  /** The position of the first entry that was committed before `term` and is not in this server's log, or -1. */
  #firstMissing(id: NodeId, term: number): number {
    const { log } = this.#servers[id]!;
    return this.#committed.findIndex(
      ({ entry, inTerm }, nth) => inTerm < term && !sameData(log[nth]?.command, entry.command),
    );
  }

  /**
   * Lets the leader advance its commit index. If a server that lacks a committed entry could now win an election, that election
   * is run, to expose the loss.
   */
  #advance(id: NodeId): void {
    if (this.#isViolated) return;
    const leader = this.#servers[id]!;
    const { currentTerm, commitIndex, log } = leader;
    leader.commitIndex = this.#module.mayCommitUpTo({
      currentTerm,
      commitIndex,
      terms: log.map(({ term }) => term),
      matchIndex: leader.matchIndex!.with(id, log.length),
      configuration: this.#configuration(id),
    });
    this.#record(id);
    const term = this.#newTerm();
    const all = nodes(this.#servers.length);
    for (const rival of all.filter((one) => this.#firstMissing(one, term) !== -1)) {
      const votes = this.#trial.probe(() =>
        this.#votes(
          rival,
          all.filter((one) => one !== rival),
          term,
        ),
      );
      if (this.#wins(rival, votes)) this.elect(rival, votes, term);
    }
  }

  #record(id: NodeId): void {
    const { log, commitIndex, currentTerm } = this.#servers[id]!;
    for (const [nth, entry] of log.slice(0, commitIndex).entries()) {
      if (nth === this.#committed.length) this.#committed.push({ entry, inTerm: currentTerm });
      const first = this.#committed[nth]!.entry;
      this.#invariant(
        sameData(first.command, entry.command),
        () =>
          `Entry ${nth + 1}, ${literal(first)}, was committed, but server ${id} commits ${literal(entry)} in its place.`,
      );
    }
  }

  #invariant(holds: boolean, sentence: () => string): void {
    this.#isViolated ||= !this.#trial.invariant("safety", holds, () => ({
      sentence: sentence(),
      expected: "every later leader has a committed entry, and no server commits another at its index",
    }));
  }
}
