import { majority, milliseconds, nodes } from "../../../protocols/core/index.ts";
import {
  fixedBackoff,
  singleDecree,
  singleDecreeSafety,
  type Roles,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import type { Run, Scheduled, Setup } from "../../../engine/sim/index.ts";
import { propose } from "../../scenarios/index.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { simulateCommittee, crash, cutLinks, tenMilliseconds } from "../../scenarios/schedule.ts";
import { andheri, bandra, kurla } from "../../scenarios/wards.ts";
import { rolesBy } from "./paxos.ts";

type V = SingleDecree<string>;

const quorums = majority(nodes(3));

/** A proposer that gets no answer retries only after a second, by which time most scenes have ended. */
const protocolWith = (roles: Partial<Roles<string>> = {}) =>
  singleDecree({
    quorums,
    retry: fixedBackoff({ roundTrip: milliseconds(400), first: milliseconds(1_000) }),
    roles,
  });

const runScene = (schedule: readonly Scheduled<V>[], overrides: Partial<Setup<V>> = {}): Run<V> =>
  simulateCommittee<V>(3, {
    protocol: protocolWith(),
    network: tenMilliseconds,
    properties: singleDecreeSafety(quorums),
    schedule,
    untilTime: milliseconds(800),
    ...overrides,
  });

/**
 * Andheri's second vote gets "the pumps" chosen without Bandra hearing of it. Bandra later asks Andheri for a
 * promise.
 */
export function secondVoteScene(): Scene<V> {
  const schedule = [
    propose(bandra, "the drains"),
    propose(kurla, "the pumps", milliseconds(5)),
    cutLinks("link failure", [kurla], [bandra], milliseconds(22)),
    crash(kurla, milliseconds(60)),
  ];
  const lost = (from: number, to: number) => {
    return { from, to, message: { kind: "prepare", ballot: { round: 1, node: from } } } as const;
  };
  const messageFaults = [lost(bandra, kurla), lost(kurla, andheri)];
  return {
    run: runScene(schedule, { messageFaults, untilTime: milliseconds(1_500) }),
    title: "A second accept request, for a different value",
    goal: "You are Andheri, an acceptor that has already voted once. Never let two values be chosen.",
    success:
      "The pumps are chosen, and because you report them to Bandra's next ballot, they remain the only chosen value.",
    keyMoment: {
      step: "Andheri receives the prepare for ballot 2:0",
      label: "you report your vote",
      text: "Kurla had crashed, so yours was the only promise in Bandra's quorum that could report the pumps.",
    },
    you: "Andheri",
    ask: [
      {
        on: { kind: "accept", value: "the pumps" },
        question:
          "You have accepted the drains at ballot 1:0. Kurla now proposes the pumps at ballot 1:1. What do you do?",
        right: "Accept, and overwrite the drains",
        rule: "an acceptor stores only the highest-numbered proposal that it has accepted.",
        choices: {
          "Accept, but keep the drains on your disk": protocolWith(
            rolesBy({ kept: (old, later) => old ?? later }),
          ),
        },
      },
    ],
  };
}
