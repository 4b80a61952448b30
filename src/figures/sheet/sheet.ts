/**
 * A vote sheet has a row for each acceptor and a column for each ballot. The idea follows the votes of Lamport's specification
 * *Voting*, and the state tables of Howard and Mortier (*A Generalised Solution to Distributed Consensus*, 2019).
 *
 * Rows and columns are referred to by their indices.
 */
export interface Sheet {
  readonly rows: readonly Row[];
  readonly columns: readonly Column[];
  /** Whether it speaks of answers and signatures, and not yet of promises and chosen values. */
  readonly isMeeting?: boolean;
  /** A log has one sheet for each slot. They share the rows, and their columns follow one another. */
  readonly slots?: readonly Slot[];
  /** Only the sheet of PBFT states the size of a quorum. Its columns and boxes have further fields. */
  readonly quorum?: number;
  /** The first `size` columns have died without a vote, and are drawn thin. A game keeps `places` for those still to come. */
  readonly pile?: { readonly size: number; readonly places?: number };
}

export interface Slot {
  readonly number: number;
  /** It is the first unused slot, and stands for all later ones too. */
  readonly isRest?: true;
  readonly verdict: SlotVerdict;
  /** What the node in each row has applied here. */
  readonly applied: readonly (Applied | null)[];
  /** In a game, the announcement that would tell the node in each row that this slot is chosen. */
  readonly announcements?: readonly (Announcement | null)[];
}

interface Announcement {
  readonly isWaiting: boolean;
  readonly ring?: Ring;
}

/**
 * As for a column, a value is `open` to an observer and `maybe` to a leader. A slot in which nothing can win is a `gap` if a later
 * one is in use, and otherwise `free`. It is `unknown` to a leader that has too few promises.
 */
export interface SlotVerdict {
  readonly kind: "chosen" | "open" | "maybe" | "gap" | "free" | "unknown" | "withheld";
  readonly values: readonly string[];
}

export interface Applied {
  readonly value: string;
  /** No quorum had voted for the value when the node applied it. */
  readonly isUnchosen?: true;
}

/** Draws attention to a box, or to the head of a column. */
export interface Ring {
  readonly text: string;
  readonly isWarning?: boolean;
}

export interface Row {
  readonly name: string;
  /** An acceptor is silent if the proposer whose view this is has no promise from it. */
  readonly status?: "crashed" | "restarted" | "silent";
  /** In a log, the label of the highest ballot that it has promised or voted in. That one promise guards every slot. */
  readonly promised?: string;
  /** The sheet is the view of another node, which does not know what this one has applied. */
  readonly isUnseen?: true;
  readonly isLiar?: true;
}

export interface Column {
  readonly label: string;
  /** In a log, the number of its slot. */
  readonly slot?: number;
  /** The name of the node that began the ballot. */
  readonly owner: string | null;
  readonly proposed: readonly string[];
  readonly isFast: boolean;
  readonly boxes: readonly Box[];
  readonly verdict: Verdict;
  /** The rule that the proposer has broken. */
  readonly fault?: BrokenRuleInColumn;
  readonly falseAnnouncement?: FalseAnnouncement;
  /** A node has decided this value, although no quorum had voted for it here. */
  readonly falseDecision?: { readonly by: string; readonly value: string };
  /**
   * A column may be reserved for a ballot that has not begun. A crash is noted here if the proposer has no row, and in a
   * proposer's view its own ballot is still asking.
   */
  readonly status?: "reserved" | "crashed" | "asking";
  /** The words on the button that begins the ballot. */
  readonly button?: string;
  /** In a duel, the milliseconds for which the network has held its accept. */
  readonly held?: number;
  readonly ring?: Ring;
}

export type BrokenRuleInColumn =
  | { readonly kind: "two values" }
  /** By the proposer's own promises, that column may have chosen this other value, or any value if it is null. */
  | { readonly kind: "rash"; readonly column: number; readonly value: string | null };

/** A heartbeat of this ballot covered the slot before the proposal was chosen. Its sender had applied this other value, if any. */
export interface FalseAnnouncement {
  readonly kind: "announced";
  readonly applied: string | null;
}

