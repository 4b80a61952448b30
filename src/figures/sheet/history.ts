/** Reads a run's messages as acts in the columns of a sheet. It never looks at a node's state. */
import type { Trace } from "../../engine/sim/index.ts";
import {
  compareBallots,
  formatBallot,
  type Ballot,
  type LoggedEvent,
  type NodeId,
  type SheetAct,
  type SheetBallot,
  type SheetLens,
} from "../../protocols/core/index.ts";
import { formatValue } from "../words.ts";
import { distinct, type Column, type Row } from "./sheet.ts";

/** A run of the simulator or of a board. Events of any other kind are skipped. */
export interface Log {
  readonly names: readonly string[];
  readonly events: readonly (Trace["events"][number] | LoggedEvent)[];
}

/** A vote that a promise reports. */
export interface Report {
  readonly column: number;
  readonly value: string;
}

/** An act that a node has sent. */
export interface Deed {
  readonly kind: SheetAct["kind"];
  readonly node: NodeId;
  /** The position of the event in the trace. */
  readonly at: number;
  readonly column: number;
  readonly value: string | undefined;
  readonly last: Report | null;
}

export interface Head extends Pick<Column, "label" | "owner" | "proposed" | "isFast" | "status"> {
  readonly ballot: SheetBallot;
  /** Whether the votes that the proposer has received were a quorum at some point. */
  readonly isCounted: boolean;
  /** For each row, what the proposer knew when it proposed: a vote, null for none, or undefined without a promise. */
  readonly reports: readonly (Report | null | undefined)[];
  /** Whether the acceptors in the rows that pass this test are a quorum of the ballot. */
  readonly isWonBy: (isMember: (row: number) => boolean) => boolean;
}

export interface History extends Required<Pick<SheetLens<unknown>, "closes" | "isMeeting">> {
  /** In the order in which they first appear, so that a value has the same colour in every view of a run. */
  readonly values: readonly string[];
  readonly heads: readonly Head[];
  /** In order, including those of proposers that have no row. */
  readonly deeds: readonly Deed[];
  /** The deeds again, at the moment when a node receives them. */
  readonly received: readonly (Deed & { readonly to: NodeId })[];
  readonly rows: readonly (Row & {
    readonly deeds: readonly Deed[];
    readonly restartsAt: readonly number[];
    /** In a log, its promises and votes that say nothing of this slot, and still close its boxes. */
    readonly elsewhere?: readonly Deed[];
  })[];
}

/** The work grows with the cube of this number. */
export const maxBallots = 100;

const asBallot = (ballot: SheetBallot): Ballot =>
  typeof ballot === "number" ? { round: ballot, node: 0 } : ballot;
export const compareSheetBallots = (a: SheetBallot, b: SheetBallot): number =>
  compareBallots(asBallot(a), asBallot(b));
export const defaultLabel = (ballot: SheetBallot): string =>
  typeof ballot === "number" ? `${ballot}` : formatBallot(ballot);

/**
 * @param reserved ballots that get a column even before they begin.
 * @throws RangeError if there are too many ballots.
 */
export function historyOf(
  { names, events }: Log,
  lens: SheetLens<unknown>,
  reserved: readonly SheetBallot[] = [],
): History {
  const { voters, closes = "left", isMeeting = false } = lens;
  const acts = events.flatMap((event, at) =>
    event.kind === "send" || event.kind === "deliver"
      ? lens.read(event.message).map((act) => ({ act, event, at }))
      : [],
  );
  const sent = acts.filter(
    ({ act, event }) => event.kind === "send" && !(act.kind === "promise" && act.isImplied),
  );
  const ballots = ballotsIn([
    ...sent.map(({ act }) => act),
    ...reserved.map((ballot) => ({ kind: "ask", ballot }) as const),
  ]);
  const columnOf = (ballot: SheetBallot): number =>
    ballots.findIndex((other) => compareSheetBallots(other, ballot) === 0);
  const textOf = (value: unknown): string => formatValue(value, Infinity);
  const deedOf = (act: SheetAct, node: NodeId, at: number): Deed => ({
    kind: act.kind,
    node,
    at,
    column: columnOf(act.ballot),
    value: "value" in act ? textOf(act.value) : undefined,
    last:
      act.kind === "promise" && act.last !== null
        ? { column: columnOf(act.last.ballot), value: textOf(act.last.value) }
        : null,
  });
  const deeds = sent.map(({ act, event, at }) => deedOf(act, event.node, at));
  const received = acts.flatMap(({ act, event, at }) =>
    event.kind === "deliver" ? { ...deedOf(act, event.from, at), to: event.node } : [],
  );

  const heads = ballots.map((ballot, column) =>
    headOf(ballot, column, { names, events, lens, deeds, received }),
  );
  const rows = voters.map((voter) => ({
    name: names[voter]!,
    deeds: deeds.filter(({ node }) => node === voter),
    ...crashesOf(voter, events),
  }));
  const values = distinct(deeds.flatMap(({ value, last }) => value ?? last?.value ?? []));
  return { heads, deeds, received, rows, values, closes, isMeeting };
}

