import type { Effect, Input, NodeId, ProtocolTypes } from "../core/index.ts";
import type { Behaviour, Lies, FaultyStep } from "./behaviour.ts";

/** The messages that a faulty node has recently received or sent, oldest first. */
export type Known<V extends ProtocolTypes> = readonly V["message"][];

/** Adds the messages of this step and keeps the last `reach`. Returns the same array if none of them is new. */
export function withKnown<V extends ProtocolTypes>(
  known: Known<V>,
  reach: number,
  input: Input<V>,
  effects: readonly Effect<V>[] = [],
): Known<V> {
  if (reach === 0) return known;
  const heard = input.kind === "message" ? [input.message] : [];
  const said = effects.flatMap((effect) => (effect.kind === "send" ? [effect.message] : []));
  const unseen = [...new Set<V["message"]>([...heard, ...said])].filter(
    (message) => !known.includes(message),
  );
  return unseen.length === 0 ? known : [...known, ...unseen].slice(-reach);
}

/** Sends the same lie to every node. */
export function lying<V extends ProtocolTypes>(lies: Lies<V["message"]>): Behaviour<V, Known<V>> {
  return liar("lies", (to, self) => (to === self ? "truth" : "lie"), lies);
}

export type Says = "truth" | "lie" | "both";

export function liar<V extends ProtocolTypes>(
  name: string,
  says: (to: NodeId, self: NodeId) => Says,
  lies: Lies<V["message"]>,
): Behaviour<V, Known<V>> {
  return {
    name,
    initial: [],
    act(memory, { self, input, effects }): FaultyStep<V, Known<V>> {
      const known = withKnown<V>(memory, lies.reach, input);
      // All receivers of a broadcast get the same lie.
      const made = new Map<V["message"], V["message"] | null>();
      const lieFor = (message: V["message"]): V["message"] => {
        if (!made.has(message)) made.set(message, lies.alternative(message, known, self));
        return made.get(message) ?? message;
      };
      const sent = effects.flatMap((effect): readonly Effect<V>[] => {
        if (effect.kind !== "send") return [effect];
        const what = says(effect.to, self);
        if (what === "truth") return [effect];
        const lie: Effect<V> = { ...effect, message: lieFor(effect.message) };
        return what === "lie" || lie.message === effect.message ? [lie] : [effect, lie];
      });
      return { memory: withKnown<V>(known, lies.reach, input, [...effects, ...sent]), effects: sent };
    },
  };
}
