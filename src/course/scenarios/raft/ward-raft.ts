import { milliseconds, nodes, seconds, type NodeId, type Time } from "../../../protocols/core/index.ts";
import { raft, type Raft } from "../../../protocols/raft/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../protocols/services/index.ts";
import { simulate, type Network, type Scheduled, type Trace } from "../../../engine/sim/index.ts";
import { clientRequest, openFund, pay } from "../multi-paxos/ward-log.ts";
import { sentIn } from "../scenario.ts";
import { crash, fiveMilliseconds, partition, submit, withSlowLinks } from "../schedule.ts";
import { bandra, colaba, kurla } from "../wards.ts";

/** Raft replicating the ledger. */
export type WardRaft = Raft<LedgerState, LedgerCommand, LedgerResult>;

/** Makes messages to and from the given node take 40 ms. */
export const withSlowWard = (network: Network, ward: NodeId): Network =>
  withSlowLinks(network, milliseconds(40), (from, to) => from === ward || to === ward);

/** Asks the server `recipient` to transfer leadership to `to`. */
export const letLead = (time: Time, to: NodeId, recipient: NodeId): Scheduled<WardRaft> =>
  submit(recipient, { kind: "transfer", to }, time);

/**
 * Schedules payments at regular intervals, each from a new client and sent to the nodes in `wards` in turn. Client 0 opens the
 * fund, and every other client pays 1 from it.
 */
export function payments(
  wards: readonly NodeId[],
  { from, until, every }: { readonly from: Time; readonly until: Time; readonly every: Time },
  firstClient = 0,
): readonly Scheduled<WardRaft>[] {
  const count = Math.floor((until - from) / every);
  return Array.from({ length: count }, (_, index) =>
    submit(
      wards[index % wards.length]!,
      clientRequest(firstClient + index, firstClient + index === 0 ? openFund(1_000_000) : pay(1)),
      from + index * every,
    ),
  );
}

/**
 * When each client first sent its request and when it was answered (null for never). Each client sends one
 * command.
 */
export function waitsOf({ events }: Trace<WardRaft>): readonly Wait[] {
  const waits = new Map<number, Wait>();
  for (const event of events) {
    if (event.kind === "request" && event.request.kind === "execute") {
      const { client } = event.request;
      if (!waits.has(client)) waits.set(client, { client, askedAt: event.at, answeredAt: null });
    } else if (event.kind === "decide" && event.decision.kind === "answered") {
      const wait = waits.get(event.decision.client);
      if (wait?.answeredAt === null) waits.set(wait.client, { ...wait, answeredAt: event.at });
    }
  }
  return [...waits.values()];
}

export interface Wait {
  readonly client: number;
  readonly askedAt: Time;
  readonly answeredAt: Time | null;
}

const [from, until] = [seconds(1), seconds(11)];

const looseCable = [2, 4, 6, 8, 10].flatMap((second) =>
  partition("loose cable", [nodes(4), [colaba]], seconds(second), seconds(second + 0.8)),
);

const incidents: Readonly<Record<string, readonly [what: string, faults: readonly Scheduled<WardRaft>[]]>> = {
  Monday: ["a follower crashed", [crash(colaba, milliseconds(3_000))]],
  Tuesday: ["a loose cable disconnected one follower every two seconds", looseCable],
  Wednesday: ["the leader crashed", [crash(bandra, milliseconds(3_000))]],
  Thursday: ["three of the five servers crashed", [2, 3, 4].map((node) => crash(node, milliseconds(9_000)))],
};

/**
 * Four incidents for the learner to diagnose. Each comes with the metrics of ten seconds of load on five Raft servers, of which
 * Bandra is the first leader.
 */
export function nightsOnCall({ preVote = false } = {}) {
  return Object.entries(incidents).map(([night, [what, faults]]) => {
    const { trace } = simulate<WardRaft>({
      protocol: raft({ members: nodes(5), service: wardLedger, preVote }),
      nodes: 5,
      seed: 1,
      network: fiveMilliseconds,
      schedule: [
        letLead(seconds(0.7), bandra, kurla),
        ...payments([kurla], { from, until, every: milliseconds(20) }),
        ...faults,
      ],
      untilTime: until,
    });
    const answers = waitsOf(trace)
      .map(({ answeredAt }) => answeredAt ?? until)
      .toSorted((a, b) => a - b);
    const terms = sentIn(trace).flatMap(({ at, message }) =>
      at >= from && message.kind === "append-entries" ? message.term : [],
    );
    const silence = Math.max(...answers.map((time, index) => time - (answers[index - 1] ?? from)));
    return { night, what, silence, changes: new Set(terms).size - 1 };
  });
}
