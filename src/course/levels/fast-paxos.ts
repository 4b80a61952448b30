import { nodes } from "../../protocols/core/index.ts";
import { fastPaxosModel, fastPaxosQuorums, type Configuration } from "../../protocols/fast-paxos/index.ts";
import { afterOpening, type Puzzle } from "./puzzle.ts";

const [mayor, desai, patil] = [4, 5, 6];

function modelOf(rules: NonNullable<Configuration<string>["rules"]>): Puzzle["model"] {
  const model = fastPaxosModel({ quorums: fastPaxosQuorums(nodes(4)), rounds: 2, configuration: { rules } });
  const properties = model.properties!.filter(({ name }) => name === "at most one value is chosen");
  return afterOpening({ ...model, properties }, [
    [desai, "request"],
    [desai, "proposal", [mayor]],
    [patil, "request"],
    [patil, "proposal", [mayor]],
  ]);
}

export const anyReportedValue = (): Puzzle => ({
  goal: "Get two different values chosen.",
  briefing:
    "Two clients, Desai and Patil, propose in the fast round 1, where a value needs the votes of three of the four acceptors. Once you have delivered three votes to the Mayor, who coordinates, he can time out and start round 2, which is classic and is the last. He lists the reported votes alphabetically, so the drains come before the roads.",
  nudge: "A value can be chosen without the Mayor knowing it. Which three votes should he see?",
  explanation:
    "The Mayor heard of votes for both values, but only the roads could have had a fast quorum. After a collision, the coordinator must pick the value that may have been chosen.",
  model: modelOf({
    pick(reports) {
      const k = Math.max(...reports.map(({ vrnd }) => vrnd));
      const [value] = reports.flatMap(({ vrnd, vval }) => (vrnd === k ? (vval ?? []) : [])).toSorted();
      return value === undefined ? { kind: "free" } : { kind: "value", value };
    },
  }),
  bug: {
    where: "After a collision, the coordinator picks",
    correctLine: "votes.find((vote) => count(vote) + silent >= this.fastQuorum)",
    wrongLine: "votes[0]",
    correctModel: modelOf({}),
  },
});
