import { milliseconds, nodes, type Protocol } from "../../protocols/core/index.ts";
import { firstCome, plainMajority, type NaiveVote } from "../../protocols/naive-votes/index.ts";
import { agreement } from "../../protocols/properties/index.ts";
import { afterOpening, type Puzzle } from "./puzzle.ts";

type V = NaiveVote<string>;

const modelOf = (protocol: Protocol<V>): Puzzle["model"] =>
  afterOpening<V>({
    protocol,
    nodes: ["Bandra", "Kurla", "Andheri"],
    requests: ["drains", "pumps"].map((value, node) => ({ node, request: { kind: "propose", value } })),
    properties: [agreement()],
    within: { name: "two rounds", message: (message) => message.kind === "result" || message.round <= 2 },
  });

const goal = "Make two nodes decide different values.";

export const firstProposalWins = (): Puzzle => ({
  goal,
  briefing:
    "Each node decides the first proposal that it receives. You are the network, so no message arrives until you deliver it, not even one that a node sends to itself. Start by asking a node for its value.",
  nudge: "You need not deliver a proposal to everybody.",
  explanation:
    "Two messages can reach different nodes in different orders, so the nodes cannot agree on which came first.",
  model: modelOf(firstCome(nodes(3))),
});

export const votingAgain = (): Puzzle => ({
  goal,
  briefing:
    "A proposer decides when two nodes have voted for its value. Each node votes once per round, until it has decided. You also control the timers: a proposer that times out starts round 2, which is the last.",
  nudge: "Let one proposer win round 1, and keep its announcement from the others.",
  explanation:
    "The two majorities had a voter in common, but the proposer of round 2 never asked how that node had voted before.",
  columns: 6,
  model: modelOf(plainMajority({ everyone: nodes(3), askAgainAfter: milliseconds(100) })),
});
