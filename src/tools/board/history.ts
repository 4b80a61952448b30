import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { scriptPlayback, withHintsFrom } from "../verify/script-playback.ts";
import { boardPlayback } from "./playback.ts";
import { scriptOf, type BoardRun } from "./run.ts";
import type { BoardView } from "./view.ts";

/** A run with the steps that its counterexample would have, and with the board's milestones and reasons for refusals. */
export function historyOf<V extends ProtocolTypes>(
  run: BoardRun<V>,
): Pick<BoardView<V>, "playback" | "moves"> {
  const script = scriptOf(run);
  const { playback, moves, firstMoves } = scriptPlayback(withHintsFrom(run.model, script), script);
  const actions = boardPlayback(run).situations.flatMap((situation) => situation.moves);
  return {
    playback,
    moves: moves.map((move, index) => {
      const { refusal, milestone } = actions[firstMoves.indexOf(index)] ?? {};
      return { ...move, ...(refusal && { refusal }), ...(milestone && { milestone }) };
    }),
  };
}