interface Reading extends Log, Pick<History, "deeds" | "received"> {
  readonly lens: SheetLens<unknown>;
}

function headOf(
  ballot: SheetBallot,
  column: number,
  { names, events, lens, deeds, received }: Reading,
): Head {
  const { voters, label = defaultLabel } = lens;
  const own = deeds.filter(
    (deed) => deed.column === column && (deed.kind === "ask" || deed.kind === "propose"),
  );
  const proposals = own.filter(({ kind }) => kind === "propose");
  const owner = own[0]?.node;
  // If two nodes share a ballot, the one that began it need not be the one that proposes.
  const proposer = own.some(({ kind }) => kind === "ask") ? (proposals[0]?.node ?? owner) : owner;
  const replies = received.filter((reply) => reply.column === column && reply.to === proposer);
  const counted = replies.filter(({ kind, at }) => kind === "promise" && at < (proposals[0]?.at ?? Infinity));
  const votes = distinct(replies.flatMap(({ kind, node }) => (kind === "vote" ? node : [])));
  const isDown =
    owner !== undefined && !voters.includes(owner) && crashesOf(owner, events).status === "crashed";
  const isReserved = !deeds.some((deed) => deed.column === column || deed.last?.column === column);
  return {
    ballot,
    ...(isDown && { status: "crashed" }),
    ...(isReserved && { status: "reserved" }),
    isCounted: votes.some((_, index) =>
      lens.isChosenBy(
        votes.slice(0, index + 1).sort((a, b) => a - b),
        ballot,
      ),
    ),
    label: label(ballot),
    owner: owner === undefined ? null : names[owner]!,
    proposed: distinct(proposals.flatMap(({ value }) => value ?? [])),
    isFast: lens.isFast?.(ballot) ?? false,
    reports: voters.map((voter) => counted.find(({ node }) => node === voter)?.last),
    isWonBy: (isMember) =>
      lens.isChosenBy(
        voters.filter((_, row) => isMember(row)),
        ballot,
      ),
  };
}

/** In ascending order. A promise may report a ballot of which nothing else is seen. */
function ballotsIn(sent: readonly SheetAct[]): readonly SheetBallot[] {
  const ballots = sent
    .flatMap((act) => [act.ballot, ...(act.kind === "promise" && act.last !== null ? [act.last.ballot] : [])])
    .sort(compareSheetBallots)
    .filter((ballot, index, all) => index === 0 || compareSheetBallots(all[index - 1]!, ballot) !== 0);
  if (ballots.length > maxBallots)
    throw new RangeError(
      `A vote sheet has at most ${maxBallots} ballots, but this run has ${ballots.length}. End it earlier with "until".`,
    );
  return ballots;
}

function crashesOf(
  voter: NodeId,
  events: Log["events"],
): Pick<History["rows"][number], "status" | "restartsAt"> {
  const positionsOf = (kind: "start" | "crash"): readonly number[] =>
    events.flatMap((event, at) => (event.kind === kind && event.node === voter ? at : []));
  const crashesAt = positionsOf("crash");
  if (crashesAt.length === 0) return { restartsAt: [] };
  const restartsAt = positionsOf("start").filter((at) => at > crashesAt[0]!);
  return { restartsAt, status: crashesAt.at(-1)! > (restartsAt.at(-1) ?? -1) ? "crashed" : "restarted" };
}
