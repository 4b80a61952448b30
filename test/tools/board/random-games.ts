import { choicesIn, type BoardRun } from "../../../src/tools/board/index.ts";
import { take } from "../../../src/tools/board/run.ts";
import { pictureIn } from "../../../src/figures/playback/pictures.ts";
import { stagePhrases } from "../../../src/tools/verify/moves.ts";
import type { Model, ProtocolTypes, Random, Script } from "../../../src/protocols/core/index.ts";

export type Run = BoardRun<ProtocolTypes>;

/** Continues a run with random moves, one receiver at a time, until none is left or it has 50 steps. */
export function randomGame(start: Run, random: Random): Run {
  let run = start;
  while (run.steps.length < 50) {
    const { broadcasts, atNodes } = choicesIn(run);
    const deliveries = broadcasts.flatMap(({ from, message, receivers }) =>
      receivers.map((to): Script<ProtocolTypes> => [{ kind: "deliver", from, to, message }]),
    );
    const moves = [...deliveries, ...atNodes.map(({ move }) => move)];
    if (moves.length === 0) break;
    run = random.pick(moves).reduce(take<ProtocolTypes>, run);
  }
  return run;
}

export const pictureOf = (model: Model<ProtocolTypes>) => pictureIn(stagePhrases(model));
