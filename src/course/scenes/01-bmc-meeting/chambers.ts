/** The figures of the council chamber, with one seat for each corporator. */
import type { Run } from "../../../engine/sim/index.ts";
import { chamberFigure, show, type SheetFigure } from "../../../figures/index.ts";
import {
  compareBallots,
  majority,
  seconds,
  type NodeId,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { propose, singleDecree, type SingleDecree } from "../../../protocols/single-decree/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import {
  corporatorNames,
  corporators,
  naiveMajority,
  repairedMajority,
  separate,
  steadyNetwork,
} from "../../scenarios/index.ts";

type Vote = ReturnType<typeof naiveMajority.run>;
type Caption = Omit<Parameters<typeof chamberFigure>[1], "values">;

const plans = ["drains", "pumps"];
const seatsShowDecisions = { subtitle: "Each seat shows one corporator’s decision.", blank: "undecided" };
const decidedTwice = { title: "Two values have been decided", tone: "bad" } as const;

/** Draws the chamber after a single vote between the drains and the pumps. */
export function singleVote(seed: number): {
  readonly majorityVote: Vote;
  readonly tally: Readonly<Record<"drains" | "pumps", number>>;
  readonly voteChamber: SheetFigure;
} {
  const majorityVote = naiveMajority.run({ seed });
  const votes = new Map(
    majorityVote.trace.events.flatMap((event) =>
      event.kind === "send" && event.message.kind === "vote"
        ? [[event.node, event.message.value] as const]
        : [],
    ),
  );
  const votesFor = (plan: string): number => [...votes.values()].filter((vote) => vote.includes(plan)).length;
  const tally = { drains: votesFor("drains"), pumps: votesFor("pumps") };
  const isSplit = Object.keys(majorityVote.summary.decided).length === 0;
  const voteChamber = showChamber(votes, {
    title: isSplit
      ? "Neither value has a majority"
      : `The ${tally.drains > tally.pumps ? "drains" : "pumps"} have a majority`,
    subtitle: "Each seat shows one corporator’s vote.",
    blank: "cut off",
  });
  return { majorityVote, tally, voteChamber };
}

/** Draws each corporator's decision after a second round of voting. */
export function secondVote(): { readonly askedAgain: Vote; readonly secondVoteChamber: SheetFigure } {
  const askedAgain = naiveMajority.run({ askAgain: true });
  const secondVoteChamber = showChamber(decisionsIn(askedAgain.run), {
    ...seatsShowDecisions,
    ...decidedTwice,
  });
  return { askedAgain, secondVoteChamber };
}

/** Draws the chamber after the same evening under the rules of Paxos. */
export function repairedVote(): {
  readonly repaired: ReturnType<typeof repairedMajority.run>;
  readonly finalChamber: SheetFigure;
} {
  const repaired = repairedMajority.run({
    rules: {
      planToPropose: (own, reported) => reported ?? own,
      counts: (vote, other) => compareBallots(vote.ballot, other.ballot) > 0,
      mayAnswer: (ballot, answered) => compareBallots(ballot, answered) >= 0,
    },
  });
  const decisions = decisionsIn(repaired.run);
  const allAgree = { title: `All ${decisions.size} agree`, tone: "good" } as const;
  const verdict = new Set(decisions.values()).size > 1 ? decidedTwice : allAgree;
  return { repaired, finalChamber: showChamber(decisions, { ...seatsShowDecisions, ...verdict }) };
}

/** Draws each corporator's decision during a partition, with a proposer on each side. */
export function partitionedCouncil(): {
  readonly split: Run<SingleDecree<string>>;
  readonly splitChamber: SheetFigure;
} {
  const split = simulate({
    protocol: singleDecree<string>({
      quorums: majority(corporators),
      learners: [0, 114],
      audience: corporators,
    }),
    nodes: corporatorNames,
    network: steadyNetwork,
    seed: 1,
    untilTime: seconds(1),
    schedule: [
      separate("cable", [corporators.slice(0, 114), corporators.slice(114)]),
      propose(0, "drains"),
      propose(114, "pumps"),
    ],
  });
  const splitChamber = showChamber(decisionsIn(split), {
    ...seatsShowDecisions,
    title: "During the partition",
  });
  return { split, splitChamber };
}

/** Groups the seats by the plan that each corporator has in `values`. */
function showChamber(values: ReadonlyMap<NodeId, string>, caption: Caption): SheetFigure {
  const planIn = (value?: string): string | null =>
    value === undefined ? null : (plans.find((plan) => value.includes(plan)) ?? "neither");
  const members = corporatorNames.map((name, node) => ({ name, value: planIn(values.get(node)) }));
  const figure = chamberFigure(members, { ...caption, values: plans });
  show(figure);
  return figure;
}

function decisionsIn<V extends ProtocolTypes & { decision: { value: string } }>({
  decisions,
}: Run<V>): ReadonlyMap<NodeId, string> {
  return new Map(decisions.map(({ node, decision }) => [node, decision.value]));
}
