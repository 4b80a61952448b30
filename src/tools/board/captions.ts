/** The sentences below the stage. The learner has just seen what arrived, so they say only what the nodes did with it. */
import { namesOf, type Model } from "../../engine/check/index.ts";
import { phrasebook, sameData, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import { nameIn } from "../../figures/index.ts";
import { actorOf, stagePhrases, narrate, type Step } from "../verify/moves.ts";
import { refusalIn } from "./playback.ts";
import { runOf, take, type BoardRun } from "./run.ts";

const outputsOf = <V extends ProtocolTypes>({ outcome }: Step<V>) =>
  outcome.seen.flatMap(({ event }) => (event.kind === "send" || event.kind === "decide" ? event : []));

/** What a step sends and decides, as verb phrases. The stage shows the receivers, so they are left out. */
function deedsIn<V extends ProtocolTypes>(model: Model<V>, step: Step<V>): readonly string[] {
  const { act, decision } = phrasebook(stagePhrases(model));
  const name = nameIn(namesOf(model));
  const deeds = outputsOf(step).map((output) =>
    output.kind === "send" ? act(output.message, name) : decision(output.decision, name),
  );
  return [...new Set(deeds)];
}

/** What the node of a step did, as a sentence; undefined if it only changed its state. */
function reactionIn<V extends ProtocolTypes>(
  run: BoardRun<V>,
  index: number,
  explainsRefusal: boolean,
): string | undefined {
  const step = run.steps[index]!;
  const node = namesOf(run.model)[actorOf(step)]!.replace(/^./, (first) => first.toUpperCase());
  const refusal = explainsRefusal ? refusalIn(run, index) : undefined;
  if (refusal) return `${node} ${refusal.kind} the message${refusal.reason ? `: ‘${refusal.reason}’` : "."}`;
  return outputsOf(step).length === 0 ? undefined : `${node} ${formatList(deedsIn(run.model, step))}.`;
}

/** Describes the last `count` steps of a run, which one tap has taken. */
export function captionOf<V extends ProtocolTypes>(run: BoardRun<V>, count: number): string {
  const since = run.steps.length - count;
  const sentences = run.steps.slice(since).flatMap((step, index) => {
    const { action } = step;
    const isPlain =
      ["deliver", "request", "timer"].includes(action.kind) && !("crashAfter" in action || "at" in action);
    const reaction = isPlain ? reactionIn(run, since + index, index === 0) : undefined;
    return reaction ?? (isPlain && index > 0 ? [] : narrate(run.model, step));
  });
  return sentences.join(" ");
}

export interface Replay<V extends ProtocolTypes> {
  readonly run: BoardRun<V>;
  /** The actions with which the run ends, and which the caption describes. */
  readonly tap: Script<V>;
  readonly caption: string;
}

/**
 * Replays a winning run on the correct protocol, up to the first step that sends or decides something else. A node's state may
 * differ earlier, but no other node can tell.
 */
export function replayCorrectly<V extends ProtocolTypes>(won: BoardRun<V>, correct: Model<V>): Replay<V> {
  let run: BoardRun<V> = { ...runOf({ ...correct, startAfter: [] }), model: correct };
  for (const step of won.steps) {
    run = take(run, step.action);
    if (!sameData(outputsOf(step), outputsOf(run.steps.at(-1)!))) break;
  }
  const index = run.steps.length - 1;
  const wrong = won.steps[index]!;
  const reaction = reactionIn(run, index, true) ?? `${namesOf(correct)[actorOf(wrong)]} keeps waiting.`;
  const shared = deedsIn(correct, run.steps[index]!);
  const all = deedsIn(won.model, wrong);
  const extra = all.filter((deed) => !shared.includes(deed));
  const difference =
    extra.length === 0 ? "does less" : (extra.length < all.length ? "also " : "") + formatList(extra);
  return { run, tap: [wrong.action], caption: `${reaction} With the bug, it ${difference}.` };
}
