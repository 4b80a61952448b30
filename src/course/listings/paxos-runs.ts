/** Ballots of Paxos and Fast Paxos that are played by hand, and what they reveal about a program. */
import {
  formatBallot,
  isAbove,
  nodes,
  protocolOf,
  sameData,
  subsetsOfSize,
  type Ballot,
  type NodeId,
  type NodeSet,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { Rehearsal } from "./rehearsal.ts";
import {
  changedKinds,
  decisionsLike,
  describeKind,
  fits,
  isListedBallot,
  isText,
  type Shapes,
} from "./shapes.ts";

type V = ProtocolTypes;

export const propose = (value: string) => ({ kind: "propose", value });

/** A cluster of `n` acceptors. In Fast Paxos the next node is the Mayor, who alone proposes, and the one after him is a client. */
export class PaxosRehearsal extends Rehearsal {
  readonly n: number;

  constructor(Class: ProcessClass, n: number, hasMayor = false) {
    super(protocolOf(Class, n), hasMayor ? n + 1 : n);
    this.n = n;
  }

  /** Starts a ballot, and lets these acceptors promise until the proposer sends *accept*. Returns how many it has taken. */
  prepare(proposer: NodeId, value: string, acceptors: readonly NodeId[]): number {
    this.lose();
    const since = this.sent.length;
    const hasProposed = (): boolean => this.sentOf("accept", since).length > 0;
    this.request(proposer, propose(value));
    return this.exchange(proposer, acceptors, hasProposed);
  }

  /** Lets these acceptors vote until somebody decides. Returns how many it has taken. */
  accept(proposer: NodeId, acceptors: readonly NodeId[]): number {
    const before = this.decisions.length;
    const hasDecided = (): boolean => this.decisions.length > before;
    const count = this.exchange(proposer, acceptors, hasDecided);
    // The votes may go to another learner.
    this.deliver(({ from, message }) => message.kind === "accepted" && acceptors.includes(from), hasDecided);
    return count;
  }

  /** Lets these acceptors vote, and loses their votes. */
  voteUnheard(proposer: NodeId, acceptors: readonly NodeId[]): void {
    this.deliver(
      ({ from, to, message }) => from === proposer && acceptors.includes(to) && message.kind !== "accepted",
    );
  }

  voteFast(acceptor: NodeId, value: string): void {
    this.supply(this.n + 1, acceptor, { kind: "fastProposal", value });
  }

  /** Starts ballots whose messages are lost, until the next one would be in this round. */
  skipTo(proposer: NodeId, round: number, value: string): void {
    const latest = (): number =>
      (
        this.sentOf("prepare").findLast(({ from }) => from === proposer)?.message["ballot"] as
          | Ballot
          | undefined
      )?.round ?? 0;
    for (let tries = 0; tries < round && latest() < round - 1; tries++)
      this.request(proposer, propose(value));
  }
}

const proposal = { ballot: isListedBallot, value: isText };
const shapes: Shapes = {
  prepare: { ballot: isListedBallot },
  promise: { ballot: isListedBallot, accepted: (vote) => vote === null || fits(vote, proposal) },
  accept: proposal,
  accepted: proposal,
};

/**
 * Any order of ballots is safe, so this is the program's own if its acceptors agree on one, and otherwise the lesson's.
 * @param fields those of a *prepare* besides its ballot.
 */
export function orderOfBallots(
  newRun: () => Rehearsal,
  fields: object = {},
): (a: Ballot, b: Ballot) => boolean {
  const known = new Map<string, boolean>();
  function refuses(promised: Ballot, ballot: Ballot): boolean {
    const key = `${formatBallot(promised)} ${formatBallot(ballot)}`;
    if (known.has(key)) return known.get(key)!;
    const run = newRun();
    for (const one of [promised, ballot])
      run.supply(one.node, 2, { kind: "prepare", ballot: one, ...fields });
    known.set(key, !run.sentOf("promise").some(({ message }) => sameData(message["ballot"], ballot)));
    return known.get(key)!;
  }
  return (a, b) => (refuses(a, b) === refuses(b, a) ? isAbove(a, b) : refuses(a, b));
}

/** What a program shows of itself in undisturbed ballots. */
export class Habits {
  readonly Class: ProcessClass;
  readonly hasMayor: boolean;
  /** What the checks need and the program lacks. They can then only compare decisions. */
  readonly missing: readonly string[];
  readonly withValues: (protocol: Protocol<V>) => Protocol<V>;
  readonly isAbove: (a: Ballot, b: Ballot) => boolean;
  readonly #fastRound: number | undefined;
  readonly #known = new Map<string, boolean>();

  constructor(Class: ProcessClass, hasMayor: boolean) {
    [this.Class, this.hasMayor] = [Class, hasMayor];
    this.isAbove = orderOfBallots(() => new PaxosRehearsal(Class, 3, hasMayor));
    const [run, proposer] = [new PaxosRehearsal(Class, 3, hasMayor), this.proposerIn(3)];
    const ballot = (): void => {
      run.request(proposer, propose("drains"));
      run.deliver(() => true);
    };
    ballot();
    this.withValues = decisionsLike(run, "drains");
    // Only a second ballot shows a promise that reports a vote.
    ballot();
    const isOwnVoteSilent =
      !hasMayor &&
      run.sentOf("accepted").length > 0 &&
      !run.sent.some(({ from, to }) => from === proposer && to === proposer);
    this.missing = [
      ...changedKinds(run, shapes).map((kind) => describeKind(kind, shapes)),
      ...(isOwnVoteSilent ? ["the messages that a node sends to itself"] : []),
    ];
    const fast = hasMayor ? new PaxosRehearsal(Class, 3, true) : undefined;
    fast?.voteFast(0, "drains");
    this.#fastRound = (fast?.sentOf("accepted")[0]?.message["ballot"] as Ballot | undefined)?.round;
  }

  /** Not node 0, whose first ballot is the lowest, and may therefore skip phase 1. */
  proposerIn(n: number): NodeId {
    return this.hasMayor ? n : Math.min(1, n - 1);
  }

  /** Whether the votes of exactly these acceptors make the program decide. */
  isChosenBy(n: number, voters: NodeSet, ballot?: Ballot): boolean {
    const isFast = ballot !== undefined && ballot.round === this.#fastRound;
    return this.#remembered(`${n} ${isFast} ${voters.join()}`, () => {
      const [run, proposer] = [new PaxosRehearsal(this.Class, n, this.hasMayor), this.proposerIn(n)];
      if (isFast) for (const node of voters) run.voteFast(node, "drains");
      else run.prepare(proposer, "drains", [...voters, ...nodes(n).filter((node) => !voters.includes(node))]);
      run.accept(proposer, voters);
      return run.decisions.length > 0;
    });
  }

  /** Whether the votes show what is chosen. They do not if even all of them decide nothing. */
  showsVotes(n: number): boolean {
    return this.missing.length === 0 && this.isChosenBy(n, nodes(n));
  }

  /** The number of promises after which the program proposes. */
  promisesFor(n: number): number {
    return new PaxosRehearsal(this.Class, n, this.hasMayor).prepare(this.proposerIn(n), "drains", nodes(n));
  }

  /** The smallest sets of three acceptors that can finish a first ballot on their own, or else all three. */
  get workingSets(): readonly NodeSet[] {
    const works = [1, 2]
      .flatMap((size) => [...subsetsOfSize(nodes(3), size)])
      .filter((live) => {
        const [run, proposer] = [
          new PaxosRehearsal(this.Class, 3, this.hasMayor),
          this.hasMayor ? 3 : live.at(-1)!,
        ];
        run.request(proposer, propose("drains"));
        run.deliver(({ to }) => to === proposer || live.includes(to));
        return run.decisions.length > 0;
      });
    const smallest = Math.min(...works.map(({ length }) => length));
    return works.length === 0 ? [nodes(3)] : works.filter(({ length }) => length === smallest);
  }

  #remembered(key: string, find: () => boolean): boolean {
    return this.#known.get(key) ?? this.#known.set(key, find()).get(key)!;
  }
}
