/** A tap lets one thing happen to one node. Consecutive taps on the copies of a broadcast count as one move. */
import { sameData, type ProtocolTypes, type Script, type ScriptAction } from "../../protocols/core/index.ts";

export const isCopyOf = <V extends ProtocolTypes>(
  first: ScriptAction<V> | undefined,
  action: ScriptAction<V>,
): boolean =>
  first?.kind === "deliver" &&
  action.kind === "deliver" &&
  first.from === action.from &&
  sameData(first.message, action.message);

export function withTap<V extends ProtocolTypes>(
  moves: readonly Script<V>[],
  tap: Script<V>,
): readonly Script<V>[] {
  const last = moves.at(-1) ?? [];
  return isCopyOf(last[0], tap[0]!) ? [...moves.slice(0, -1), [...last, ...tap]] : [...moves, tap];
}

const hasOnlyOwnReplies = <V extends ProtocolTypes>([first, ...replies]: Script<V>): boolean =>
  replies.every((reply) => reply.kind === "deliver" && first?.kind === "deliver" && reply.from === first.to);

export function tapsIn<V extends ProtocolTypes>(moves: readonly Script<V>[]): readonly Script<V>[] {
  return moves.flatMap((move) => {
    const starts = [...move.keys()].filter((index) => index === 0 || isCopyOf(move[0], move[index]!));
    const taps = starts.map((start, index) => move.slice(start, starts[index + 1]));
    // Earlier releases saved all copies before all replies, and such a move cannot be split.
    return taps.length > 1 && !taps.every(hasOnlyOwnReplies) ? [move] : taps;
  });
}

/** The game after its first `count` taps. A negative count takes that many back. */
export const firstTaps = <V extends ProtocolTypes>(
  moves: readonly Script<V>[],
  count: number,
): readonly Script<V>[] =>
  tapsIn(moves)
    .slice(0, count)
    .reduce(withTap<V>, []);

/** The script without one occurrence of each of these actions. */
export const without = <V extends ProtocolTypes>(script: Script<V>, taken: Script<V>): Script<V> =>
  taken.reduce((rest, action) => {
    const index = rest.findIndex((other) => sameData(other, action));
    return index === -1 ? rest : rest.toSpliced(index, 1);
  }, script);
