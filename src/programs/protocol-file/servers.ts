import {
  clientPlanOf,
  type ClientPlan,
  namesOf,
  type ClientCall,
  type ClientReply,
  type Model,
} from "../../engine/check/index.ts";
import type {
  Answered,
  Duration,
  Effect,
  Execute,
  Input,
  NodeId,
  Protocol,
  Vocabulary,
} from "../../protocols/core/index.ts";
import { judgesCalls, type Judges } from "../../protocols/properties/index.ts";
import { FileError, isExecute } from "./import.ts";

/**
 * The servers of a model, for clients from outside: each sends an {@link Execute} to a node, and some node decides the
 * {@link Answered}.
 */
export interface Servers {
  readonly protocol: Protocol<Vocabulary>;
  /** How many nodes are servers. */
  readonly count: number;
  /** What the clients of the model ask for. */
  readonly commands: readonly unknown[];
  /** What the clients use. */
  readonly specification: Judges<Vocabulary>["specification"];
  /** What a command is to the specification, and what its result is. */
  readonly operationOf: (command: unknown) => unknown;
  readonly resultOf: (result: unknown) => unknown;
  /** Whether a client may ask again, with the same number. */
  readonly canRepeat: boolean;
  /** How long a client waits before it asks again, if the model says so. */
  readonly timeout?: Duration;
  /** The servers that are none of `crashes.nodes`. */
  readonly spared: readonly NodeId[];
  /** Null if any server will do. */
  readonly serverFor: ((client: number, attempt: number) => NodeId) | null;
}

/** @throws FileError if no client from outside could use the model, or nothing could judge its answers. */
export function serversOf(model: Model<Vocabulary>, path: string): Servers {
  const plan = clientPlanOf(model.protocol);
  const { requests = [] } = model;
  if (requests.length === 0 || (plan === null && !requests.every(({ request }) => isExecute(request)))) {
    throw new FileError(
      `${path} has no clients for the cluster to run: add them with \`withClients\`, as \`paxoslab new protocol\` does.`,
    );
  }
  const judges = judgesOf(model);
  if (judges === null) {
    throw new FileError(
      `${path} does not specify which answers are correct: a cluster needs \`linearizability\` among the \`properties\`.`,
    );
  }
  return plan === null ? executing(model, judges) : called(model, plan, judges);
}

/** What says which answers are right; null if nothing does. */
export const judgesOf = ({ properties = [] }: Model<Vocabulary>): Judges<Vocabulary> | null =>
  properties.find(judgesCalls)?.judges ?? null;

const sparedOf = (
  { crashes }: { readonly crashes?: Model<Vocabulary>["crashes"] },
  servers: number,
): readonly NodeId[] => [...Array(servers).keys()].filter((node) => crashes?.nodes?.includes(node) === false);

/** Nodes whose requests name their client already. */
function executing(model: Model<Vocabulary>, { specification, lens }: Judges<Vocabulary>): Servers {
  const [sample] = model.requests!;
  return {
    protocol: model.protocol,
    count: namesOf(model).length,
    commands: model.requests!.map(({ request }) => (request as Execute).command),
    specification,
    operationOf(command) {
      const request = { ...(sample!.request as Execute), command };
      const seen = lens(sample!.node, { kind: "request", request });
      return seen?.kind === "invoke" ? seen.operation : command;
    },
    resultOf(result) {
      const decision: Answered = { kind: "answered", client: 1, sequence: 1, result };
      const seen = lens(sample!.node, { kind: "decide", decision });
      return seen?.kind === "return" ? seen.result : result;
    },
    canRepeat: true,
    spared: sparedOf(model, namesOf(model).length),
    serverFor: null,
  };
}

/** Servers that get a {@link ClientCall} and send back a {@link ClientReply}. The nodes after them are clients. */
function called(
  { protocol, requests, crashes }: Model<Vocabulary>,
  { servers, clients, attempts, timeout, serverFor }: ClientPlan,
  { specification }: Judges<Vocabulary>,
): Servers {
  return {
    protocol: {
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step(state, input, context) {
        const turn = protocol.step(state, input.kind === "request" ? callOf(input, servers) : input, context);
        return { state: turn.state, effects: turn.effects.flatMap((effect) => answerIn(effect, servers)) };
      },
    },
    count: servers,
    commands: requests!.map(({ request }) => request),
    specification,
    operationOf: (command) => command,
    resultOf: (result) => result,
    canRepeat: attempts > 1,
    ...(attempts > 1 && { timeout }),
    spared: sparedOf({ crashes }, servers),
    // The model may say it for its own clients only.
    serverFor: serverFor && ((client, attempt) => serverFor(servers + (client % clients), attempt)),
  };
}

function callOf(
  { request }: Extract<Input<Vocabulary>, { readonly kind: "request" }>,
  servers: number,
): Input<Vocabulary> {
  const { client, sequence, command } = request as Execute;
  const message: ClientCall<unknown> = { kind: "call", sequence, operation: command };
  return { kind: "message", from: servers + client, message };
}

function answerIn(effect: Effect<Vocabulary>, servers: number): readonly Effect<Vocabulary>[] {
  if (effect.kind !== "send" || effect.to < servers) return [effect];
  const { kind, sequence, result } = effect.message as ClientReply<unknown>;
  if (kind !== "reply") return [];
  const decision: Answered = { kind: "answered", client: effect.to - servers, sequence, result };
  return [{ kind: "decide", decision }];
}
