/** What happened in a run, and which node could have known it when. Events are referred to by their index in the trace. */
import { isEffect, type Trace, type TraceEvent } from "../../engine/sim/index.ts";
import {
  sameData,
  type NodeId,
  type Observation,
  type Property,
  type ProtocolTypes,
  type StepSeen,
} from "../../protocols/core/index.ts";

/** An event of the given kind, with its index. */
export type Indexed<V extends ProtocolTypes, Kind> = Extract<TraceEvent<V>, { readonly kind: Kind }> & {
  readonly index: number;
};

export const eventsOf = <V extends ProtocolTypes, Kind extends TraceEvent["kind"]>(
  { events }: Trace<V>,
  kind: Kind,
): readonly Indexed<V, Kind>[] =>
  events.flatMap((event, index) => (event.kind === kind ? [{ ...event, index } as Indexed<V, Kind>] : []));

/** The input whose step has the given effect. */
export const inputOf = <V extends ProtocolTypes>({ events }: Trace<V>, effect: number): number =>
  events.findLastIndex((event, index) => index <= effect && !isEffect(event) && event.kind !== "drop");

/**
 * Whether a chain of messages leads from the step of one event to a later event (Lamport's “happened before”). If none
 * does, the later event's node cannot have been told of the earlier one.
 */
export function happenedBefore<V extends ProtocolTypes>(
  trace: Trace<V>,
  earlier: number,
  later: number,
): boolean {
  const { events } = trace;
  const nodeAt = (index: number): NodeId => (events[index] as { readonly node: NodeId }).node;
  const informed = new Set([nodeAt(earlier)]);
  const carriers = new Set<number>();
  for (const event of events.slice(inputOf(trace, earlier), later + 1)) {
    if (event.kind === "send" && informed.has(event.node)) carriers.add(event.id);
    if (event.kind === "deliver" && carriers.has(event.id)) informed.add(event.node);
  }
  return informed.has(nodeAt(later));
}

/** The other nodes whose messages reach `node` after the event `since`, up to and including the event `until`. */
export function heardFrom<V extends ProtocolTypes>(
  trace: Trace<V>,
  node: NodeId,
  since: number,
  until: number,
): readonly NodeId[] {
  const deliveries = eventsOf(trace, "deliver").filter(
    (event) => event.node === node && event.index > since && event.index <= until,
  );
  return [...new Set(deliveries.map(({ from }) => from))].filter((from) => from !== node);
}

/** A chosen value, with the votes that chose it. The last of them completes the quorum. */
export interface Choice {
  readonly value: string;
  readonly votes: readonly { readonly node: NodeId; readonly index: number }[];
}

/** The values chosen in a run, in order, if one of its properties counts the votes. */
export function choicesIn<V extends ProtocolTypes>(
  trace: Trace<V>,
  properties: readonly Property<V>[],
): readonly Choice[] {
  const sends = eventsOf(trace, "send");
  const seen = sends.map(({ index, node, to, message }): StepSeen<V> => ({
    step: index,
    node,
    event: { kind: "send", to, message } as Observation<V>,
  }));
  return properties
    .flatMap((property) => property.unseen?.(seen) ?? [])
    .flatMap(({ step: vote, words }) => {
      const value = /^chosen: (.+)$/.exec(words)?.[1];
      const last = sends.find(({ index }) => index === vote);
      if (value === undefined || last === undefined) return [];
      const votes = sends.filter(({ index, message }) => index <= vote && sameData(message, last.message));
      return [
        {
          value,
          votes: votes.filter(({ node }, at) => votes.findIndex((other) => other.node === node) === at),
        },
      ];
    });
}
