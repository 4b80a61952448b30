/** A run of single-decree Paxos as the five rules see it: by its messages alone, as on a vote sheet. */
import { endOfStep, type Trace, type TraceEvent } from "../../engine/sim/index.ts";
import {
  majority,
  sameData,
  type NodeId,
  type SheetAct,
  type SheetBallot,
} from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { historyOf, maxBallots, type Deed, type History } from "../../figures/sheet/index.ts";
import { isBallot, kindOf } from "../../figures/index.ts";
import { quote } from "../../tools/projects/index.ts";
import { oneLine } from "../core/sentences.ts";

export type PaxosRule = `${"unique-ballot" | "promise" | "value-selection" | "accept" | "learning"} rule`;

/** Something that a node did, and its position in the trace. */
type Act = Pick<Deed, "node" | "at">;

/** A broken rule in terms of events, before they are numbered as steps. */
export interface BrokenRuleInTrace {
  readonly rule: PaxosRule;
  readonly deed: Deed | Decision;
  /** What the deed contradicts. */
  readonly earlier?: Deed | undefined;
  readonly lacksQuorum?: true;
  /** What the node did, given the numbers of the earlier step and of its own. */
  readonly tell: (earlierStep: number | undefined, step: number) => string;
}

interface Decision extends Act {
  readonly value: string;
  readonly verb: string;
}

export interface ReadRun extends History {
  readonly names: readonly string[];
  readonly decisions: readonly Decision[];
  readonly ballot: (place: { readonly column: number }) => string;
  readonly proposal: (vote: Pick<Deed, "column" | "value">) => string;
  readonly rowOf: (acceptor: NodeId) => number;
  readonly isQuorum: (acceptors: readonly NodeId[]) => boolean;
  /** The position of a restart between two deeds of one node, if there is one. */
  readonly restartBetween: (earlier: Act, later: Act) => number | undefined;
  /** Whether a proposer's own acceptor may have granted this request of that ballot without a message. */
  readonly isUnseen: (node: NodeId, request: "ask" | "propose", column: number) => boolean;
}

/** The work grows with the square of this number. A shrunk run has a few hundred events. */
const maxEvents = 5_000;

/** Returns null if the run is too long, if its messages are not those of lesson 02, or if it may have a fast ballot. */
export function readRun({ names, events }: Trace, acceptors: readonly NodeId[]): ReadRun | null {
  const acts = events.length > maxEvents ? null : actsIn(events);
  const quorums = majority(acceptors);
  if (acts === null) return null;
  const history = historyOf(
    { names, events },
    {
      voters: acceptors,
      read: (message) => acts.get(JSON.stringify(message)) ?? [],
      isChosenBy: (voters) => quorums.isPhase2Quorum(voters),
    },
  );
  const { heads, deeds } = history;
  const isSeen = (kind: Deed["kind"]): boolean => deeds.some((deed) => deed.kind === kind);
  const isFast = (deed: Deed): boolean =>
    deed.kind === "propose" && !deeds.some(({ kind, column }) => kind === "ask" && column <= deed.column);
  // Without promises or votes, the solution may merely call them something else.
  if (!isSeen("promise") || !isSeen("vote") || deeds.some(isFast)) return null;
  const unseen = new Map<string, boolean>();
  return {
    ...history,
    names,
    decisions: events.flatMap((event, at) => decisionIn(event, at, acceptors)),
    ballot: ({ column }) => heads[column]!.label,
    proposal: ({ column, value }) => `${value} at ${heads[column]!.label}`,
    rowOf: (acceptor) => acceptors.indexOf(acceptor),
    isQuorum: (voters) => quorums.isPhase2Quorum(voters),
    restartBetween: (earlier, { node, at }) =>
      [...events.keys()]
        .slice(earlier.at, at)
        .find(
          (index) => earlier.node === node && events[index]!.kind === "start" && events[index]!.node === node,
        ),
    isUnseen(node, kind, column) {
      const key = `${node} ${kind} ${column}`;
      if (!unseen.has(key)) unseen.set(key, answersSilently(history, events, { node, kind, column }));
      return acceptors.includes(node) && unseen.get(key)!;
    },
  };
}

