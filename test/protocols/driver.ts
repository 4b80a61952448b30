import { expect } from "vitest";
import type { Effect, Input, NodeId, Protocol, ProtocolTypes } from "../../src/protocols/core/index.ts";

/** One node after a step. Each method takes a further step and leaves this object as it is, so tests can share it. */
export interface Driver<V extends ProtocolTypes> {
  readonly state: V["state"];
  /** The effects of the last step. `sentTo`, `decisions` and `timers` select from them. */
  readonly effects: readonly Effect<V>[];
  readonly decisions: readonly V["decision"][];
  readonly timers: readonly V["timer"][];
  sentTo(node: NodeId): readonly V["message"][];
  receive(from: NodeId, message: V["message"]): Driver<V>;
  request(request: V["request"]): Driver<V>;
  fire(timer: V["timer"]): Driver<V>;
  /** Crashes the node, and starts it with what it has persisted. */
  restart(): Driver<V>;
}

export function started<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  self: NodeId,
  persisted: V["persisted"] | null = null,
): Driver<V> {
  function step(before: V["state"], oldDisk: V["persisted"] | null, input: Input<V>): Driver<V> {
    const { state, effects } = protocol.step(before, input, { self, now: 0 });
    const disk = effects.findLast((effect) => effect.kind === "persist")?.value ?? oldDisk;
    return {
      state,
      effects,
      decisions: effects.flatMap((effect) => (effect.kind === "decide" ? [effect.decision] : [])),
      timers: effects.flatMap((effect) => (effect.kind === "set-timer" ? [effect.timer] : [])),
      sentTo: (node) =>
        effects.flatMap((effect) => (effect.kind === "send" && effect.to === node ? [effect.message] : [])),
      receive: (from, message) => step(state, disk, { kind: "message", from, message }),
      request: (request) => step(state, disk, { kind: "request", request }),
      fire: (timer) => step(state, disk, { kind: "timer", timer }),
      restart: () => started(protocol, self, disk),
    };
  }
  return step(protocol.initial(self), persisted, { kind: "start", persisted });
}

/** The message has no effects and leaves the node's state as it was. */
export function expectIgnored<V extends ProtocolTypes>(
  node: Driver<V>,
  from: NodeId,
  message: V["message"],
): void {
  const { state, effects } = node.receive(from, message);
  expect({ state, effects }).toEqual({ state: node.state, effects: [] });
}
