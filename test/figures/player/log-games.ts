/** Two games in one run of Multi-Paxos: Bandra is cut off with three slots in flight, Dadar takes over, and Bandra returns. */
import {
  clientRequest,
  committee,
  openFund,
  pay,
  steadyNetwork,
  threeWards,
  type WardLog,
  type WardRules,
} from "../../../src/course/scenarios/index.ts";
import { at, simulate } from "../../../src/engine/sim/index.ts";
import { playbackOf, type Playback, type PlayerOptions } from "../../../src/figures/player/index.ts";
import { itemAt, majority, milliseconds, nodes, type Protocol } from "../../../src/protocols/core/index.ts";
import { logEventIn, multiPaxos, noOp } from "../../../src/protocols/multi-paxos/index.ts";
import { logAgreement } from "../../../src/api/properties.ts";
import { wardLedger } from "../../../src/protocols/services/index.ts";

const [bandra, kurla, andheri, dadar, colaba] = [0, 1, 2, 3, 4];
const others = [kurla, andheri, dadar, colaba];
const quorums = majority(nodes(5));

/** A leader resigns only when it sees a higher ballot. */
function ledger(rules: WardRules = {}): Protocol<WardLog> {
  const protocol = multiPaxos({ quorums, service: wardLedger, batch: { size: 1 }, rules });
  const unworried = (state: WardLog["state"]): WardLog["state"] =>
    state.role.kind === "leading" ? { ...state, role: { ...state.role, unheard: 0 } } : state;
  return {
    ...protocol,
    phrases: threeWards({}, { quorums }).phrases!,
    step: (state, input, context) => protocol.step(unworried(state), input, context),
  };
}

const request = (ms: number, node: number, client: number, command: ReturnType<typeof pay>) =>
  at<WardLog>(milliseconds(ms), { kind: "request", node, request: clientRequest(client, command) });
const cut = (label: string, from: number[], to: number[], start: number, end: number) => [
  at<WardLog>(milliseconds(start), { kind: "cut", label, from, to }),
  at<WardLog>(milliseconds(end), { kind: "heal", label }),
];

const runUntil = (untilTime: number) =>
  simulate<WardLog>({
    protocol: ledger(),
    nodes: committee,
    network: steadyNetwork,
    seed: 302,
    untilTime,
    properties: [logAgreement(logEventIn)],
    schedule: [
      request(500, bandra, 0, openFund(500)),
      request(540, bandra, 1, pay(120)),
      request(580, bandra, 2, pay(80)),
      request(592, bandra, 3, pay(60)),
      request(594, bandra, 4, pay(150)),
      request(610, bandra, 5, pay(200)),
      request(700, dadar, 4, pay(150)),
      request(985, dadar, 6, pay(90)),
      ...cut("far links", [bandra], [dadar, colaba], 591, 1055),
      ...cut("near links", [bandra], [kurla, andheri], 591, 593),
      ...cut("from Bandra", [bandra], others, 605, 1055),
      ...cut("to Bandra", others, [bandra], 605, 1055),
      ...cut("from Andheri", [andheri], [dadar], 700, 900),
    ],
  });

type Options = Partial<PlayerOptions<WardLog>>;

export function takeOverGame(options: Options = { picture: "sheet" }): Playback {
  const electedAt = runUntil(milliseconds(1000)).trace.events.find(
    (event) => event.kind === "send" && event.node === dadar && event.message.kind === "prepare",
  )!.at;
  const inSlot4 = (value: typeof noOp | null): Protocol<WardLog> =>
    ledger({ adopts: (reported, slot) => (slot === 4 ? value : (itemAt(reported, slot)?.value ?? noOp)) });
  return playbackOf(runUntil(electedAt + milliseconds(45)).trace, {
    title: "One vote in slot 4",
    you: "Dadar",
    from: electedAt,
    goal: "You are Dadar, the new leader. Get slot 4 applied, without losing a payment that may have been chosen.",
    ask: [
      {
        on: { kind: "promise" },
        nth: 2,
        question: "Of your three acceptors, only Kurla has voted in slot 4. What do you propose there?",
        right: "Pay 150",
        choices: { "A no-op": inSlot4(noOp), Nothing: inSlot4(null) },
      },
    ],
    ...options,
  });
}

export function staleEntryGame(options: Options = { picture: "sheet" }): Playback {
  const trustsOwnEntries = ledger({
    appliesNext: ({ log, replica: { next } }, _ballot, commitIndex) =>
      next < commitIndex && itemAt(log, next) !== null ? next : null,
  });
  return playbackOf(runUntil(milliseconds(1095)).trace, {
    title: "A heartbeat from the new leader",
    you: "Bandra",
    nodes: ["Bandra", "Dadar"],
    from: milliseconds(1055),
    goal: "You are Bandra, the old leader. Catch up, and end with the same ledger as everybody else.",
    ask: [
      {
        on: { kind: "heartbeat" },
        question: "Dadar says that every slot below 7 is chosen. What do you do about slot 3?",
        right: "Ask Dadar",
        choices: { "Apply pay 60": trustsOwnEntries },
      },
    ],
    ...options,
  });
}
