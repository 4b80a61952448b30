/** The invariant of the proof, in a form that fails at the proposal. Random runs seldom go on until two values are chosen. */
import {
  formatValue,
  nodes,
  sameBallot,
  sameData,
  type Ballot,
  type NodeId,
  type Property,
} from "../../protocols/core/index.ts";
import type { Rules } from "./paxos-proof.ts";
import type { ListedPaxos } from "./paxos-protocol.ts";

interface Deed {
  readonly node: NodeId;
  readonly kind: "promise" | "accept" | "accepted";
  readonly ballot: Ballot;
  readonly value: string | null;
}

/** It remembers the order of the run, so it does not suit an exhaustive search. */
export const noRival = (
  { n, isAbove, isChosenBy, ballotInWords }: Rules,
  name = "once a value is proposed, no other can be chosen at a lower ballot",
): Property<ListedPaxos, readonly Deed[]> => ({
  name,
  initial: [],
  watches: ["send"],
  observe(deeds, node, event) {
    if (event.kind !== "send") return deeds;
    const { message } = event;
    if (message.kind !== "promise" && message.kind !== "accept" && message.kind !== "accepted") return deeds;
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
