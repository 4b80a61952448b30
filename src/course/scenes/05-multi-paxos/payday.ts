/** The run that the whole lesson follows: Bandra leads, is cut off with payments in flight, and Dadar takes over. */
import type { Run } from "../../../engine/sim/index.ts";
import {
  at,
  committee,
  majority,
  milliseconds,
  nodes,
  type NodeId,
  type Protocol,
  type Scheduled,
  type Time,
} from "../../../protocols/core/index.ts";
import { logEventIn, multiPaxos } from "../../../protocols/multi-paxos/index.ts";
import { appliedInOrder, atMostOnce, logAgreement } from "../../../protocols/properties/index.ts";
import { wardLedger } from "../../../protocols/services/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import {
  clientRequest,
  openFund,
  pay,
  steadyNetwork,
  threeWards,
  type WardLog,
  type WardRules,
} from "../../scenarios/index.ts";
import { andheri, bandra, colaba, dadar, kurla } from "../../scenarios/wards.ts";

/** When Bandra can reach the others again. */
export const healedAt: Time = milliseconds(1055);

/** Multi-Paxos with one command in each slot, in which a leader resigns only when it sees a higher ballot. */
export function ledger(rules: WardRules = {}): Protocol<WardLog> {
  const quorums = majority(nodes(5));
  const protocol = multiPaxos({ quorums, service: wardLedger, batch: { size: 1 }, rules });
  const unworried = (state: WardLog["state"]): WardLog["state"] =>
    state.role.kind === "leading" && state.role.unheard > 0
      ? { ...state, role: { ...state.role, unheard: 0 } }
      : state;
  const phrases = threeWards({}, { quorums }).phrases!; // these say “pay 80”
  return {
    ...protocol,
    phrases,
    step: (state, input, context) => protocol.step(unworried(state), input, context),
  };
}

const request = (
  ms: number,
  node: NodeId,
  client: number,
  command: ReturnType<typeof pay>,
): Scheduled<WardLog> =>
  at<WardLog>(milliseconds(ms), { kind: "request", node, request: clientRequest(client, command) });

const cut = (
  label: string,
  from: readonly NodeId[],
  to: readonly NodeId[],
  start: Time,
  end: Time,
): readonly Scheduled<WardLog>[] => [
  at<WardLog>(start, { kind: "cut", label, from, to }),
  at<WardLog>(end, { kind: "heal", label }),
];

/** Every message takes 10 ms. */
export function paydayRun(rules: WardRules = {}): Run<WardLog> {
  const others = [kurla, andheri, dadar, colaba];
  return simulate<WardLog>({
    protocol: ledger(rules),
    nodes: committee,
    network: steadyNetwork,
    seed: 302,
    untilTime: milliseconds(1400),
    properties: [logAgreement(logEventIn), appliedInOrder(logEventIn), atMostOnce(logEventIn)],
    schedule: [
      request(500, bandra, 0, openFund(500)),
      request(540, bandra, 1, pay(120)),
      request(580, bandra, 2, pay(80)),
      request(592, bandra, 3, pay(60)),
      request(594, bandra, 4, pay(150)),
      request(610, bandra, 5, pay(200)),
      request(700, dadar, 4, pay(150)), // client 4 retries
      request(985, dadar, 6, pay(90)),
      ...cut("far links", [bandra], [dadar, colaba], milliseconds(591), healedAt),
      ...cut("near links", [bandra], [kurla, andheri], milliseconds(591), milliseconds(593)),
      ...cut("from Bandra", [bandra], others, milliseconds(605), healedAt),
      ...cut("to Bandra", others, [bandra], milliseconds(605), healedAt),
      ...cut("from Andheri", [andheri], [dadar], milliseconds(700), milliseconds(900)),
    ],
  });
}

/** When Dadar starts its ballot. */
export const electionTime = ({ trace }: Run<WardLog>): Time =>
  trace.events.find(
    (event) => event.kind === "send" && event.node === dadar && event.message.kind === "prepare",
  )!.at;
