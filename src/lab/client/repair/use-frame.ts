import { useMemo } from "preact/hooks";
import type { Model, NodeId, ProtocolTypes } from "../../../protocols/core/index.ts";
import { captionOf, itemOf, runOf } from "../../../tools/board/index.ts";
import type { Moves } from "../board/props.ts";
import { useGame } from "../board/use-game.ts";

/** A run that the learner watches. */
export interface Shown {
  readonly model: Model<ProtocolTypes>;
  readonly taps: Moves;
}

const noMoves: Moves = [];

/**
 * The game after the first `count` taps of a run, on which nothing can be tapped.
 * @param marked the node at which a rule has just made the difference.
 */
export function useFrame({ model, taps }: Shown, count: number, marked?: NodeId): ReturnType<typeof useGame> {
  const replay = useMemo(() => {
    const run = runOf(model, taps.slice(0, count).flat());
    const tap = taps[count - 1] ?? [];
    return { run, tap, caption: captionOf(run, tap.length) };
  }, [model, taps, count]);
  const game = useGame({ model, moves: noMoves, onChange: () => undefined, replay });
  const view = useMemo(() => {
    // A broadcast of which no further copy will arrive is as good as lost, and the caption already reports a request.
    const groups = taps
      .slice(Math.max(0, count - 1))
      .flatMap((tap) => tap.map((action) => itemOf(game.run, [action]).group));
    const items = game.view.items.filter(
      ({ kind, group, status }) =>
        kind !== "request" && groups.includes(group) && !(count === taps.length && status === "waiting"),
    );
    const note = { tone: "fault", text: "the turning point" } as const;
    const rows = game.view.rows.map((row) => (row.lane === marked ? { ...row, note } : row));
    return { ...game.view, items, rows };
  }, [game.view]);
  return { ...game, view, step: count };
}
