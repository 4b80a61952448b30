/** What five nodes have done in a run of a log, counted without any of the sheet's code. */
import { slotInWords } from "../../../src/course/scenarios/multi-paxos/ledger-phrases.ts";
import type { Trace } from "../../../src/engine/sim/index.ts";
import { formatBallot, isAbove, nodes, type Ballot } from "../../../src/protocols/core/index.ts";

type Value = string | Parameters<typeof slotInWords>[0];
const inWords = (value: Value): string => (typeof value === "string" ? value : slotInWords(value));

interface Fields {
  readonly kind: string;
  readonly ballot: Ballot;
  readonly slot: number;
  readonly value: Value;
}

export class PlainCount {
  readonly #sent: readonly (Fields & { readonly node: number })[];
  readonly proposals: readonly { ballot: Ballot; slot: number; value: string }[];
  readonly applied: readonly { node: number; slot: number; value: string }[];

  /** @param isOwnReplySilent whether a leader's request is also its own promise or vote. */
  constructor({ events }: Trace, isOwnReplySilent = false) {
    const replies: Record<string, string> = isOwnReplySilent
      ? { prepare: "promise", accept: "accepted" }
      : {};
    this.#sent = events.flatMap((event) => {
      if (event.kind !== "send") return [];
      const sent = { ...(event.message as Fields), node: event.node };
      return sent.kind in replies ? [sent, { ...sent, kind: replies[sent.kind]! }] : sent;
    });
    const proposals = this.#sent
      .filter(({ kind }) => kind === "accept")
      .map(({ ballot, slot, value }) => ({ ballot, slot, value: inWords(value) }));
    this.proposals = [...new Map(proposals.map((one) => [JSON.stringify(one), one])).values()];
    this.applied = events.flatMap((event) => {
      if (event.kind !== "decide") return [];
      const { kind = "applied", slot, value } = event.decision as Partial<Fields>;
      return kind === "applied" ? { node: event.node, slot: slot!, value: inWords(value!) } : [];
    });
  }

  /** Whether two nodes have applied different values in one slot. */
  get disagrees(): boolean {
    return this.applied.some((a) => this.applied.some((b) => a.slot === b.slot && a.value !== b.value));
  }

  /** Two chosen values are a violation even if no node has applied the second yet. */
  get isViolation(): boolean {
    return this.disagrees || this.proposals.some(({ slot }) => this.#winners(slot, false).length > 1);
  }

  promiseOf(node: number): Ballot | undefined {
    const ballots = this.#sent
      .filter((sent) => sent.node === node && ["promise", "accepted"].includes(sent.kind))
      .map(({ ballot }) => ballot);
    return ballots.find((ballot) => !ballots.some((other) => isAbove(other, ballot)));
  }

  votersFor(slot: number, label: string): readonly number[] {
    const votes = this.#sent.filter(
      (sent) => sent.kind === "accepted" && sent.slot === slot && formatBallot(sent.ballot) === label,
    );
    return nodes(5).filter((node) => votes.some((vote) => vote.node === node));
  }

  verdictIn(slot: number): { readonly kind: string; readonly values: readonly string[] } {
    const [chosen, open] = [this.#winners(slot, false), this.#winners(slot, true)];
    if (chosen.length > 0) return { kind: "chosen", values: chosen };
    if (open.length > 0) return { kind: "open", values: open };
    const isGap = this.proposals.some(
      (later) => later.slot > slot && this.#winners(later.slot, true).length > 0,
    );
    return { kind: isGap ? "gap" : "free", values: [] };
  }

  /** The values with three votes at one ballot, if need be with those of all the nodes that may still vote there. */
  #winners(slot: number, countsFutureVotes: boolean): readonly string[] {
    const winners = this.proposals.filter(({ ballot, slot: own }) => {
      if (own !== slot) return false;
      const voters = this.votersFor(slot, formatBallot(ballot));
      const mayVote = (node: number): boolean => !isAbove(this.promiseOf(node) ?? ballot, ballot);
      return (
        nodes(5).filter((node) => voters.includes(node) || (countsFutureVotes && mayVote(node))).length >= 3
      );
    });
    return [...new Set(winners.map(({ value }) => value))].sort();
  }
}
