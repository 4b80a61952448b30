/** Protocols whose nodes do one thing otherwise. */
import type { Effect, NodeId, Protocol, ProtocolTypes } from "../../../src/protocols/core/index.ts";

export const withStep = <V extends ProtocolTypes>(
  right: Protocol<V>,
  change: (step: Protocol<V>["step"]) => Protocol<V>["step"],
): Protocol<V> => ({ ...right, step: change(right.step) });

/** Replaces each effect by these. */
const withEffects = <V extends ProtocolTypes>(
  right: Protocol<V>,
  change: (effect: Effect<V>, self: NodeId) => readonly Effect<V>[],
): Protocol<V> =>
  withStep(right, (step) => (state, input, context) => {
    const transition = step(state, input, context);
    return { ...transition, effects: transition.effects.flatMap((effect) => change(effect, context.self)) };
  });

export const withoutDisk = <V extends ProtocolTypes>(right: Protocol<V>): Protocol<V> =>
  withEffects(right, (effect) => (effect.kind === "persist" ? [] : [effect]));

/** Changes what the nodes write. */
export const withDisk = <V extends ProtocolTypes>(
  right: Protocol<V>,
  change: (disk: V["persisted"]) => V["persisted"],
): Protocol<V> =>
  withEffects(right, (effect) => [
    effect.kind === "persist" ? { ...effect, value: change(effect.value) } : effect,
  ]);

/** Changes what the nodes send. */
export const withMessages = <V extends ProtocolTypes>(
  right: Protocol<V>,
  change: (message: V["message"], sender: NodeId) => V["message"],
): Protocol<V> =>
  withEffects(right, (effect, self) => [
    effect.kind === "send" ? { ...effect, message: change(effect.message, self) } : effect,
  ]);
