import {
  emptyArray,
  endOf,
  itemAt,
  withItem,
  type Observation,
  type SparseArray,
  type ProtocolTypes,
} from "../../core/index.ts";
import { historyFrom, type History, type HistoryEvent } from "../linearizability/history.ts";
import { type CommandName } from "./agreement.ts";

/** Extracts the commands of clients from a protocol's requests, and their results from its decisions. */
export interface SessionLens<V extends ProtocolTypes, Operation, Result> {
  readonly asked: (request: V["request"]) => (CommandName & { readonly operation: Operation }) | null;
  readonly answered: (decision: V["decision"]) => (CommandName & { readonly result: Result }) | null;
}

/** The commands that have been submitted, indexed by client and then by sequence number. */
export type Asked = SparseArray<SparseArray<true>>;

/** The client id given to a delayed command whose real client has already moved on to a later one. */
const abandonedClient = -1;

/**
 * Extracts the history of such clients from a complete run, for `checkLinearizability`. That is much faster than the
 * monitor for long runs, in which every unanswered command can double the number of states that the monitor tracks.
 */
export function sessionHistory<V extends ProtocolTypes, Operation, Result>(
  lens: SessionLens<V, Operation, Result>,
  observed: Iterable<ClientEvent<V>>,
): History<Operation, Result> {
  const calls: HistoryEvent<Operation, Result>[] = [];
  let asked: Asked = emptyArray;
  for (const event of observed) {
    const seen = callIn(event, asked, lens);
    asked = seen.asked;
    if (seen.call !== null) calls.push(seen.call);
  }
  return historyFrom(calls);
}

/** A request from a client, or a decision that may answer one. */
type ClientEvent<V extends ProtocolTypes> = Extract<Observation<V>, { readonly kind: "request" | "decide" }>;

/** Converts an event to an invocation or a return, ignoring retries. */
export function callIn<V extends ProtocolTypes, Operation, Result>(
  event: Observation<V>,
  asked: Asked,
  lens: SessionLens<V, Operation, Result>,
): { readonly asked: Asked; readonly call: HistoryEvent<Operation, Result> | null } {
  const answer = event.kind === "decide" ? lens.answered(event.decision) : null;
  if (answer !== null) {
    const { client, sequence, result } = answer;
    return { asked, call: { kind: "return", call: sequence, client, result } };
  }
  const submitted = event.kind === "request" ? lens.asked(event.request) : null;
  const before = submitted === null ? null : (itemAt(asked, submitted.client) ?? emptyArray);
  if (submitted === null || before === null || itemAt(before, submitted.sequence) !== null)
    return { asked, call: null };
  const { client, sequence, operation } = submitted;
  return {
    asked: withItem(asked, client, withItem<true>(before, sequence, true)),
    call: {
      kind: "invoke",
      call: sequence,
      operation,
      client: sequence < endOf(before) ? abandonedClient : client,
    },
  };
}
