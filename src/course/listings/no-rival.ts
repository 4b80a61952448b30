/** The invariant of the proof, in a form that fails at the proposal. Random runs seldom go on until two values are chosen. */
import {
  formatValue,
  isAbove,
  nodes,
  sameBallot,
  sameData,
  type Ballot,
  type NodeId,
  type NodeSet,
  type Property,
} from "../../protocols/core/index.ts";
import type { ListedPaxos } from "./paxos-protocol.ts";

interface Deed {
  readonly node: NodeId;
  readonly kind: "promise" | "accept" | "accepted";
  readonly ballot: Ballot;
  readonly value: string | null;
}

interface Quorums {
  readonly isChosenBy: (voters: NodeSet, ballot: Ballot) => boolean;
  readonly ballotInWords: (ballot: Ballot) => string;
}

/** It remembers the order of the run, so it does not suit an exhaustive search. */
export const noRival = (
  n: number,
  { isChosenBy, ballotInWords }: Quorums,
): Property<ListedPaxos, readonly Deed[]> => ({
  name: "once a value is proposed, no other can be chosen at a lower ballot",
  initial: [],
  watches: ["send"],
  observe(deeds, node, event) {
    if (event.kind !== "send" || !("ballot" in event.message) || event.message.kind === "prepare")
      return deeds;
    const { message } = event;
    const deed = {
      node,
      kind: message.kind,
      ballot: message.ballot,
      value: "value" in message ? message.value : null,
    };
    return deeds.some((other) => sameData(other, deed)) ? deeds : [...deeds, deed];
  },
  violation(deeds) {
    const maySupport = (node: NodeId, { ballot, value }: Deed): boolean => {
      const own = deeds.filter((deed) => deed.node === node);
      const vote = own.find((deed) => deed.kind === "accepted" && sameBallot(deed.ballot, ballot));
      return vote
        ? vote.value === value
        : !own.some((deed) => deed.kind === "promise" && isAbove(deed.ballot, ballot));
    };
    const mayWin = (rival: Deed): boolean =>
      isChosenBy(
        nodes(n).filter((node) => maySupport(node, rival)),
        rival.ballot,
      );
    for (const { ballot, value } of deeds.filter(({ kind }) => kind === "accept")) {
      const rival = deeds.find(
        (deed) => deed.value !== null && deed.value !== value && isAbove(ballot, deed.ballot) && mayWin(deed),
      );
      if (rival !== undefined)
        return `${formatValue(value)} is proposed in ${ballotInWords(ballot)}, although a quorum has voted or may still vote for ${formatValue(rival.value)} in ${ballotInWords(rival.ballot)}`;
    }
    return null;
  },
});
