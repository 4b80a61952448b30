/** What the vote sheet shows of a game, and which message or event each of its boxes offers. */
import { namesOf, type Model } from "../../engine/check/index.ts";
import {
  type LoggedEvent,
  sameData,
  type LogAct,
  type NodeId,
  type ProtocolTypes,
  type ScriptAction,
  type SheetAct,
  type SheetBallot,
  type SheetLens,
} from "../../protocols/core/index.ts";
import { pictureIn, formatValue } from "../../figures/index.ts";
import {
  compareSheetBallots,
  historyOf,
  isProposersView,
  observersSheet,
  proposersSheet,
  readLog,
  withBox,
  withColumn,
  type Column,
  type LogPlace,
  type Sheet,
  type Slot,
} from "../../figures/sheet/index.ts";
import { withoutForecasts } from "../../figures/player/index.ts";
import { stagePhrases, type Step } from "../verify/moves.ts";
import type { BoardItem } from "./items.ts";
import { valuesAskedFor } from "./playback.ts";
import { take, type BoardRun } from "./run.ts";

/** The ballots that can occur in a game. In a log, each comes with a slot in which it can propose. */
export type SheetBallots = readonly SheetBallot[] | readonly LogPlace[];

export interface SheetSetting {
  /** Each has a column from the start, so that no target moves. */
  readonly ballots?: SheetBallots | undefined;
  /** Whether to say which ballots cannot win. That assumes that promises are kept, so it waits for the end of a game. */
  readonly hasVerdicts?: boolean | undefined;
  /** A proposer, if the sheet is to show only what the answers in its latest ballot have told it. */
  readonly seenBy?: NodeId | undefined;
}

/** A box, or the head of a column if the row is null. */
interface Place {
  readonly row: number | null;
  readonly column: number;
  /** The place is not the box, but the mark for “applied” beside it. The column is then the last of its slot. */
  readonly isBeside?: true;
}

export interface SheetTarget<V extends ProtocolTypes> extends Place {
  readonly item: BoardItem<V>;
}

export interface BoardSheet<V extends ProtocolTypes> {
  readonly sheet: Sheet;
  /** At most one for each place. */
  readonly targets: readonly SheetTarget<V>[];
}

export const lensOf = <V extends ProtocolTypes>(model: Model<V>): SheetLens<unknown> | undefined =>
  pictureIn(stagePhrases(model))?.sheet;

const sentIn = <V extends ProtocolTypes>({ outcome }: Step<V>) =>
  outcome.seen.flatMap(({ node, event }) => (event.kind === "send" ? { ...event, node } : []));

function eventsIn<V extends ProtocolTypes>({ action, outcome }: Step<V>): readonly LoggedEvent[] {
  const effects = outcome.seen.flatMap(({ node, event }) =>
    event.kind === "send" || event.kind === "decide" ? { ...event, node } : [],
  );
  if (action.kind === "crash") return [{ kind: "crash", node: action.node }];
  if (action.kind === "restart") return [{ kind: "start", node: action.node }, ...effects];
  return [...(action.kind === "deliver" ? [{ ...action, node: action.to }] : []), ...effects];
}

const logOf = <V extends ProtocolTypes>({ model, steps }: BoardRun<V>) => ({
  names: namesOf(model),
  events: steps.flatMap(eventsIn),
});

export const ballotsIn = <V extends ProtocolTypes>(run: BoardRun<V>): readonly SheetBallot[] =>
  historyOf(logOf(run), lensOf(run.model)!).heads.map(({ ballot }) => ballot);

type Act = SheetAct | LogAct;

/** A sheet before the game's marks are added, and where the game's messages belong on it. */
interface Grid {
  readonly sheet: Sheet;
  readonly voters: readonly NodeId[];
  readonly read: (message: unknown) => readonly Act[];
  /** −1 if the act has no column. */
  readonly columnOf: (act: Act) => number;
}

