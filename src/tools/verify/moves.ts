/** Turns a step of a model into a move of a playback, for the state explorer and the board. */
import { namesOf, type Model, type Outcome } from "../../engine/check/index.ts";
import {
  formatDuration,
  type NodeId,
  type Phrasebook,
  type ProtocolTypes,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import { type Move, withPicture, defaultLabels, labelsFromPhrases } from "../../figures/index.ts";
import { requestMark, type Store } from "../../figures/player/index.ts";
import { phrasesOf, sentenceFor } from "./story.ts";

export interface Step<V extends ProtocolTypes> {
  readonly action: ScriptAction<V>;
  readonly before: Outcome<V>["state"];
  readonly outcome: Outcome<V>;
}

export const actorOf = <V extends ProtocolTypes>({ action }: Step<V>): NodeId =>
  "to" in action ? action.to : action.node;

export const narrate = <V extends ProtocolTypes>(model: Model<V>, step: Step<V>): string =>
  (step.action.at === undefined ? "" : `${formatDuration(step.action.at)}: `) +
  sentenceFor(model, step.action, step.outcome);

export const stagePhrases = <V extends ProtocolTypes>(model: Model<V>): Partial<Phrasebook<V>> =>
  withPicture(phrasesOf(model) ?? {}, model.protocol);

export function moveOf<V extends ProtocolTypes>(
  model: Model<V>,
  step: Step<V>,
  lanes: readonly NodeId[],
  store: Store<V>,
): Omit<Move, "to"> {
  const { action, outcome } = step;
  const node = actorOf(step);
  const [lane, text] = [lanes.indexOf(node), narrate(model, step)];
  const arrival =
    "to" in action ? { from: lanes.indexOf(action.from), letter: store.letter(action.message) } : null;
  if (action.kind === "drop") return { text, lane: null, kind: "loss", loses: { ...arrival!, to: lane } };
  const mark = markOf(model, step);
  const toSelf = outcome.seen.flatMap(({ event }) =>
    event.kind === "send" && event.to === node ? store.letter(event.message) : [],
  );
  return {
    text,
    lane,
    kind: outcome.state.nodes[node]!.isUp ? ("to" in action ? "message" : action.kind) : "crash",
    ...(arrival && { hears: arrival }),
    ...(action.kind === "duplicate" && { isDuplicate: true as const }),
    ...("crashAfter" in action && { undone: "finish the step" }),
    sends: outcome.seen.flatMap(({ event }) =>
      event.kind === "send" && event.to !== node && lanes.includes(event.to)
        ? [{ to: lanes.indexOf(event.to), letter: store.letter(event.message) }]
        : [],
    ),
    ...(toSelf.length > 0 && { toSelf }),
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