function answersSilently(
  { deeds, received }: History,
  events: readonly TraceEvent[],
  { node, kind, column }: Pick<Deed, "node" | "kind" | "column">,
): boolean {
  const isRequest = (deed: Deed): boolean =>
    deed.node === node && deed.kind === kind && deed.column === column;
  const isToSelf = ({ at }: Deed): boolean => events[at]!.kind === "send" && events[at]!.to === node;
  const requests = deeds.filter(isRequest);
  if (!requests.some(isToSelf)) return requests.length > 0;
  const answers = deeds.filter((deed) => deed.node === node && ["promise", "vote"].includes(deed.kind));
  return received
    .filter((deed) => isRequest(deed) && deed.to === node)
    .some(({ at }) => {
      const end = endOfStep(events, at);
      const isAnswered = answers.some((deed) => at < deed.at && deed.at < end && deed.column === column);
      return !isAnswered && !answers.some((deed) => deed.at < at && deed.column >= column);
    });
}

const label = (value: unknown): string => oneLine(quote(value));

function decisionIn(event: TraceEvent, at: number, acceptors: readonly NodeId[]): readonly Decision[] {
  if (event.kind === "decide" && isRecord(event.decision) && "value" in event.decision)
    return [{ node: event.node, at, value: label(event.decision["value"]), verb: "decides" }];
  if (event.kind !== "send" || acceptors.includes(event.to)) return [];
  if (!isRecord(event.message) || kindOf(event.message) !== "reply") return [];
  return [{ node: event.node, at, value: label(event.message["result"]), verb: "answers a client with" }];
}

const kinds = ["prepare", "promise", "accept", "accepted"];

/** The meaning of each of the four messages, by its JSON. Null if one of them cannot be read. */
function actsIn(events: readonly TraceEvent[]): ReadonlyMap<string, readonly SheetAct[]> | null {
  const acts = new Map<string, readonly SheetAct[]>();
  const ballots = new Set<string>();
  const proposals: SheetAct[] = [];
  for (const event of events) {
    if (event.kind !== "send" || !kinds.includes(kindOf(event.message))) continue;
    const act = actOf(event.message, proposals);
    if (act === null) return null;
    acts.set(JSON.stringify(event.message), [act]);
    if (act.kind === "propose") proposals.push(act);
    ballots.add(JSON.stringify(act.ballot));
    if (act.kind === "promise" && act.last) ballots.add(JSON.stringify(act.last.ballot));
  }
  return ballots.size > maxBallots ? null : acts;
}

const isSheetBallot = (data: unknown): data is SheetBallot =>
  Number.isFinite(data) ||
  (isBallot(data) && Object.keys(data).length === 2 && Number.isFinite(data.round + data.node));

/** A further field, such as `ok`, could reverse the meaning of a message, so such a message is not read. */
function actOf(message: unknown, proposals: readonly SheetAct[]): SheetAct | null {
  if (!isRecord(message)) return null;
  const { kind, proposal, ...own } = message;
  const { ballot, ...rest } = { ...own, ...(isRecord(proposal) && proposal) };
  if (!isSheetBallot(ballot)) return null;
  const shape = [kind, ...Object.keys(rest)].join(" ");
  const [value, ...others] = Object.values<unknown>(rest);
  if (shape === "prepare") return { kind: "ask", ballot };
  if (shape === "accept value") return { kind: "propose", ballot, value: label(value) };
  if (shape === "accepted value") return { kind: "vote", ballot, value: label(value) };
  if (shape === "accepted") {
    const request = proposals.find((one) => sameData(one.ballot, ballot));
    return request?.kind === "propose" ? { kind: "vote", ballot, value: request.value } : null;
  }
  // The report of a promise is recognised by its form, whatever its field is called.
  if (kind !== "promise" || others.length > 0) return null;
  if (value === null) return { kind, ballot, last: null };
  if (!isRecord(value) || !isSheetBallot(value["ballot"]) || !("value" in value)) return null;
  return { kind, ballot, last: { ballot: value["ballot"], value: label(value["value"]) } };
}
