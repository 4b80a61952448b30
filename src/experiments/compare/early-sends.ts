import { markPure, type Effect, type Protocol, type ProtocolTypes } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";

type V = ProtocolTypes;

const kind = "the rest of the step";

/**
 * The simulator releases a step's effects when its writes have ended, but a message that a handler sends before it saves need not
 * wait. So this ends the step there, and the node passes the remaining effects to itself, which must take no time.
 */
export function withEarlySends(protocol: Protocol<V>): Protocol<V> {
  const step: Protocol<V>["step"] = (before, input, context) => {
    const message = input.kind === "message" && isRecord(input.message) ? input.message : {};
    const { state, effects } =
      message["kind"] === kind
        ? { state: before, effects: message["effects"] as readonly Effect<V>[] }
        : protocol.step(before, input, context);
    const firstSend = effects.findIndex((effect) => effect.kind === "send");
    const write = effects.findIndex((effect, at) => effect.kind === "persist" && at > firstSend);
    if (firstSend < 0 || write < 0) return { state, effects };
    const rest = {
      kind: "send",
      to: context.self,
      message: { kind, effects: effects.slice(write) },
    } as const;
    return { state, effects: [rest, ...effects.slice(0, write)] };
  };
  return markPure({ ...protocol, step }, protocol);
}
