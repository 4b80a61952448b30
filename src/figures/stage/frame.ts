/** What the stage shows at one step of a playback: a row for each node, and whatever waits beside it. */
import type { Face } from "../../protocols/core/index.ts";
import type { ShownMessage, Move, NodePicture, Playback, PlayerCard } from "../playback/data.ts";
import { reportsIn, type Report } from "./reports.ts";

export interface Frame extends Legend {
  readonly rows: readonly Row[];
  readonly items: readonly Item[];
}

/** The names of the nodes by lane, and the values in the order of their colours and shapes. */
export type Legend = Pick<Playback, "lanes" | "values">;

export type Row = NodeRow | ReportRow;

export interface NodeRow {
  readonly lane: number;
  readonly picture: NodePicture;
  /** The picture from which changes are highlighted. */
  readonly before: NodePicture;
  readonly isUp: boolean;
  readonly isYou: boolean;
  readonly note?: Note | undefined;
}

/** In a local view, another node has a row only for what it has told the learner's. */
interface ReportRow {
  readonly lane: number;
  readonly report: Report;
  readonly note?: undefined;
}

/** A remark above a node's card. It points at the fact with the given label, or else at the node's name. */
export interface Note {
  readonly tone: "fault" | "event" | "insight";
  readonly text: string;
  readonly label?: string | undefined;
}

/** Something that can happen to a node, or that just has. */
export interface Item {
  /** Identifies the item from one frame to the next, so that it keeps its place. */
  readonly key: string;
  /** The copies of a broadcast share a group. */
  readonly group: string;
  readonly kind: "message" | "request" | "timer" | "crash" | "restart";
  readonly lane: number;
  /** The sender's lane, if it has one. */
  readonly from?: number | null;
  readonly face: Face;
  /** The item in words, for screen readers and tooltips. */
  readonly text: string;
  /** A stale message would be ignored at present. A past one was sent or received before the current step. */
  readonly status: "waiting" | "stale" | "received" | "refused" | "lost" | "past";
  /** A word on the item's lower edge, so that its status does not depend on colour or motion. */
  readonly tag?: string | undefined;
  readonly isOffered?: boolean;
  readonly emphasis?: "hint" | "mistake";
  /** How many other items have to move before this one does. */
  readonly delay?: number;
}

/** A node's card after `step` steps. */
export function cardAt(
  { cards, beginning }: Playback,
  moves: readonly Move[],
  lane: number,
  step: number,
): PlayerCard {
  for (let at = step - 1; at >= 0; at--) {
    const update = moves[at]!.cards?.find(([of]) => of === lane);
    if (update !== undefined) return cards[update[1]]!;
  }
  return cards[beginning[lane]!]!;
}

export const pictureOnCard = (card: PlayerCard): NodePicture => card.picture ?? card;

export const isBlank = ({ role, disk, memory }: NodePicture): boolean =>
  role === "" && disk.length + memory.length === 0;

export const faceOnMessage = ({ face, text }: ShownMessage): Face => face ?? { word: text, glyphs: [] };

/** @param since the step since which changes are highlighted. */
export function rowsAt(
  playback: Playback,
  moves: readonly Move[],
  step: number,
  since = step - 1,
): readonly Row[] {
  const recent = moves.slice(Math.max(0, since), step);
  const reports = reportsIn(playback, moves.slice(0, step));
  return playback.lanes.flatMap((_, lane): Row | [] => {
    const isYou = lane === playback.you;
    if (playback.isFog && !isYou) return reports.has(lane) ? { lane, report: reports.get(lane)! } : [];
    const card = cardAt(playback, moves, lane, step);
    const before = pictureOnCard(cardAt(playback, moves, lane, since));
    const notes = recent.flatMap((move, index) =>
      move.lane === lane ? (noteOn(move, index === 0) ?? []) : [],
    );
    return { lane, picture: pictureOnCard(card), before, isUp: card.isUp, isYou, note: notes.at(-1) };
  });
}

/** Of several steps, only the first explains a refusal, because a surplus reply is not worth an alarm. */
function noteOn({ kind, refusal, undone, mark }: Move, isFirst: boolean): Note | undefined {
  if (undone !== undefined) return { tone: "fault", text: `crashes before it can ${undone}` };
  if (isFirst && refusal?.reason !== undefined)
    return { tone: "fault", text: refusal.reason, label: refusal.label };
  return mark === undefined || kind === "request"
    ? undefined
    : { tone: kind === "crash" ? "fault" : "event", text: mark };
}

/** What became of the message that a step delivers or loses. */
export function fateIn({ loses, refusal, isDuplicate }: Omit<Move, "to">): Pick<Item, "status" | "tag"> {
  if (loses) return { status: "lost", tag: "lost" };
  const tag = refusal ? (refusal.kind === "refuses" ? "refused" : "ignored") : "received";
  return { status: refusal ? "refused" : "received", tag: isDuplicate ? "duplicate" : tag };
}
