/** Lets the rows of an expensive table take turns, so that a run pays for only a share of them. */
import { spawnSync } from "node:child_process";

/** The number of a share, or every row. */
export type Turn = number | "all";

export const turnVariable = "PAXOSLAB_TURN";

interface Sharing<Row> {
  /** Every row runs at least once in this many consecutive turns. The default is 3. */
  readonly every?: number;
  /** Each share has a row of every kind. A table with passing and failing rows must tell them apart here. */
  readonly kindOf?: (row: Row) => unknown;
}

/** The rows of one turn, in their order. */
export function shareOf<Row>(
  rows: readonly Row[],
  turn: Turn,
  { every = 3, kindOf = () => null }: Sharing<Row> = {},
): readonly Row[] {
  if (turn === "all") return rows;
  const kinds = Map.groupBy(rows.keys(), (index) => kindOf(rows[index]!));
  const chosen = [...kinds.values()].flatMap((indices) => {
    const period = Math.min(every, indices.length);
    return indices.filter((_, nth) => nth % period === turn % period);
  });
  const isChosen = new Set(chosen);
  return rows.filter((_, index) => isChosen.has(index));
}

/** vitest.config.ts sets the turn. A script that uses the same tables gets every row. */
export const currentTurn = (): Turn => parseTurn(process.env[turnVariable] ?? "all");

let rowsLeftOut = 0;

/**
 * The rows that this run tries. Do not nest two calls, because some pairs of rows would never meet: list the pairs in one table.
 *
 * @example
 * it.each(inTurn(solutions, { kindOf: ({ isCorrect }) => isCorrect }))("judges $name", …);
 */
export function inTurn<const Row>(rows: readonly Row[], sharing?: Sharing<Row>): readonly Row[] {
  const share = shareOf(rows, currentTurn(), sharing);
  rowsLeftOut += rows.length - share.length;
  return share;
}

/** This run's share of the seeds from 1 to `count`. */
export function seedsInTurn(count: number, sharing?: Sharing<number>): readonly number[] {
  return inTurn(
    Array.from({ length: count }, (_, index) => index + 1),
    sharing,
  );
}

/** The number of rows that {@link inTurn} has left out since the last call. */
export function takeRowsLeftOut(): number {
  const count = rowsLeftOut;
  rowsLeftOut = 0;
  return count;
}

export function parseTurn(text: string): Turn {
  if (text === "all") return text;
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new RangeError(`${turnVariable} must be a whole number or "all", but it is "${text}".`);
}

/** The number of commits, so that consecutive commits take consecutive turns. Without a history, every row runs. */
export function turnOfCommit(cwd: string): Turn {
  const git = (...args: readonly string[]): string | undefined =>
    (spawnSync("git", args, { cwd, encoding: "utf8" }).stdout as string | undefined)?.trim();
  const count = git("rev-parse", "--is-shallow-repository") === "false" && git("rev-list", "--count", "HEAD");
  return count ? Number(count) : "all";
}
