import { levelNumbered } from "../../src/course/levels/catalogue.ts";
import { boardPlayback, refusalIn } from "../../src/tools/board/playback.ts";
import { metersOf } from "../../src/tools/board/meters.ts";
import { namesOf } from "../../src/protocols/core/index.ts";
import { play, type WrittenMove } from "../course/levels/solutions.ts";

export const [B, K, A] = ["Bandra", "Kurla", "Andheri"] as const;

/** Plays a level, and returns the cards, the meters and, if the last message was refused, the reason. */
export async function pictured(
  level: number,
  moves: readonly WrittenMove[],
  code: "wrong" | "correct" = "wrong",
) {
  const puzzle = await levelNumbered(level).load();
  const model = code === "wrong" ? puzzle.model : puzzle.bug!.correctModel;
  return picturedIn(model, moves);
}

export function picturedIn(model: Parameters<typeof play>[0], moves: readonly WrittenMove[]) {
  const { run } = play(model, moves);
  const { cards, situations } = boardPlayback(run);
  const latest = new Map(situations.flatMap((situation) => situation.moves[0]?.cards ?? []));
  return {
    cardOf: (node: string) => cards[latest.get(namesOf(model).indexOf(node))!]!.picture!,
    reason: refusalIn(run, run.steps.length - 1)?.reason,
    meters: metersOf(run),
  };
}
