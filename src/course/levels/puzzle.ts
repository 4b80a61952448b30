import type { Model } from "../../engine/check/index.ts";
import type { NodeId, ProtocolTypes, Script, StateMachine } from "../../protocols/core/index.ts";
import { kindOf } from "../../figures/index.ts";
import { choicesIn, deliver, runOf, take, type SheetBallots } from "../../tools/board/index.ts";

/** A faulty protocol, in which the learner has to bring about a violation. */
export interface Puzzle {
  readonly goal: string;
  /** The situation and its bounds, and any control that is new. */
  readonly briefing: string;
  /** The first hint, which gives the idea but no move. */
  readonly nudge: string;
  /** Shown after a win: why the run was possible. */
  readonly explanation: string;
  readonly model: Model<ProtocolTypes>;
  /** How many items can wait at one node, if more than five. Narrowing the columns during a game would move every target. */
  readonly columns?: number;
  /** The ballots that can occur, if the level is played on the vote sheet. */
  readonly ballots?: SheetBallots;
  /** The wrong line, and the model without it. Absent if the protocol is wrong as a whole. */
  readonly bug?: {
    readonly where: string;
    /** Absent if the learner supplies it after a win. */
    readonly correctLine?: string;
    /** Absent if the correct line is simply struck out. */
    readonly wrongLine?: string;
    readonly correctModel: Model<ProtocolTypes>;
  };
}

/** A node and what it does: "request", "timer", or a kind of message that reaches the given receivers, who reply. */
export type OpeningMove = readonly [node: NodeId, kind: string, receivers?: readonly NodeId[]];

/** Prepares a model for the board, with the given moves as its `startAfter`. */
export function afterOpening<V extends ProtocolTypes>(
  original: Model<V>,
  opening: readonly OpeningMove[] = [],
): Model<ProtocolTypes> {
  const { symmetry: _, sometimes: __, ...model } = original;
  return { ...model, startAfter: movesOf(model, opening).flat() } as unknown as Model<ProtocolTypes>;
}

/** The script of each move. */
function movesOf<V extends ProtocolTypes>(
  model: Model<V>,
  moves: readonly OpeningMove[],
): readonly Script<V>[] {
  let run = runOf(model);
  return moves.map(([node, kind, receivers]) => {
    const { atNodes, broadcasts } = choicesIn(run);
    const sent = broadcasts.find(({ from, message }) => from === node && kindOf(message) === kind);
    const move = receivers
      ? deliver(run, sent!, receivers, true)
      : atNodes.find((choice) => choice.node === node && choice.move[0]!.kind === kind)!.move;
    run = move.reduce(take<V>, run);
    return move;
  });
}

/** The levels with a log are about its entries, so their state machine needs no state. */
export const service: StateMachine<null, string, string> = {
  name: "payments",
  initial: null,
  apply: (state) => ({ state, result: "paid" }),
};
