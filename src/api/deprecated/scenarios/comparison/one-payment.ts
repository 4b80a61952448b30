import {
  majority,
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Protocol,
  type Time,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { multiPaxos } from "../../../../protocols/multi-paxos/index.ts";
import { raft } from "../../../../protocols/raft/index.ts";
import { wardLedger } from "../../../../protocols/services/index.ts";
import { viewstampedReplication } from "../../../../protocols/viewstamped-replication/index.ts";
import { zab } from "../../../../protocols/zab/index.ts";
import { simulate, type Scheduled } from "../../../../engine/sim/index.ts";
import { clientRequest, openFund, pay } from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { countMessages, type Story } from "../../../../course/scenarios/scenario.ts";
import { constantNetwork, outage, submit } from "../../../../course/scenarios/schedule.ts";
import { committee } from "../../../../course/scenarios/wards.ts";

/** The types that the compared protocols share. All of them accept `execute` requests. */
interface ReplicationTypes extends ProtocolTypes {
  readonly message: { readonly kind: string };
  readonly decision: { readonly kind: string };
}

export interface OnePaymentOptions {
  /** Nodes that crash at `from` and restart at `to`. Default: none. */
  readonly down?: { readonly nodes: readonly NodeId[]; readonly from: Time; readonly to: Time };
  /** When a second payment is requested. Default: never. */
  readonly secondAt?: Time;
  /** Default: one second. */
  readonly untilTime?: Time;
}

export interface OnePaymentSummary {
  /** How many messages of each kind were sent, in the order in which the kinds first appear. */
  readonly messages: Readonly<Record<string, number>>;
  /** The number of disk writes, over all nodes, caused by the first payment. */
  readonly diskWrites: number;
  readonly isSecondAnswered: boolean;
}

const wards = committee.slice(0, 3);
const moments = { opening: milliseconds(600), payment: milliseconds(700), end: seconds(1) } as const;
const secondClient = 2;

/** For each protocol, a function that runs three replicas through opening the fund and making one payment. */
export const onePayment = {
  "Multi-Paxos": paymentScenario(multiPaxos({ quorums: majority(nodes(3)), service: wardLedger })),
  Raft: paymentScenario(raft({ members: nodes(3), service: wardLedger })),
  Zab: paymentScenario(zab({ processes: 3, service: wardLedger })),
  "Viewstamped Replication": paymentScenario(viewstampedReplication({ replicas: 3, service: wardLedger })),
} as const;

function paymentScenario<V extends ReplicationTypes>(protocol: Protocol<V>) {
  return (options: OnePaymentOptions = {}): Story<V, OnePaymentSummary> => {
    const { down, secondAt, untilTime = moments.end } = options;
    const schedule: readonly Scheduled<V>[] = [
      submit(0, clientRequest(0, openFund(500)), moments.opening),
      submit(0, clientRequest(1, pay(20)), moments.payment),
      ...(down?.nodes.flatMap((node) => outage(node, down.from, down.to)) ?? []),
      ...(secondAt === undefined ? [] : [submit(0, clientRequest(secondClient, pay(30)), secondAt)]),
    ];
    const network = constantNetwork(milliseconds(5), "fifo");
    const run = simulate<V>({ protocol, nodes: wards, seed: 2, network, schedule, untilTime });
    const { trace, decisions } = run;
    const paymentEvents = trace.events.filter(({ at }) => at >= moments.payment && at < moments.end);
    const summary = {
      messages: countMessages(trace).sent,
      diskWrites: paymentEvents.filter(({ kind }) => kind === "persist").length,
      isSecondAnswered: decisions.some(
        ({ decision }) =>
          decision.kind === "answered" && "client" in decision && decision.client === secondClient,
      ),
    };
    return {
      title: `One payment with ${protocol.name}`,
      trace,
      summary,
      groupOf: (node) => wards[node]!,
      run,
    };
  };
}
