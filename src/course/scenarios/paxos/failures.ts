import { majority, milliseconds, nodes, type NodeId, type Protocol } from "../../../protocols/core/index.ts";
import {
  acceptorRole,
  fixedBackoff,
  singleDecree,
  singleDecreeSafety,
  type AcceptorRole,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import type { Run, Setup } from "../../../engine/sim/index.ts";
import {
  simulateCommittee,
  crash,
  outage,
  partition,
  reconnect,
  restart,
  separate,
  steadyNetwork,
} from "../schedule.ts";
import { andheri, bandra, committee, kurla } from "../wards.ts";
import { committeeRun, propose } from "./committee.ts";
import { acceptorThatWrites } from "./roles.ts";

type V = SingleDecree<string>;

const quorums = majority(nodes(3));
const firstBallot = { round: 1, node: bandra };

/** A run on three nodes in which every message takes 10 ms. */
function runPaxos(setup: Partial<Setup<V>>): Run<V> {
  return simulateCommittee<V>(3, {
    protocol: paxos(),
    properties: singleDecreeSafety(quorums),
    untilTime: milliseconds(300),
    ...setup,
  });
}

/** Paxos with a distinguished learner, which counts the votes and announces the decision. */
const paxos = (acceptor: AcceptorRole<string> = acceptorRole(), learner: NodeId = andheri): Protocol<V> =>
  singleDecree<string>({
    quorums,
    learners: [learner],
    audience: nodes(3),
    retry: fixedBackoff({ roundTrip: milliseconds(40), first: milliseconds(30) }),
    roles: { acceptor },
  });

export interface PowerCut {
  /**
   * When Kurla loses power: after it has sent its promise to Andheri, or just as it is about to persist it.
   */
  readonly strikes?: "after the promise" | "as it writes";
  /** Whether Kurla's disk survives the power cut. */
  readonly disk?: "kept" | "lost";
  readonly acceptor?: AcceptorRole<string>;
}

/**
 * Kurla promises ballot 1:0 to Bandra and then 1:2 to Andheri, and loses power for about ten milliseconds.
 * Bandra's delayed *accept* arrives after the restart.
 */
export function powerCut({ strikes = "after the promise", disk = "kept", acceptor }: PowerCut = {}): Run<V> {
  const vote = { ballot: firstBallot, value: "drains" };
  return runPaxos({
    protocol: paxos(acceptor),
    schedule: [
      propose(bandra, "drains"),
      propose(andheri, "pumps", milliseconds(12)),
      ...(strikes === "after the promise" ? [crash(kurla, milliseconds(24))] : []),
      restart(kurla, milliseconds(34), disk),
    ],
    crashBefore:
      strikes === "as it writes" ? [{ node: kurla, effect: ({ kind }) => kind === "persist", nth: 2 }] : [],
    messageFaults: [
      { from: bandra, to: kurla, message: { kind: "accept", ...vote }, delay: milliseconds(6) },
      // Drop Bandra's promise, or Andheri would learn of Bandra's vote and adopt "drains".
      {
        from: bandra,
        to: andheri,
        message: { kind: "promise", ballot: { round: 1, node: andheri }, accepted: vote },
      },
    ],
  });
}

/**
 * Bandra sends accept requests for "drains" and crashes before accepting the value itself. After its restart
 * it is asked to propose "pumps", while its old *accept* is still in flight.
 */
export function restartedProposer(): Run<V> {
  const message = { kind: "accept", ballot: firstBallot, value: "drains" } as const;
  return runPaxos({
    schedule: [
      propose(bandra, "drains"),
      restart(bandra, milliseconds(22)),
      propose(bandra, "pumps", milliseconds(24)),
    ],
    // Bandra's first two writes are its ballot and its promise, so the third is its vote.
    crashBefore: [{ node: bandra, effect: ({ kind }) => kind === "persist", nth: 3 }],
    messageFaults: [kurla, andheri].map((to) => ({ from: bandra, to, message, delay: milliseconds(10) })),
  });
}

/** The correct protocol that `strangeEvening` is compared with. */
export const soundEvening: Protocol<V> = paxos(acceptorRole(), bandra);

/** A run for the learner to diagnose: Kurla breaks a rule in one step, long before two values are chosen. */
export function strangeEvening(): Run<V> {
  // Persists everything except its vote for "drains".
  const careless = acceptorThatWrites(
    (before, after) => before !== after && after.accepted?.value !== "drains",
  );
  const buggy = paxos(careless, bandra);
  return runPaxos({
    protocol: {
      ...soundEvening,
      step: (state, input, context) =>
        (context.self === kurla ? buggy : soundEvening).step(state, input, context),
    },
    messageFaults: [
      { from: bandra, to: andheri, message: { kind: "accept", ballot: firstBallot, value: "drains" } },
    ],
    schedule: [
      propose(bandra, "drains"),
      crash(bandra, milliseconds(32)),
      ...outage(kurla, milliseconds(34), milliseconds(44)),
      propose(andheri, "pumps", milliseconds(50)),
    ],
  });
}

/**
 * Among five acceptors, Bandra, Dadar and Colaba choose "drains". Kurla then runs phase 1, and Andheri's
 * promise arrives twice, ahead of the others.
 */
export function doubledPromise(): Run<V> {
  const fiveQuorums = majority(nodes(5));
  return runPaxos({
    protocol: singleDecree<string>({ quorums: fiveQuorums, learners: [bandra], audience: nodes(5) }),
    nodes: committee,
    properties: singleDecreeSafety(fiveQuorums),
    network: {
      ...steadyNetwork,
      link: (from, to) =>
        from === andheri && to === kurla
          ? { latency: { kind: "constant", latency: milliseconds(5) }, duplication: 1 }
          : undefined,
    },
    schedule: [
      separate("flood", [
        [bandra, 3, 4],
        [kurla, andheri],
      ]),
      propose(bandra, "drains"),
      reconnect("flood", milliseconds(52)),
      propose(kurla, "pumps", milliseconds(55)),
    ],
  });
}

/**
 * Bandra and Andheri choose "drains" without Kurla hearing of it. Bandra is then partitioned, and Kurla
 * proposes "pumps". The outcome depends on whether Andheri reports its vote truthfully.
 */
export function boughtWard(): Run<SingleDecree<string>> {
  return committeeRun(
    [
      propose(bandra, "drains"),
      ...partition("Kurla is cut off", [[bandra, andheri], [kurla]], milliseconds(25), milliseconds(60)),
      separate("Bandra is cut off", [[bandra], [kurla, andheri]], milliseconds(60)),
      propose(kurla, "pumps", milliseconds(70)),
    ],
    { wards: 3, network: steadyNetwork, untilTime: milliseconds(300) },
  );
}
