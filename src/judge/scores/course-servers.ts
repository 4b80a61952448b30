// The course's own replicated logs, adapted to the contract of the replicated store.
import {
  majority,
  nodes,
  type Answered,
  type Effect,
  type Input,
  type Protocol,
  type ProtocolTypes,
  type StateMachine,
} from "../../protocols/core/index.ts";
import type { ClientCall } from "../../engine/check/index.ts";
import { multiPaxos } from "../../protocols/multi-paxos/index.ts";
import {
  keyValueMap,
  type KeyValueOperation,
  type KeyValueResult,
} from "../../protocols/properties/index.ts";
import { raft } from "../../protocols/raft/index.ts";
import type { ServerFactory } from "../../tools/projects/index.ts";

export const keyValueMachine: StateMachine<
  Readonly<Record<string, string | null>>,
  KeyValueOperation,
  KeyValueResult
> = {
  name: "key-value map",
  initial: {},
  apply(data, operation) {
    const old = Object.hasOwn(data, operation.key) ? data[operation.key]! : null;
    const { state, result } = keyValueMap.outcomes(old, operation)[0]!;
    return { state: { ...data, [operation.key]: state }, result };
  },
};

/** Turns a client's call into an `execute` request, and an `answered` decision into a reply. */
export function withCalls(log: Protocol<ProtocolTypes>, servers: number): Protocol<ProtocolTypes> {
  const asRequest = (input: Input<ProtocolTypes>): Input<ProtocolTypes> => {
    if (input.kind !== "message" || input.from < servers) return input;
    const { sequence, operation } = input.message as ClientCall<unknown>;
    return {
      kind: "request",
      request: { kind: "execute", client: input.from, sequence, command: operation },
    };
  };
  const asReply = (effect: Effect<ProtocolTypes>): readonly Effect<ProtocolTypes>[] => {
    if (effect.kind !== "decide") return [effect];
    const { kind, client, sequence, result } = effect.decision as Answered;
    return kind === "answered"
      ? [{ kind: "send", to: client, message: { kind: "reply", sequence, result } }]
      : [];
  };
  return {
    name: log.name,
    initial: (self) => log.initial(self),
    step(before, input, context) {
      const { state, effects } = log.step(before, asRequest(input), context);
      return { state, effects: effects.flatMap(asReply) };
    },
  };
}

export const courseMultiPaxos: ServerFactory = ({ servers, snapshotEvery }) =>
  withCalls(
    multiPaxos({ quorums: majority(nodes(servers)), service: keyValueMachine, snapshotEvery }),
    servers,
  );

export const courseRaft: ServerFactory = ({ servers, snapshotEvery }) =>
  withCalls(raft({ members: nodes(servers), service: keyValueMachine, snapshotEvery }), servers);
