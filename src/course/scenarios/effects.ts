import type { Duration, NodeId } from "../../protocols/core/index.ts";

/**
 * Effect constructors for the small protocols in scenarios and systems. They infer literal types, so each
 * fits any protocol that declares the message, decision or timer.
 */
export const send = <const M>(to: NodeId, message: M) => ({ kind: "send" as const, to, message });

export const decide = <const D>(decision: D) => ({ kind: "decide" as const, decision });

/** Sets a timer with a fixed duration instead of a random one. */
export const setTimer = <const T>(timer: T, after: Duration) => ({
  kind: "set-timer" as const,
  timer,
  after: exactly(after),
});

export const exactly = (span: Duration) => ({ min: span, max: span });
