import {
  type NodeId,
  type Observation,
  type ProtocolTypes,
  emptyArray,
  type Property,
} from "../../../../protocols/core/index.ts";
import {
  historyFrom,
  type ClientLens,
  type History,
  type HistoryEvent,
  linearizability,
  type LinearizabilityMemory,
  type SequentialSpecification,
  type SessionLens,
} from "../../../../protocols/properties/index.ts";
import { type Asked, callIn } from "../../../../protocols/properties/log/sessions.ts";

/** Extracts the history from a sequence of events, for `checkLinearizability`. Its times are event indices. */
export function historyThrough<V extends ProtocolTypes, Operation, Result>(
  lens: ClientLens<V, Operation, Result>,
  observed: Iterable<{ readonly node: NodeId; readonly event: Observation<V> }>,
): History<Operation, Result> {
  const seen = Array.from(observed, ({ node, event }) => lens(node, event));
  return historyFrom(seen.filter((event) => event !== null));
}

interface SessionMemory<Inner> {
  readonly asked: Asked;
  readonly inner: Inner;
}

/**
 * Linearizability for clients that retry a command, at any node, until it is answered. All attempts at one command count
 * as a single call.
 *
 * A command that is delayed until after its client has moved on may still take effect.
 */
export function linearizableSessions<V extends ProtocolTypes, State, Operation, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
  lens: SessionLens<V, Operation, Result>,
): Property<V, SessionMemory<LinearizabilityMemory<State, Operation, Result>>> {
  type Calls = ProtocolTypes & { readonly decision: HistoryEvent<Operation, Result> };
  const calls = linearizability<Calls, State, Operation, Result>(specification, (_node, event) =>
    event.kind === "decide" ? event.decision : null,
  );
  return {
    name: calls.name,
    initial: { asked: emptyArray, inner: calls.initial },
    watches: ["request", "decide"],
    observe(memory, node, event) {
      const { asked, call: decision } = callIn(event, memory.asked, lens);
      if (decision === null) return memory;
      const inner = calls.observe(memory.inner, node, { kind: "decide", decision });
      return asked === memory.asked && inner === memory.inner ? memory : { asked, inner };
    },
    violation: ({ inner }) => calls.violation(inner),
  };
}
