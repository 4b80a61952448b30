import type { Model } from "../../../../src/engine/check/index.ts";
import type { Effect, Input, Property } from "../../../../src/protocols/core/index.ts";
import { alarm, modelOf as tinyModelOf, type Draft, type Tiny } from "../tiny-protocols.ts";

/** A tiny protocol whose numbers have keys, so that `idsUnder` and `counters` can name them. */
export interface Named extends Omit<Tiny, "state" | "persisted"> {
  readonly state: { readonly mood: number; readonly round?: number };
  readonly persisted: { readonly mood: number };
}

/** The model, without a question. @param firstRound if given, node 0 counts the expiries of its timer from there. */
export function modelOf(draft: Draft, firstRound?: number): Model<Named> {
  const { protocol, ...rest } = tinyModelOf(draft);
  const step: Model<Named>["protocol"]["step"] = ({ mood, round }, input, context) => {
    const isCounted = round !== undefined && input.kind === "timer";
    if (isCounted && round - firstRound! >= (draft.patience ?? Infinity))
      return { state: { mood: draft.wanted, round }, effects: [] };
    const plain: Input<Tiny> =
      input.kind === "start" ? { ...input, persisted: input.persisted?.mood ?? null } : input;
    const next = protocol.step(mood, plain, context);
    return {
      state: { mood: next.state, ...(round !== undefined && { round: round + Number(isCounted) }) },
      effects: next.effects.map((effect): Effect<Named> =>
        effect.kind === "persist" ? { ...effect, value: { mood: effect.value } } : effect,
      ),
    };
  };
  const initial = (node: number): Named["state"] =>
    node === 0 && firstRound !== undefined ? { mood: 0, round: firstRound } : { mood: 0 };
  // The constraints look at neither states nor disks.
  return {
    ...(rest as unknown as Omit<Model<Named>, "protocol">),
    protocol: { name: protocol.name, initial, step },
  };
}

export const livenessModel = (draft: Draft, firstRound?: number): Model<Named> => ({
  ...modelOf(draft, firstRound),
  eventually: [
    {
      name: "the wanted mood",
      holds: ({ nodes }) => nodes[0]!.state?.mood === draft.wanted,
      ...(draft.due >= 0 && { whenever: ({ nodes }) => nodes.at(-1)!.state?.mood === draft.due }),
    },
  ],
});

export const monitorOf = ({ monitor }: Draft): Property<Named, { readonly level: number }> => ({
  name: "no alarm",
  initial: { level: 0 },
  observe(memory, node, { kind }) {
    const next = monitor![node]![kind];
    return next === undefined ? memory : { level: next[memory.level] ?? alarm };
  },
  violation: ({ level }) => (level === alarm ? "the alarm is raised" : null),
});

/** @param moods null for a node that is down. */
export type IsWrong = (moods: readonly (number | null)[], messages: number) => boolean;

export const invariantOf = (
  isWrong: IsWrong,
  countsMessages: boolean,
): NonNullable<Model<Named>["invariants"]>[number] => ({
  name: "nothing is wrong",
  holds: (state) =>
    !isWrong(
      state.nodes.map((node) => node.state?.mood ?? null),
      countsMessages ? state.inFlight.length : 0,
    ),
});
