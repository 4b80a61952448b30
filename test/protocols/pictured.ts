import { levelNumbered } from "../../src/course/board/levels/catalogue.ts";
import { boardPlayback, refusalIn } from "../../src/course/board/playback.ts";
import { pictureIn } from "../../src/course/figures/playback/pictures.ts";
import { nameIn } from "../../src/course/figures/words.ts";
import { namesOf } from "../../src/protocols/core/index.ts";
import { play, type WrittenMove } from "../course/board/solutions.ts";

export const [B, K, A] = ["Bandra", "Kurla", "Andheri"] as const;

/** Plays a level, and returns the cards, the meters and, if the last message was refused, the reason. */
export async function pictured(
  level: number,
  moves: readonly WrittenMove[],
  code: "wrong" | "correct" = "wrong",
) {
  const puzzle = await levelNumbered(level).load();
  const model = code === "wrong" ? puzzle.model : puzzle.bug!.correctModel;
  const { run } = play(model, moves);
  const { cards, situations } = boardPlayback(run, "");
  const seen = run.steps.flatMap(({ outcome }) => outcome.seen);
  const metered = {
    sent: seen.flatMap(({ node, event }) =>
      event.kind === "send" ? { from: node, message: event.message } : [],
    ),
    decided: seen.flatMap(({ node, event }) =>
      event.kind === "decide" ? { node, decision: event.decision } : [],
    ),
    states: [],
    values: ["drains", "pumps"],
  };
  const latest = new Map(situations.flatMap((situation) => situation.moves[0]?.cards ?? []));
  return {
    cardOf: (node: string) => cards[latest.get(namesOf(model).indexOf(node))!]!.picture!,
    reason: refusalIn(run, run.steps.length - 1)?.reason,
    meters: pictureIn(model.protocol.phrases!)!.meters?.(metered, nameIn(namesOf(model))) ?? [],
  };
}
