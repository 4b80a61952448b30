/**
 * Rules of Paxos that a design has no reason to change. Breaking one takes about half as many ballots as two decisions do, so the
 * attacker notices it where it would miss the attack. It is only a doubt, because another protocol may be safe without the rule.
 */
import { compareBallots, formatBallot, sameBallot, type Ballot } from "../../protocols/core/index.ts";
import type { Stimulus } from "./local-steps.ts";

/** What a step has just done for the first time. */
export interface News {
  readonly sends: readonly Stimulus[];
  /** Each value as its `orderedKey`. */
  readonly decisions: readonly (readonly [slot: number, value: string])[];
}

/** @param sent returns all messages so far. */
export type Rule = (news: News, sent: () => readonly Stimulus[], quorum: number) => string | undefined;

interface Fields {
  readonly ballot?: Ballot;
  readonly slot?: number;
  readonly value?: unknown;
  readonly accepted?: { readonly ballot: Ballot; readonly value: unknown } | null;
}

const fieldsOf = ({ input }: Stimulus): Fields => (input.kind === "message" ? (input.message as Fields) : {});

const sendersOf = (messages: readonly Stimulus[]): number => new Set(messages.map(({ from }) => from)).size;

export const learningRule: Rule = ({ decisions }, sent, quorum) => {
  for (const [slot, value] of decisions) {
    const votes = sent().filter(
      (one) =>
        one.kind === "accepted" &&
        (fieldsOf(one).slot ?? 0) === slot &&
        value.includes(String(fieldsOf(one).value)),
    );
    const byBallot = Map.groupBy(votes, (vote) => formatBallot(fieldsOf(vote).ballot ?? null));
    if (![...byBallot.values()].some((together) => sendersOf(together) >= quorum))
      return "decides a value for which no majority has voted at one ballot";
  }
  return undefined;
};

/** In a log, only the promises are checked, because they have no field `accepted`. */
export const proposingRule: Rule = ({ sends }, sent, quorum) => {
  const accept = sends.find(({ kind }) => kind === "accept");
  const { ballot, value } = accept ? fieldsOf(accept) : {};
  if (ballot === undefined) return undefined;
  const promises = sent().filter(
    (one) => one.kind === "promise" && sameBallot(fieldsOf(one).ballot ?? lowest, ballot),
  );
  if (sendersOf(promises) < quorum) return "sends accept for a ballot that no majority has promised";
  const reportOf = (promise: Stimulus): Ballot => fieldsOf(promise).accepted?.ballot ?? lowest;
  const highestReports = [
    lowest,
    ...promises.filter((one) => fieldsOf(one).accepted?.value === value).map(reportOf),
  ];
  const isJustified = highestReports.some(
    (highest) => sendersOf(promises.filter((one) => compareBallots(reportOf(one), highest) <= 0)) >= quorum,
  );
  return isJustified
    ? undefined
    : "proposes a value other than the highest vote that a majority has reported";
};

const lowest: Ballot = { round: -1, node: 0 };
