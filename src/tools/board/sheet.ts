/** What the vote sheet shows of a game, and which message or event each of its boxes offers. */
import { namesOf, type Model } from "../../engine/check/index.ts";
import {
  sameData,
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
  observersSheet,
  proposersSheet,
  withBox,
  withColumn,
  type Column,
  type LoggedEvent,
  type Sheet,
} from "../../figures/sheet/index.ts";
import { stagePhrases, type Step } from "../verify/moves.ts";
import type { BoardItem } from "./items.ts";
import { valuesAskedFor } from "./playback.ts";
import { take, type BoardRun } from "./run.ts";

export interface SheetSetting {
  /** The ballots that can occur. Each has a column from the start, so that no target moves. */
  readonly ballots?: readonly SheetBallot[] | undefined;
  /** Whether to say which ballots cannot win. That assumes that promises are kept, so it waits for the end of a game. */
  readonly hasVerdicts?: boolean | undefined;
  /** A proposer, if the sheet is to show only what the answers in its latest ballot have told it. */
  readonly seenBy?: NodeId | undefined;
  /** The node at which a rule has just made the difference. */
  readonly turnAt?: NodeId | undefined;
}

/** A box, or the head of a column if the row is null. */
interface Place {
  readonly row: number | null;
  readonly column: number;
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

function eventsIn<V extends ProtocolTypes>(step: Step<V>): readonly LoggedEvent[] {
  const { action } = step;
  if (action.kind === "crash") return [{ kind: "crash", node: action.node }];
  if (action.kind === "restart") return [{ kind: "start", node: action.node }, ...sentIn(step)];
  return [...(action.kind === "deliver" ? [{ ...action, node: action.to }] : []), ...sentIn(step)];
}

const historyIn = <V extends ProtocolTypes>(
  { model, steps }: BoardRun<V>,
  ballots?: readonly SheetBallot[],
) => historyOf({ names: namesOf(model), events: steps.flatMap(eventsIn) }, lensOf(model)!, ballots);

export const ballotsIn = <V extends ProtocolTypes>(run: BoardRun<V>): readonly SheetBallot[] =>
  historyIn(run).heads.map(({ ballot }) => ballot);

/**
 * @param run a run of a model that has a lens.
 * @param items what the stage would show.
 * @param tapLength the number of actions in the latest tap.
 */
export function boardSheet<V extends ProtocolTypes>(
  run: BoardRun<V>,
  items: readonly BoardItem<V>[],
  tapLength: number,
  { ballots, hasVerdicts = false, seenBy, turnAt }: SheetSetting = {},
): BoardSheet<V> {
  const [history, lens, names] = [historyIn(run, ballots), lensOf(run.model)!, namesOf(run.model)];
  const own = seenBy === undefined ? -1 : history.heads.findLastIndex(({ owner }) => owner === names[seenBy]);
  const whole = own === -1 ? observersSheet(history) : proposersSheet(history, own);
  const isTold = ({ verdict: { kind, needs } }: Column): boolean =>
    kind === "chosen" || (hasVerdicts && (kind !== "open" || needs !== undefined));
  let sheet: Sheet = {
    ...whole,
    columns: whole.columns.map((column) =>
      isTold(column) ? column : { ...column, verdict: { kind: "withheld", values: [] } },
    ),
  };
  if (own !== -1) return { sheet, targets: [] };

  const locate = (
    action: ScriptAction<V>,
    step: () => Step<V>,
  ): (Place & { readonly act: SheetAct }) | undefined => {
    const isStart = action.kind === "request" || action.kind === "timer";
    const message =
      action.kind === "deliver" ? action.message : isStart ? sentIn(step())[0]?.message : undefined;
    const [act] = message === undefined ? [] : lens.read(message);
    const column = history.heads.findIndex(
      ({ ballot }) => act !== undefined && compareSheetBallots(ballot, act.ballot) === 0,
    );
    if (act === undefined || column === -1) return undefined;
    if (action.kind !== "deliver") return { row: null, column, act };
    const row = lens.voters.indexOf(isRequest(act) ? action.to : action.from);
    return row === -1 ? undefined : { row, column, act };
  };
  for (const [index, step] of run.steps.entries()) {
    const place = locate(step.action, () => step);
    const isNew = index === run.steps.length - tapLength;
    if (place === undefined) continue;
    const { row, column, act } = place;
    if (row !== null && isRequest(act))
      sheet = withBox(sheet, row, column, { isRefused: sentIn(step).length === 0 });
    if (row !== null && isNew) sheet = withBox(sheet, row, column, { isNew });
    if (isNew && turnAt !== undefined)
      sheet = withTurn(sheet, { row: lens.voters.includes(turnAt) ? row : null, column });
  }

  const placed = items.flatMap((item) => {
    const action = item.tap[0]!;
    const place = locate(action, () =>
      (item.isOffered ? take(run, action) : run).steps.findLast((step) => sameData(step.action, action))!,
    );
    return place !== undefined && isShown(item, place, sheet) ? { ...place, item } : [];
  });
  const targets = placed
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .filter(
      (target, _, all) =>
        all.find(({ row, column }) => row === target.row && column === target.column) === target,
    );
  return { sheet: targets.reduce((before, target) => withTarget(before, target, names), sheet), targets };
}

const isRequest = ({ kind }: SheetAct): boolean => kind === "ask" || kind === "propose";

function withTurn(sheet: Sheet, { row, column }: Place): Sheet {
  const ring = { text: "turning point" };
  const { boxes, fault } = sheet.columns[column]!;
  if (row === null) return fault ? sheet : withColumn(sheet, column, { ring });
  return boxes[row]!.fault ? sheet : withBox(sheet, row, column, { ring });
}

type Placed<V extends ProtocolTypes> = SheetTarget<V> & { readonly act: SheetAct };

/** A box with a vote is finished, and a reply that would be ignored is not worth a tap. A hint can point anywhere. */
function isShown<V extends ProtocolTypes>(
  item: BoardItem<V>,
  { row, column, act }: Omit<Placed<V>, "item">,
  sheet: Sheet,
): boolean {
  if (item.emphasis !== undefined) return true;
  if (row === null) return item.isOffered === true;
  if (sheet.columns[column]!.boxes[row]!.votes.length > 0) return false;
  return item.status === "waiting" || (item.isOffered === true && isRequest(act));
}

/** A box offers the proposal, or else the question, or else the reply. A message that would be refused comes last. */
const rankOf = <V extends ProtocolTypes>({ item, act }: Placed<V>): number =>
  item.emphasis === undefined
    ? ["propose", "ask", "promise", "vote"].indexOf(act.kind) + (item.status === "waiting" ? 0 : 4)
    : -1;

function withTarget<V extends ProtocolTypes>(
  sheet: Sheet,
  { row, column, act, item }: Placed<V>,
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
  if (item.status !== "waiting" || act.kind === "vote") return withBox(sheet, row, column, { ...ring });
  const waiting =
    act.kind === "propose" ? { kind: act.kind, value: formatValue(act.value, Infinity) } : { kind: act.kind };
  return withBox(sheet, row, column, { waiting, isRefused: false, ...ring });
}
