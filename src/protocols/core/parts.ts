/** Plumbing that several protocols share. It is not part of `paxoslab/core`. */
import { formatData } from "./data/index.ts";
import type { NodeId } from "./nodes.ts";
import { meaningIn, type MessageMeaning, type MessageTable } from "./phrasebook.ts";
import type { Effect, StepResult, ProtocolTypes } from "./protocol.ts";
import type { Answer, Answered, ClientCommand, Execute } from "./service-host/index.ts";

/** Adds a node's id to the shared settings. The result is cached per node, so that a step does not have to copy them. */
export function perNode<Settings>(common: Settings): (self: NodeId) => Settings & { readonly self: NodeId } {
  const known: (Settings & { readonly self: NodeId })[] = [];
  return (self) => (known[self] ??= { ...common, self });
}

/** Any effect but `persist`. Handlers never persist: the enclosing step does so once, before all their effects. */
export type ActionOf<V extends ProtocolTypes> = Exclude<Effect<V>, { readonly kind: "persist" }>;

/** The result of one handler within a step. */
export type PartOfStep<V extends ProtocolTypes> = StepResult<V["state"], ActionOf<V>>;

/**
 * Derives part of a monitoring lens from a protocol's message table. A lens is a set of functions through which generic code,
 * here the metrics and alarms, reads the messages of a particular protocol.
 */
export function messageLens<M extends { readonly kind: string }>(table: MessageTable<M>) {
  return {
    kind: ({ kind }: M): M["kind"] => kind,
    part: (message: M) => meaningIn(table, message).part ?? null,
  };
}

/** The part of a monitoring lens that matches client commands with their replies. */
export const commandLens = {
  asked: ({ client, sequence }: Execute) => ({ session: client, sequence }),
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- Lets a caller pass a literal with more fields.
  settled: <Decision extends { readonly kind: string }>(decision: Decision) => {
    if (decision.kind !== "answered") return null;
    const { client, sequence } = decision as Decision & Answered;
    return { session: client, sequence };
  },
};

/** The `SessionLens` of a protocol in which every request is a client command. */
export function commandSessions<C, D extends { readonly kind: string }>() {
  return {
    asked: ({ client, sequence, command: operation }: Execute<C>) => ({ client, sequence, operation }),
    answered: (decision: D) =>
      decision.kind === "answered" ? (decision as Extract<D, { kind: "answered" }>) : null,
  };
}

export const formatCommand = ({ client, command }: ClientCommand): string =>
  `${formatData(command)} for client ${client}`;

export const formatCommands = (commands: readonly ClientCommand[]): string =>
  commands.length > 3 ? `${commands.length} commands` : commands.map(formatCommand).join(", ");

export const describeAnswer = ({ client, result }: Omit<Answer, "sequence">): string =>
  `answers client ${client}: ${formatData(result)}`;

/** The message table entry for a node that forwards its clients' commands to the leader. */
export const forwarding: MessageMeaning<{ readonly commands: readonly ClientCommand[] }> = {
  noun: ({ commands }) => `the forwarded request for ${formatCommands(commands)}`,
  verb: ({ commands }) => `forwards ${formatCommands(commands)}`,
};
