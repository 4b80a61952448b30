import { isAbove, itemAt, majority, nodes } from "../../protocols/core/index.ts";
import { multiPaxos, multiPaxosModel, type Configuration } from "../../protocols/multi-paxos/index.ts";
import { afterOpening, service, type Puzzle } from "./puzzle.ts";

const ballots = nodes(2).map((node) => ({ round: node + 1, node }));

function modelOf(rules: NonNullable<Configuration<null, string, string>["rules"]>): Puzzle["model"] {
  const model = multiPaxosModel({
    protocol: multiPaxos({
      quorums: majority(nodes(3)),
      service,
      batch: { size: 1 },
      window: 2,
      isSticky: false,
      rules,
    }),
    nodes: ["Bandra", "Kurla", "Andheri"],
    slots: 2,
    asked: ["drains", "pumps"].map((command, node) => ({ node, command })),
    ballots,
    states: "essential, nacks unsaid",
  });
  return afterOpening(model, [
    [0, "timer"],
    [0, "prepare", [1, 2]],
  ]);
}

export const staleEntry = (): Puzzle => ({
  goal: "Make two replicas apply different commands in the same slot.",
  briefing:
    "Bandra leads ballot 1:0, and Kurla campaigns for 2:1 if it times out. Each has one client, whose command it proposes only as the leader. A node promises and accepts its own requests at once. The announcement that a slot is chosen waits under “applied”.",
  nudge:
    "The announcement that a slot is chosen does not contain the command. Who could have a different one in that slot?",
  explanation:
    "Bandra learned that the slot was chosen, and assumed that its own entry was the chosen one. That follows only if the entry has the ballot of the leader that makes the announcement.",
  model: modelOf({
    appliesNext({ log, role, replica: { next } }, ballot, below) {
      // The bug is a follower's. A leader that heeded an older ballot would apply a slot that it still has in flight.
      if (role.kind === "leading" && isAbove(role.ballot, ballot)) return null;
      return next < below && itemAt(log, next) !== null ? next : null;
    },
  }),
  // Only Kurla can fill slot 1, after it has adopted Bandra's command in slot 0.
  ballots: [...ballots.map((ballot) => ({ slot: 0, ballot })), { slot: 1, ballot: ballots[1]! }],
  bug: {
    where: "A follower applies an entry if",
    correctLine: "entry.slot < commitIndex && entry.ballot === ballot",
    wrongLine: "entry.slot < commitIndex",
    correctModel: modelOf({}),
  },
});
