import { assert } from "vitest";
import type { Position } from "../../../src/course/games/index.ts";

/** Plays taps that are written as the initial of a row and the number of a column, as in "K0 A1". */
export const tapped = (start: Position, taps: string): Position =>
  taps.split(" ").reduce((position, [initial, column]) => {
    const row = position.sheet().rows.findIndex(({ name }) => name.startsWith(initial!));
    const tap = position.taps.find((one) => one.row === row && one.column === Number(column));
    assert(tap, `${initial}${column} is not offered in "${taps}".`);
    return tap.next();
  }, start);
