import { namesOf, type Model } from "../../engine/check/index.ts";
import { formatDuration, sameData, type NodeId, type ProtocolTypes } from "../../protocols/core/index.ts";
import type { Move, Playback, Refusal, Situation } from "../figures/playback/data.ts";
import { withPicture } from "../figures/playback/pictures.ts";
import { refusalOf } from "../player/refusals.ts";
import { defaultLabels, nameIn, labelsFromPhrases } from "../figures/words.ts";
import { requestMark } from "../player/request-mark.ts";
import { Store } from "../player/store.ts";
import { phrasesOf, sentenceFor } from "../verify/story.ts";
import { hasNoEffect, runOf, take, type BoardRun, type Step } from "./run.ts";

/** The nodes that are drawn. A passive listener appears only once it has received something. */
export const lanesOf = <V extends ProtocolTypes>({ model, steps }: BoardRun<V>): readonly NodeId[] =>
  [...namesOf(model).keys()].filter(
    (node) => !model.listeners?.includes(node) || steps.some((step) => actorOf(step) === node),
  );

const actorOf = <V extends ProtocolTypes>({ action }: Step<V>): NodeId =>
  "to" in action ? action.to : action.node;

export const narrate = <V extends ProtocolTypes>(model: Model<V>, step: Step<V>): string =>
  (step.action.at === undefined ? "" : `${formatDuration(step.action.at)}: `) +
  sentenceFor(model, step.action, step.outcome) +
  (hasNoEffect(step) ? " This has no effect." : "");

/** The run as the player draws it, with one move for each step. */
export function boardPlayback<V extends ProtocolTypes>(run: BoardRun<V>, title: string): Playback {
  const { model, steps, broken } = run;
  const [names, lanes] = [namesOf(model), lanesOf(run)];
  const store = new Store(withPicture(phrasesOf(model) ?? {}, model.protocol), names);
  const seen = steps.flatMap(({ outcome }, step) => outcome.seen.map((one) => ({ ...one, step })));
  const milestones = (model.properties ?? []).flatMap((property) => property.unseen?.(seen) ?? []);
  const situations = steps.map((step, index): Situation => {
    const milestone = milestones.find((one) => one.step === index)?.words;
    return {
      moves: [{ ...moveOf(model, step, lanes, store), to: index + 1, ...(milestone && { milestone }) }],
    };
  });
  const problem = broken?.problem.replaceAll(
    /\bnode (\d+)\b/g,
    (whole, node) => names[Number(node)] ?? whole,
  );
  const text = `The property “${broken?.property}” is violated: ${problem}.`;
  return {
    title,
    lanes: lanes.map((node) => names[node]!),
    others: 0,
    you: null,
    beginning: lanes.map((node) => store.card((steps[0]?.before ?? run.state).nodes[node]!, node)),
    cards: store.cards,
    letters: store.letters,
    values: store.values,
    situations: [...situations, { moves: [], ...(broken && { ending: { verdict: "broken", text } }) }],
  };
}

function moveOf<V extends ProtocolTypes>(
  model: Model<V>,
  step: Step<V>,
  lanes: readonly NodeId[],
  store: Store<V>,
): Omit<Move, "to"> {
  const { action, outcome } = step;
  const node = actorOf(step);
  const [lane, text] = [lanes.indexOf(node), narrate(model, step)];
  // A command inside a batch is not a message's value, but deserves a colour in the text too.
  for (const [, quoted] of text.matchAll(/“(\w{4,24})”/g)) store.value(quoted!);
  const arrival =
    "to" in action ? { from: lanes.indexOf(action.from), letter: store.letter(action.message) } : null;
  if (action.kind === "drop") return { text, lane: null, kind: "loss", loses: { ...arrival!, to: lane } };
  const mark = markOf(model, step);
  return {
    text,
    lane,
    kind: outcome.state.nodes[node]!.isUp ? ("to" in action ? "message" : action.kind) : "crash",
    ...(arrival && { hears: arrival }),
    sends: outcome.seen.flatMap(({ event }) =>
      event.kind === "send" && event.to !== node && lanes.includes(event.to)
        ? [{ to: lanes.indexOf(event.to), letter: store.letter(event.message) }]
        : [],
    ),
    ...(mark && { mark }),
    cards: [[lane, store.card(outcome.state.nodes[node]!, node)]],
  };
}

function markOf<V extends ProtocolTypes>(model: Model<V>, step: Step<V>): string | undefined {
  const { action, outcome } = step;
  const [phrases, names] = [phrasesOf(model) ?? {}, namesOf(model)];
  const last = outcome.seen.map(({ event }) => event).findLast((event) => event.kind === "decide");
  if (last) return { ...defaultLabels, ...labelsFromPhrases(phrases, names) }.decision(last.decision);
  if (!outcome.state.nodes[actorOf(step)]!.isUp) return "crashes";
  if (action.kind === "request") return requestMark(action, phrases, names);
  return action.kind === "restart" ? "restarts" : undefined;
}

/**
 * Replays a winning run on the correct protocol, up to the first step that sends or decides something else. A node's state may
 * differ earlier, but no other node can tell.
 */
export function replayCorrectly<V extends ProtocolTypes>(won: BoardRun<V>, correct: Model<V>): Playback {
  const outputs = ({ outcome }: Step<V>) =>
    outcome.seen.filter(({ event }) => event.kind === "send" || event.kind === "decide");
  let run = runOf({ ...correct, startAfter: [] });
  for (const step of won.steps) {
    run = take(run, step.action);
    if (!sameData(outputs(step), outputs(run.steps.at(-1)!))) break;
  }
  const step = run.steps.length - 1;
  const playback = boardPlayback(
    run,
    `With the correct line, the same moves go differently at step ${step + 1}.`,
  );
  const { lane } = playback.situations[step]!.moves[0]!;
  const text = `In your run: ${narrate(won.model, won.steps[step]!)} With the correct line:`;
  const end = { moves: [], reveal: { step, lane, label: "differs here", text } };
  return { ...playback, isCounterexample: true, situations: playback.situations.with(step + 1, end) };
}

/** Why the node did not act on the message of the given step; undefined if it did. */
export function refusalIn<V extends ProtocolTypes>(
  { model, steps }: BoardRun<V>,
  index: number,
): Refusal | undefined {
  const { action, before } = steps[index]!;
  if (action.kind !== "deliver" && action.kind !== "duplicate") return undefined;
  // The step cannot be repeated without the node's clock or its choices.
  if (model.time !== undefined || "outcome" in action) return undefined;
  const { from, to: self, message } = action;
  const earlier = () => steps.slice(0, index).map((step) => step.before.nodes[self]!.state);
  const delivery = { state: before.nodes[self]!.state, message, from, self, now: 0, earlier };
  const phrases = withPicture(phrasesOf(model) ?? {}, model.protocol);
  return refusalOf(delivery, model.protocol, phrases, nameIn(namesOf(model)));
}
