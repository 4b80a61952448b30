/* What several protocols share and no paper describes. `paxoslab/core` does not export it. */
import { inWords } from "./data.ts";
import type { NodeId } from "./nodes.ts";
import { meaningIn, type MessageMeaning, type MessageTable } from "./phrasebook.ts";
import type { Effect, StepResult, Vocabulary } from "./protocol.ts";
import type { Answer, Answered, ClientCommand, Execute } from "./service-host/index.ts";

/** The settings with the id of a node. Made once for each node, so that no step has to copy them. */
export function perNode<Settings>(common: Settings): (self: NodeId) => Settings & { readonly self: NodeId } {
  const known: (Settings & { readonly self: NodeId })[] = [];
  return (self) => (known[self] ??= { ...common, self });
}

/** An effect other than a write: the whole step writes once, before the effects of its parts. */
export type ActionOf<V extends Vocabulary> = Exclude<Effect<V>, { readonly kind: "persist" }>;

/** The result of one part of a step. */
export type PartOfStep<V extends Vocabulary> = StepResult<V["state"], ActionOf<V>>;

/** The part of a lens for metrics that the table of messages gives. */
export function messageLens<M extends { readonly kind: string }>(table: MessageTable<M>) {
  return {
    kind: ({ kind }: M): M["kind"] => kind,
    part: (message: M) => meaningIn(table, message).part ?? null,
  };
}

/** The part of a lens for metrics that follows the commands of clients. */
export const commandLens = {
  asked: ({ client, sequence }: Execute) => ({ session: client, sequence }),
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- Lets a caller pass a literal with more fields.
  settled: <Decision extends { readonly kind: string }>(decision: Decision) => {
    if (decision.kind !== "answered") return null;
    const { client, sequence } = decision as Decision & Answered;
    return { session: client, sequence };
  },
};

/** For the properties of sessions: what clients ask and are told, if all their requests are commands. */
export function commandSessions<C, D extends { readonly kind: string }>() {
  return {
    asked: ({ client, sequence, command: operation }: Execute<C>) => ({ client, sequence, operation }),
    answered: (decision: D) =>
      decision.kind === "answered" ? (decision as Extract<D, { kind: "answered" }>) : null,
  };
}

export const commandInWords = ({ client, command }: ClientCommand): string =>
  `${inWords(command)} of client ${client}`;

export const commandsInWords = (commands: readonly ClientCommand[]): string =>
  commands.length > 3 ? `${commands.length} commands` : commands.map(commandInWords).join(", ");

export const answerInWords = ({ client, result }: Omit<Answer, "sequence">): string =>
  `answers client ${client}: ${inWords(result)}`;

/** In a table of messages: a node passes the commands of its clients on to the leader. */
export const forwarding: MessageMeaning<{ readonly commands: readonly ClientCommand[] }> = {
  noun: ({ commands }) => `the forwarded ${commandsInWords(commands)}`,
  verb: ({ commands }) => `forwards ${commandsInWords(commands)}`,
};
