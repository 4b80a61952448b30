import type { Link, Network, Run } from "../../../engine/sim/index.ts";
import {
  formatBallot,
  majority,
  milliseconds,
  nodes,
  type Ballot,
  type Duration,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  propose,
  randomisedBackoff,
  singleDecree,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { steadyNetwork } from "../../scenarios/index.ts";
import { bandra, kurla } from "../../scenarios/wards.ts";
import { showSpaceTime } from "../output.ts";

const bhandup = 2;
const shortLink: Partial<Link> = { latency: { kind: "constant", latency: milliseconds(1) } };

/** A message takes 1 ms between Bandra and Kurla, and 10 ms on any other link. */
const city: Network = {
  ...steadyNetwork,
  link: (from, to) => (from < bhandup && to < bhandup ? shortLink : undefined),
};

/** Bandra and Kurla both propose, and each retries exactly `wait` after a nack. */
export function runDuel(wait: Duration, untilTime: Time): Run<SingleDecree<string>> {
  return simulate({
    protocol: singleDecree<string>({
      quorums: majority(nodes(5)),
      retry: { ...randomisedBackoff(), backoff: () => ({ min: wait, max: wait }) },
    }),
    nodes: ["Bandra", "Kurla", "Bhandup", "Mulund", "Malad"],
    network: city,
    seed: 1,
    untilTime,
    schedule: [propose(bandra, "drains"), propose(kurla, "pumps", milliseconds(10.5))],
  });
}

/** Draws the messages between Bhandup and the two rival proposers. */
export function duellingProposers(): Run<SingleDecree<string>> {
  const duel = runDuel(milliseconds(4), milliseconds(80));
  showSpaceTime(duel.trace, {
    title: "Bandra and Kurla pre-empt each other at Bhandup",
    nodes: [bandra, bhandup, kurla],
    messageLabels: true,
    words: {
      message: (message) => {
        const { kind, ballot } = message as { kind: string; ballot: Ballot };
        return `${kind} ${formatBallot(ballot)}`;
      },
    },
    filter: ({ from, to, end }) => (from === bhandup) !== (to === bhandup) && end.kind === "delivered",
  });
  return duel;
}