function decisionGrid<V extends ProtocolTypes>(
  run: BoardRun<V>,
  ballots: readonly SheetBallot[] | undefined,
  { hasVerdicts = false, seenBy }: SheetSetting,
): Grid {
  const [log, lens] = [logOf(run), lensOf(run.model)!];
  const history = historyOf(log, lens, ballots);
  const own =
    seenBy === undefined ? -1 : history.heads.findLastIndex(({ owner }) => owner === log.names[seenBy]);
  const whole = own === -1 ? observersSheet(history) : proposersSheet(history, own);
  const isTold = ({ verdict: { kind, needs } }: Column): boolean =>
    kind === "chosen" || (hasVerdicts && (kind !== "open" || needs !== undefined));
  const columns = whole.columns.map((column): Column =>
    isTold(column) ? column : { ...column, verdict: { kind: "withheld", values: [] } },
  );
  return {
    sheet: { ...whole, columns },
    voters: lens.voters,
    read: (message) => lens.read(message),
    columnOf: (act) => history.heads.findIndex(({ ballot }) => compareSheetBallots(ballot, act.ballot) === 0),
  };
}

/** Phase 1 is for all slots, so it is played in a ballot's first column. An announcement belongs to the last slot that it covers. */
function logGrid<V extends ProtocolTypes>(run: BoardRun<V>, reserved: readonly LogPlace[]): Grid {
  const lens = pictureIn(stagePhrases(run.model))!.logSheet!;
  const { sheet, places } = readLog(logOf(run), lens, { places: reserved });
  return {
    sheet: withoutForecasts(sheet),
    voters: lens.voters,
    read: (message) => lens.read(message),
    columnOf: (act) =>
      act.kind === "announce"
        ? places.findLastIndex(({ slot }) => slot === act.commitIndex - 1)
        : places.findIndex(
            ({ slot, ballot }) =>
              compareSheetBallots(ballot, act.ballot) === 0 && (!("slot" in act) || act.slot === slot),
          ),
  };
}

const areInLog = (ballots: SheetBallots | undefined): ballots is readonly LogPlace[] =>
  typeof ballots?.[0] === "object" && "slot" in ballots[0];

/**
 * @param run a run of a model that has a lens, or of a log if the ballots have slots.
 * @param items what the stage would show.
 * @param tapLength the number of actions in the latest tap.
 */
export function boardSheet<V extends ProtocolTypes>(
  run: BoardRun<V>,
  items: readonly BoardItem<V>[],
  tapLength: number,
  setting: SheetSetting = {},
): BoardSheet<V> {
  const { ballots } = setting;
  const grid = areInLog(ballots) ? logGrid(run, ballots) : decisionGrid(run, ballots, setting);
  const names = namesOf(run.model);
  let { sheet } = grid;
  if (isProposersView(sheet)) return { sheet, targets: [] };

  for (const [index, step] of run.steps.entries()) {
    const place = locate(grid, step.action, () => step);
    const isNew = index === run.steps.length - tapLength;
    if (place === undefined || place.isBeside) continue;
    const { row, column, act } = place;
    if (row !== null && isRequest(act))
      sheet = withBox(sheet, row, column, { isRefused: sentIn(step).length === 0 });
    if (row !== null && isNew) sheet = withBox(sheet, row, column, { isNew });
  }

  const placed = items.flatMap((item) => {
    const action = item.tap[0]!;
    const place =
      locate(grid, action, () =>
        (item.isOffered ? take(run, action) : run).steps.findLast((step) => sameData(step.action, action))!,
      ) ?? (item.emphasis && areInLog(ballots) ? headFor(action, ballots, grid) : undefined);
    return place !== undefined && isShown(item, place, sheet) ? { ...place, item } : [];
  });
  const targets = placed
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .filter(
      (target, _, all) =>
        all.find(
          ({ row, column, isBeside }) =>
            row === target.row && column === target.column && isBeside === target.isBeside,
        ) === target,
    );
  return { sheet: targets.reduce((before, target) => withTarget(before, target, names), sheet), targets };
}

type Located = Place & { readonly act: Act };

