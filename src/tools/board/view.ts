/** What the stage shows of a game in progress. */
import type { ProtocolTypes, Script } from "../../protocols/core/index.ts";
import type { DrawnFact, Move, NodePicture, Playback } from "../../figures/index.ts";
import {
  fateIn,
  isBlank,
  rowsAt,
  type Frame,
  hasFewColumns,
  isNarrowRoom,
  layOutStage,
  minTarget,
  planRows,
  type NodeRow,
  type Room,
  type StageLayout,
} from "../../figures/stage/index.ts";
import { itemOf, type BoardItem } from "./items.ts";
import { boardPlayback } from "./playback.ts";
import type { BoardRun } from "./run.ts";

export interface BoardView<V extends ProtocolTypes> extends Frame {
  readonly rows: readonly NodeRow[];
  readonly items: readonly BoardItem<V>[];
  readonly playback: Playback;
  readonly moves: readonly Move[];
}

/** @param tap the actions with which the run ends. They stay in view, so that the still picture shows what has just happened. */
export function boardView<V extends ProtocolTypes>(
  run: BoardRun<V>,
  tap: Script<V>,
  waiting: readonly BoardItem<V>[],
): BoardView<V> {
  const playback = boardPlayback(run);
  const moves = playback.situations.flatMap((situation) => situation.moves);
  const since = moves.length - tap.length;
  const items = new Map(waiting.map((item) => [item.key, { ...item, delay: tap.length }]));
  for (const [index, action] of tap.entries()) {
    if (index > 0 && "node" in action) continue;
    const item = itemOf(run, tap.slice(index));
    const fate = fateIn(moves[since + index]!);
    const remaining = items.get(item.key);
    if ("node" in action)
      items.set(item.key, remaining ?? { ...item, status: "past", tag: "done", delay: 0 });
    else if (remaining && fate.status !== "refused")
      items.set(item.key, { ...remaining, tag: remaining.tag ?? "a copy" });
    // A surplus reply is not worth an alarm.
    else if (index > 0 && fate.status === "refused")
      items.set(item.key, remaining ?? { ...item, ...fate, status: "past", delay: index });
    else items.set(item.key, { ...(remaining ?? item), ...fate, delay: index });
  }
  const played = moves.slice(run.model.startAfter?.length ?? 0);
  const busy = new Set([...items.values(), ...played].map(({ lane }) => lane));
  const rows = rowsAt(playback, moves, moves.length, since)
    .filter((row) => "picture" in row)
    .filter(({ lane, picture }) => busy.has(lane) || !isBlank(picture));
  return {
    lanes: playback.lanes,
    values: playback.values,
    rows,
    items: [...items.values()],
    playback,
    moves,
  };
}

/**
 * The part of the stage that the vote sheet cannot show: the promise on each node's disk and in its memory, and its reboot.
 * Null if no node has a disk to lose.
 */
export function disksIn<V extends ProtocolTypes>(
  { model }: BoardRun<V>,
  view: BoardView<V>,
): BoardView<V> | null {
  const rows = view.rows.filter(({ picture }) => picture.disk.length > 0);
  if (rows.length === 0 || !model.crashes?.most) return null;
  const isPromise = ([, glyph]: DrawnFact): boolean => typeof glyph !== "string" && "badge" in glyph;
  const durable = ({ disk, memory }: NodePicture): NodePicture => ({
    role: "",
    disk: disk.filter(isPromise),
    memory: memory.filter(isPromise),
  });
  return {
    ...view,
    rows: rows.map((row) => ({ ...row, picture: durable(row.picture), before: durable(row.before) })),
    items: view.items.filter(({ kind }) => kind === "crash"),
  };
}

/** Draws attention to the item of a tap, and brings the item back if it has gone. */
export type Pointer<V extends ProtocolTypes> = Required<Pick<BoardItem<V>, "tap" | "tag" | "emphasis">>;

export function withPointer<V extends ProtocolTypes>(
  view: BoardView<V>,
  run: BoardRun<V>,
  { tap, ...look }: Pointer<V>,
): BoardView<V> {
  const gone: BoardItem<V> = { ...itemOf(run, tap), status: "past" };
  const items = view.items.some(({ key }) => key === gone.key) ? view.items : [...view.items, gone];
  return { ...view, items: items.map((item) => (item.key === gone.key ? { ...item, ...look } : item)) };
}

const defaultColumns = 5;
const outcomeHeight = 150;

/** A tray gets a further line only when the items that would have an effect no longer fit. */
export function layOutBoard<V extends ProtocolTypes>(
  view: BoardView<V>,
  room: Room,
  isOver = false,
): StageLayout {
  const columns = Math.min(room.columns ?? defaultColumns, Math.floor(room.width / minTarget));
  // On a phone, the empty trays of a finished game make way for its outcome.
  const isCompact = isOver && isNarrowRoom({ ...room, columns }) && !hasFewColumns(room);
  const plans = planRows(view.playback, view.moves);
  const rows = view.rows.map(({ lane, picture }) => {
    const items = view.items.filter((item) => item.lane === lane && !(isCompact && item.delay));
    const live = items.filter(({ isOffered, status }) => isOffered && status !== "stale");
    const isIdle = items.length === 0 && (isCompact || picture.role === "Byzantine");
    // The cards beside a sheet show less than the playback has, and need no room for the rest.
    const pictures = hasFewColumns(room) ? [picture] : plans[lane]!.pictures;
    return { ...plans[lane]!, pictures, lines: isIdle ? 0 : Math.max(1, Math.ceil(live.length / columns)) };
  });
  return layOutStage(
    rows,
    { ...room, columns, ...(isCompact && { height: room.height - outcomeHeight }) },
    view,
  );
}
