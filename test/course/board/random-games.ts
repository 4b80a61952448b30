import { choicesIn, type BoardRun } from "../../../src/course/board/index.ts";
import { take } from "../../../src/course/board/run.ts";
import { pictureIn, withPicture } from "../../../src/course/figures/playback/pictures.ts";
import { nameIn } from "../../../src/course/figures/words.ts";
import { phrasesOf } from "../../../src/course/verify/story.ts";
import {
  namesOf,
  type Meter,
  type Model,
  type ProtocolTypes,
  type Random,
  type Script,
} from "../../../src/protocols/core/index.ts";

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

export const pictureOf = (model: Model<ProtocolTypes>) =>
  pictureIn(withPicture(phrasesOf(model) ?? {}, model.protocol));

/** The meters after the first `count` steps, or undefined if the picture leaves them to the stage. */
export function metersAfter({ model, steps, state }: Run, count: number): readonly Meter[] | undefined {
  const outcomes = steps.slice(0, count).map(({ outcome }) => outcome);
  const seen = outcomes.flatMap((outcome) => outcome.seen);
  const systems = [steps[0]?.before ?? state, ...outcomes.map((outcome) => outcome.state)];
  return pictureOf(model)?.meters?.(
    {
      sent: seen.flatMap(({ node, event }) =>
        event.kind === "send" ? [{ from: node, message: event.message }] : [],
      ),
      decided: seen.flatMap(({ node, event }) =>
        event.kind === "decide" ? [{ node, decision: event.decision }] : [],
      ),
      states: systems.map(({ nodes }) => nodes.map((node) => node.state)),
      values: ["drains", "pumps", "roads", "lights"],
    },
    nameIn(namesOf(model)),
  );
}