/** A message belongs in the row of the acceptor that receives or sends it, and any other event above the column in which it sends one. */
function locate<V extends ProtocolTypes>(
  { voters, read, columnOf }: Grid,
  action: ScriptAction<V>,
  step: () => Step<V>,
): Located | undefined {
  const isStart = action.kind === "request" || action.kind === "timer";
  const message =
    action.kind === "deliver" ? action.message : isStart ? sentIn(step())[0]?.message : undefined;
  const [act] = message === undefined ? [] : read(message);
  const column = act === undefined ? -1 : columnOf(act);
  if (act === undefined || column === -1) return undefined;
  if (action.kind !== "deliver") return { row: null, column, act };
  const isBeside = act.kind === "announce";
  const row = voters.indexOf(isRequest(act) || isBeside ? action.to : action.from);
  return row === -1 ? undefined : { row, column, act, ...(isBeside && { isBeside }) };
}

/** A node that does not lead yet only queues a request. The sheet offers that tap later, unless a hint asks for it now. */
function headFor<V extends ProtocolTypes>(
  action: ScriptAction<V>,
  places: readonly LogPlace[],
  { columnOf }: Grid,
): Located | undefined {
  const own = places.find(
    ({ ballot }) => action.kind === "request" && typeof ballot === "object" && ballot.node === action.node,
  );
  const act = own && ({ kind: "ask", ballot: own.ballot } as const);
  return act && { row: null, column: columnOf(act), act };
}

const isRequest = ({ kind }: Act): boolean => kind === "ask" || kind === "propose";

type Placed<V extends ProtocolTypes> = SheetTarget<V> & Located;

/** A box with a vote is finished, and a reply that would be ignored is not worth a tap. A hint can point anywhere. */
function isShown<V extends ProtocolTypes>(
  item: BoardItem<V>,
  { row, column, isBeside, act }: Located,
  sheet: Sheet,
): boolean {
  if (item.emphasis !== undefined) return true;
  if (row === null) return item.isOffered === true;
  if (isBeside) return item.status === "waiting" && slotOf(column, sheet).applied[row] === null;
  if (sheet.columns[column]!.boxes[row]!.votes.length > 0) return false;
  return item.status === "waiting" || (item.isOffered === true && isRequest(act));
}

/** A box offers the proposal, or else the question, or else the reply. A message that would be refused comes last. */
const rankOf = <V extends ProtocolTypes>({ item, act }: Placed<V>): number =>
  item.emphasis === undefined
    ? ["propose", "ask", "promise", "vote", "announce"].indexOf(act.kind) +
      (item.status === "waiting" ? 0 : 5)
    : -1;

const slotOf = (column: number, { columns, slots }: Sheet): Slot =>
  slots!.find(({ number }) => number === columns[column]!.slot)!;

function withTarget<V extends ProtocolTypes>(
  sheet: Sheet,
  { row, column, isBeside, act, item }: Placed<V>,
  names: readonly string[],
): Sheet {
  const ring = item.emphasis && { ring: { text: item.tag!, isWarning: item.emphasis === "mistake" } };
  const action = item.tap[0]!;
  if (row === null) {
    const [value] = action.kind === "request" ? valuesAskedFor(action.request) : [];
    const button = item.isOffered &&
      "node" in action && {
        owner: names[action.node]!,
        button: value === undefined ? item.face.word : `try ${value}`,
      };
    return withColumn(sheet, column, { ...button, ...ring });
  }
  if (isBeside) {
    const slot = slotOf(column, sheet);
    const others = slot.announcements ?? slot.applied.map(() => null);
    const announcements = others.with(row, { isWaiting: item.status === "waiting", ...ring });
    return { ...sheet, slots: sheet.slots!.map((one) => (one === slot ? { ...slot, announcements } : one)) };
  }
  if (item.status !== "waiting" || act.kind === "announce" || act.kind === "vote")
    return withBox(sheet, row, column, { ...ring });
  const waiting =
    act.kind === "propose" ? { kind: act.kind, value: formatValue(act.value, Infinity) } : { kind: act.kind };
  return withBox(sheet, row, column, { waiting, isRefused: false, ...ring });
}
