import type { Trace } from "../../engine/sim/index.ts";
import type {
  LogSheetLens,
  ProtocolTypes,
  QuorumSystem,
  SheetBallot,
  SheetLens,
  Time,
} from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import type { SheetFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { narrowWidth } from "../space-time/layout.ts";
import { valueIn } from "../words.ts";
import { drawSheet } from "./draw.ts";
import { historyOf, type History } from "./history.ts";
import { lensFor } from "./lens.ts";
import { beginsWithVotes, changesMembers, logEventsIn, valuesIn } from "./log-events.ts";
import { logLensFor } from "./log-lens.ts";
import { hasWholeBounds, readLog } from "./log.ts";
import { observersSheet } from "./observer.ts";
import { withPile } from "./pile.ts";
import { proposersSheet } from "./proposer.ts";
import { distinct, withBox, type Sheet } from "./sheet.ts";
import { describeSheet } from "./words.ts";

/** The options of `voteSheet`. */
export interface VoteSheetOptions {
  readonly title?: string;
  /** A ballot, as the sheet labels it: `"2:0"`. The sheet then shows only what the promises for it had told its proposer when it proposed. */
  readonly seenBy?: string;
  /** The last moment that is drawn. Default: the end of the run. */
  readonly until?: Time;
  /** The quorums of your own Paxos. Default: the majorities of the nodes that are sent a *prepare* or an *accept*. */
  readonly quorums?: QuorumSystem;
  /** The first and the last slot of a log that are drawn. Default: all, and the first unused one. */
  readonly slots?: { readonly from?: number; readonly to?: number };
  /** Other names for ballots, as in a proof: `{ "1:0": "b" }`. The other options still use the original labels. Not for a log. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Boxes to point out, each with a few words. Not for a log. */
  readonly rings?: readonly { readonly acceptor: string; readonly ballot: string; readonly text: string }[];
}

/** The option of `voteSheet` that depends on the type of the protocol's messages. */
interface Translation<Message> {
  /**
   * For a Paxos with other names of messages or fields: returns the standard form of a message, or undefined if the sheet should
   * leave it out. The run is then drawn as a single decision.
   */
  readonly translate?: (message: Message) =>
    | { readonly kind: "prepare"; readonly ballot: SheetBallot }
    | {
        readonly kind: "promise";
        readonly ballot: SheetBallot;
        readonly accepted: { readonly ballot: SheetBallot; readonly value: unknown } | null;
      }
    | { readonly kind: "accept" | "accepted"; readonly ballot: SheetBallot; readonly value: unknown }
    | undefined;
}

const maxAcceptors = 15;

/**
 * Draws a run of single-decree Paxos or Fast Paxos as a table of votes, with a row for each acceptor and a column for each ballot.
 * It says which ballots have chosen a value or still can, and marks a broken rule in red. All of this is derived from the
 * messages, so it also draws your own Paxos. If its messages are not *prepare*, *promise*, *accept* and *accepted* with the
 * usual fields, pass `translate`. If the run begins with many ballots that die without a vote, as in a duel, they are drawn as a
 * pile of thin columns.
 *
 * A replicated log gets one such table for each slot, which also shows who has applied it. The run must be one of `multiPaxos`
 * with fixed members, or have the messages of the class in lesson 05.
 *
 * @throws RangeError if the messages cannot be read, or there are more than 15 acceptors, 100 ballots or 200 slots.
 * @example
 * show(voteSheet(run.trace, { seenBy: "1:1" }));
 */
export function voteSheet<V extends ProtocolTypes>(
  trace: Trace<V>,
  options: VoteSheetOptions & Translation<V["message"]> = {},
): SheetFigure {
  const { seenBy, until = Infinity, quorums, translate } = options;
  const events = trace.events.filter(({ at }) => at <= until);
  const logLens = translate === undefined ? logLensFor(trace, quorums) : undefined;
  const { sheet, values, proposer } =
    logLens === undefined
      ? readDecision(trace, events, withFewVoters(lensFor(trace, { quorums, translate, events })), options)
      : readSlots(trace, events, withFewVoters(logLens), options);
  const {
    title = seenBy === undefined
      ? "The votes"
      : `What the promises for ${seenBy} tell ${proposer ?? "its proposer"}`,
  } = options;
  const lines = describeSheet(sheet);
  const alt = `A vote sheet. ${lines.join(" ")}`;
  const draw = (width: number): string => drawSheet(sheet, { title, alt, width, values });
  return displayable({ kind: "sheet", title, alt, svg: draw(780), text: [title, ...lines].join("\n") }, () =>
    draw(narrowWidth),
  );
}

function withFewVoters<Lens extends Pick<SheetLens<unknown>, "voters">>(lens: Lens): Lens {
  if (lens.voters.length <= maxAcceptors) return lens;
  throw new RangeError(
    `voteSheet: a sheet has room for ${maxAcceptors} acceptors, but this run has ${lens.voters.length}.`,
  );
}

interface Reading {
  readonly sheet: Sheet;
  readonly values: readonly string[];
  /** The name of the node whose view it is. */
  readonly proposer: string | null | undefined;
}

const noBallot = "voteSheet: no ballot has begun in this part of the run.";

function readSlots(
  trace: Trace,
  events: Trace["events"],
  lens: LogSheetLens<unknown, unknown>,
  options: VoteSheetOptions,
): Reading {
  const { seenBy, slots: { from, to } = {} } = options;
  const unfit = (["labels", "rings"] as const).find((option) => options[option] !== undefined);
  if (unfit !== undefined)
    throw new RangeError(`voteSheet: "${unfit}" is for a single decision, but this run is one of a log.`);
  if (!hasWholeBounds({ from, to }))
    throw new RangeError('voteSheet: "from" and "to" in "slots" must be whole numbers.');
  if (changesMembers(events, lens))
    throw new RangeError(
      'voteSheet: the members change in this run. End it earlier with "until", or draw it with logFigure.',
    );
  const whole = logEventsIn(trace, lens);
  if (beginsWithVotes(whole))
    throw new RangeError(
      "voteSheet: this run begins with votes that none of its messages cast. Draw it with logFigure.",
    );
  const { sheet } = readLog({ names: trace.names, events }, lens, { seenBy, from, to });
  if (sheet.slots!.length === 0)
    throw new RangeError('voteSheet: this sheet has none of the slots that "slots" selects.');
  if (sheet.columns.length === 0) throw new RangeError(noBallot);
  // The whole run decides the colours, so that a value has the same one in all of its figures.
  return { sheet, values: valuesIn(whole), proposer: sheet.columns.at(-1)!.owner };
}

function readDecision(
  trace: Trace,
  events: Trace["events"],
  lens: SheetLens<unknown>,
  options: VoteSheetOptions,
): Reading {
  const { seenBy, slots, labels = {}, rings = [] } = options;
  if (slots !== undefined)
    throw new RangeError('voteSheet: "slots" is for a log, but this run is one of a single decision.');
  const history = historyOf({ names: trace.names, events }, lens);
  if (history.heads.length === 0) throw new RangeError(noBallot);
  const own = seenBy === undefined ? null : columnLabelled(seenBy, history);
  const names = new Map(
    Object.entries(labels).map(([label, name]) => [columnLabelled(label, history), name]),
  );
  const renamed = {
    ...history,
    heads: history.heads.map((head, column) =>
      names.has(column) ? { ...head, label: names.get(column)!, owner: null } : head,
    ),
  };
  const sheet = withRings(
    own === null ? observersSheet(renamed) : proposersSheet(renamed, own),
    rings,
    history,
  );
  // Sorting gives a value the same colour in all runs that have the same requests.
  const requested = trace.events.flatMap((event) =>
    event.kind === "request" ? (valueIn(event.request) ?? []) : [],
  );
  const values = distinct([...requested.sort(), ...history.values]);
  // A pile would hide the ballots that have been given names, and a proposer's reasons for ruling them out.
  const mayPile = own === null && names.size === 0;
  return { sheet: mayPile ? withPile(sheet) : sheet, values, proposer: history.heads[own ?? -1]?.owner };
}

function withRings(sheet: Sheet, rings: NonNullable<VoteSheetOptions["rings"]>, history: History): Sheet {
  return rings.reduce((before, { acceptor, ballot, text }) => {
    const [row, column] = [
      sheet.rows.findIndex(({ name }) => name === acceptor),
      columnLabelled(ballot, history),
    ];
    if (sheet.columns[column]?.boxes[row] === undefined)
      throw new RangeError(`voteSheet: the sheet has no box for "${acceptor}" in the ballot "${ballot}".`);
    return withBox(before, row, column, { ring: { text } });
  }, sheet);
}

function columnLabelled(label: string, { heads }: History): number {
  const column = heads.findIndex((head) => head.label === label);
  if (column !== -1) return column;
  throw new RangeError(
    `voteSheet: there is no ballot "${label}". The run has ${formatList(heads.map((head) => `"${head.label}"`))}.`,
  );
}