export interface Box {
  readonly votes: readonly string[];
  /** A box is closed if it was empty when its acceptor promised or voted further right. */
  readonly state: "open" | "closed" | "unknown";
  /** Whether the proposer had the promise when it proposed, and the column of the vote that it reported. */
  readonly promise?: { readonly isCounted: boolean; readonly reports: number | null };
  /** The rule that the acceptor has broken. */
  readonly fault?: BrokenRuleInBox;
  /** The message in flight that concerns this box. */
  readonly waiting?:
    | { readonly kind: "ask" | "promise" }
    | { readonly kind: "propose"; readonly value: string };
  readonly isRefused?: boolean;
  /** Whether the latest move happened here. */
  readonly isNew?: boolean;
  readonly ring?: Ring;
}

export type BrokenRuleInBox =
  | { readonly kind: "two votes" }
  /** The acceptor had already promised or voted in that column. */
  | {
      readonly kind: "late";
      readonly column: number;
      readonly after: "promise" | "vote";
      readonly hasRestarted: boolean;
    }
  /** The promise omits the acceptor's vote in that column. */
  | { readonly kind: "hidden"; readonly column: number };

/**
 * A column is `maybe` if a proposer cannot rule it out, and `next` if it is that proposer's own. A verdict is `withheld` while the
 * learner is still to find it.
 */
export interface Verdict {
  readonly kind: "chosen" | "open" | "maybe" | "dead" | "next" | "withheld";
  /** The values that have been chosen, or may be. Null stands for any value. */
  readonly values: readonly (string | null)[];
  /** The later column whose value rules this one out. */
  readonly because?: number;
  /** The rows of crashed acceptors, if it cannot win without one of them. */
  readonly needs?: readonly number[];
}

export const distinct = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

/** The rule for which a box or the head of a column is marked in red. */
export const faultOf = <Part extends Box | Column>(
  part: Part,
): Part["fault"] | FalseAnnouncement | undefined =>
  part.fault ?? ("falseAnnouncement" in part ? part.falseAnnouncement : undefined);

export const votesIn = (boxes: readonly Box[]): readonly string[] =>
  distinct(boxes.flatMap(({ votes }) => votes));

/** No box has a vote for null, which stands for a value that nobody has named. */
export const hasVote = ({ votes }: Box, value: string | null): boolean =>
  value !== null && votes.includes(value);

/** The indices of a slot's columns. */
export const columnsIn = ({ number }: Slot, { columns }: Sheet): readonly number[] =>
  columns.flatMap(({ slot }, index) => (slot === number ? index : []));

export const piledColumns = ({ columns, pile }: Sheet): readonly Column[] =>
  columns.slice(0, pile?.size ?? 0);

export const hasDelays = ({ columns }: Sheet): boolean => columns.some(({ held }) => held !== undefined);

export const isProposersView = ({ columns }: Sheet): boolean =>
  columns.some(({ status }) => status === "asking");

/** An observer of a log sees each promise once, beside its node's name, unless it explains a red mark or the latest move. */
export function isPromiseDrawn(row: number, column: Column, { columns }: Sheet): boolean {
  const box = column.boxes[row]!;
  if (box.promise === undefined) return false;
  if (column.slot === undefined || column.status === "asking" || box.isNew) return true;
  if (column.fault?.kind === "rash" || box.fault?.kind === "hidden") return true;
  return columns.some(({ boxes }) => {
    const { fault } = boxes[row]!;
    return fault?.kind === "late" && columns[fault.column] === column;
  });
}

export const withColumn = (sheet: Sheet, column: number, change: Partial<Column>): Sheet => ({
  ...sheet,
  columns: sheet.columns.with(column, { ...sheet.columns[column]!, ...change }),
});

export function withBox(sheet: Sheet, row: number, column: number, change: Partial<Box>): Sheet {
  const { boxes } = sheet.columns[column]!;
  return withColumn(sheet, column, { boxes: boxes.with(row, { ...boxes[row]!, ...change }) });
}
