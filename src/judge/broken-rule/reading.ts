/** A run of single-decree Paxos as the five rules see it: by its messages alone, as on a vote sheet. */
import { endOfStep, type Trace, type TraceEvent } from "../../engine/sim/index.ts";
import { majority, sameData, type NodeId, type SheetAct } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { historyOf, maxBallots, type Deed, type History } from "../../figures/sheet/index.ts";
import { kindOf } from "../../figures/index.ts";
import { oneLine, show } from "../core/sentences.ts";
import { fieldOf, isSheetBallot, label } from "./data.ts";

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

export interface Decision extends Act {
  readonly value: string;
  readonly verb: string;
}

export interface ReadRun extends History {
  readonly names: readonly string[];
  readonly events: readonly TraceEvent[];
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

/** Like {@link readVotes}, but also refuses a run whose promises or votes may merely be called something else. */
export function readRun(trace: Trace, acceptors: readonly NodeId[]): ReadRun | string {
  const sent = new Set(trace.events.flatMap((event) => (event.kind === "send" ? kindOf(event.message) : [])));
  const missing = paxosKinds.find((kind) => !sent.has(kind));
  const hasOthers = [...sent].some((kind) => ![...paxosKinds, "call", "reply"].includes(kind));
  return missing !== undefined && hasOthers
    ? `no server sends the stub’s “${missing}”`
    : readVotes(trace, acceptors);
}

/** If the run cannot be read, the result is a clause that says why. */
export function readVotes({ names, events }: Trace, acceptors: readonly NodeId[]): ReadRun | string {
  const acts = events.length > maxEvents ? "the run is too long" : actsIn(events);
  const quorums = majority(acceptors);
  if (typeof acts === "string") return acts;
  const history = historyOf(
    { names, events },
    {
      voters: acceptors,
      read: (message) => acts.get(JSON.stringify(message)) ?? [],
      isChosenBy: (voters) => quorums.isPhase2Quorum(voters),
    },
  );
  const { heads, deeds } = history;
  const isFast = (deed: Deed): boolean =>
    deed.kind === "propose" && !deeds.some(({ kind, column }) => kind === "ask" && column <= deed.column);
  if (deeds.some(isFast)) return "a server sends “accept” without a “prepare”, as in a fast ballot";
  const unseen = new Map<string, boolean>();
  return {
    ...history,
    names,
    events,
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

function decisionIn(event: TraceEvent, at: number, acceptors: readonly NodeId[]): readonly Decision[] {
  if (event.kind === "decide" && isRecord(event.decision) && "value" in event.decision)
    return [{ node: event.node, at, value: label(event.decision["value"]), verb: "decides" }];
  if (event.kind !== "send" || acceptors.includes(event.to)) return [];
  if (kindOf(event.message) !== "reply") return [];
  return [
    { node: event.node, at, value: label(fieldOf(event.message, "result")), verb: "answers a client with" },
  ];
}

export const paxosKinds = ["prepare", "promise", "accept", "accepted"];

/** The meaning of each of the four messages, by its JSON. A string says why they cannot be read. */
function actsIn(events: readonly TraceEvent[]): ReadonlyMap<string, readonly SheetAct[]> | string {
  const acts = new Map<string, readonly SheetAct[]>();
  const ballots = new Set<string>();
  const proposals: SheetAct[] = [];
  for (const event of events) {
    if (event.kind !== "send" || !paxosKinds.includes(kindOf(event.message))) continue;
    const act = actOf(event.message, proposals);
    if (act === null)
      return `the message ${oneLine(show(event.message, 160))} does not have the fields that the stub gives it`;
    acts.set(JSON.stringify(event.message), [act]);
    if (act.kind === "propose") proposals.push(act);
    ballots.add(JSON.stringify(act.ballot));
    if (act.kind === "promise" && act.last) ballots.add(JSON.stringify(act.last.ballot));
  }
  return ballots.size > maxBallots ? `the run has more than ${maxBallots} ballots` : acts;
}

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
