import { namesOf } from "../../engine/check/index.ts";
import type { NodeId, ProtocolTypes } from "../../protocols/core/index.ts";
import {
  type Playback,
  type Refusal,
  type Situation,
  faceOf,
  valuesIn,
  nameIn,
} from "../../figures/index.ts";
import { refusalOf, Store } from "../../figures/player/index.ts";
import { actorOf, stagePhrases, moveOf } from "../verify/moves.ts";
import type { BoardRun } from "./run.ts";

/** The nodes that are drawn. A passive listener appears only once it has received something. */
export const lanesOf = <V extends ProtocolTypes>({ model, steps }: BoardRun<V>): readonly NodeId[] =>
  [...namesOf(model).keys()].filter(
    (node) => !model.listeners?.includes(node) || steps.some((step) => actorOf(step) === node),
  );

/** The value in a request, under any of the conventional names. */
export function valuesAskedFor(request: unknown): readonly string[] {
  const { value, command, operation } = Object(request) as Readonly<Record<string, unknown>>;
  return [value, command, operation].filter((one) => typeof one === "string");
}

/** The values that a run can be about. They are known from the start, so their colours do not depend on the moves. */
export function competingValues<V extends ProtocolTypes>({
  model,
  steps,
  state,
}: BoardRun<V>): readonly string[] {
  const asked = (model.requests ?? []).flatMap(({ request }) => valuesAskedFor(request));
  const carried = (steps[0]?.before ?? state).inFlight.flatMap(({ message }) =>
    faceOf(message, stagePhrases(model), nameIn(namesOf(model))).glyphs.flatMap(valuesIn),
  );
  return [...new Set([...asked, ...carried.toSorted()])];
}

/** Explaining a refusal repeats its step with earlier states, and a step belongs to runs with the same past. */
const refusals = new WeakMap<object, Refusal | undefined>();

/** The run as the player draws it, with one move for each step. */
export function boardPlayback<V extends ProtocolTypes>(run: BoardRun<V>): Playback {
  const { model, steps, broken } = run;
  const [names, lanes] = [namesOf(model), lanesOf(run)];
  const store = new Store(stagePhrases(model), names);
  for (const value of competingValues(run)) store.value(value);
  const seen = steps.flatMap(({ outcome }, step) => outcome.seen.map((one) => ({ ...one, step })));
  const milestones = (model.properties ?? []).flatMap((property) => property.unseen?.(seen) ?? []);
  const situations = steps.map((step, index): Situation => {
    const milestone = milestones.find((one) => one.step === index)?.words;
    if (!refusals.has(step)) refusals.set(step, refusalIn(run, index));
    const refusal = refusals.get(step);
    return {
      moves: [
        {
          ...moveOf(model, step, lanes, store),
          to: index + 1,
          ...(refusal && { refusal }),
          ...(milestone && { milestone }),
        },
      ],
    };
  });
  const problem = broken?.problem.replaceAll(
    /\bnode (\d+)\b/g,
    (whole, node) => names[Number(node)] ?? whole,
  );
  const text = `The property “${broken?.property}” is violated: ${problem}.`;
  return {
    title: "",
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
  return refusalOf(delivery, model.protocol, stagePhrases(model), nameIn(namesOf(model)));
}
