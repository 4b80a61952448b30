import {
  type Model,
  partOfModel,
  requireNothingElse,
  unknownKeysIn,
  withServerRequests,
} from "../../engine/check/index.ts";
import {
  type Protocol,
  type ProtocolTypes,
  formatData,
  forServers,
  namesOf,
  Process,
  milliseconds,
  type Answered,
  type Execute,
  type LeaderTiming,
  type Phrasebook,
  type StateMachine,
  closestMatch,
  sameData,
} from "../../protocols/core/index.ts";
import { formatList, shellArgument } from "../../text/index.ts";
import { FileError, importAgain, importFile, type Exported, isProtocol, isAnswer } from "./import.ts";
import {
  linearizability,
  register,
  type ClientLens,
  type RegisterOperation,
} from "../../protocols/properties/index.ts";

/** The model that a user's file defines. */
export interface FileModel {
  readonly model: Model<ProtocolTypes>;
  /**
   * How the file exports it: as the default export, as named exports of its fields, or as a function that builds the
   * protocol.
   */
  readonly form: "default" | "parts" | "builder";
  /** The names of the exports that are not part of the model. */
  readonly unknownExports: readonly string[];
}

/**
 * Loads the model in a file, with a function that loads a fresh copy of its protocol.
 * @throws the errors of {@link modelIn}.
 */
export async function loadModel(
  path: string,
): Promise<FileModel & { readonly again: () => Promise<Protocol<ProtocolTypes>> }> {
  return {
    ...modelIn(await importFile(path), path),
    again: async () => modelIn(await importAgain(path), path).model.protocol,
  };
}

/**
 * Extracts the model from a module's default export or named exports. If `protocol` is a function that builds a
 * protocol for any service, the model checks it with a register.
 * @throws FileError if the module has no valid model.
 * @throws RangeError if an export looks like a misspelt field.
 */
export function modelIn(module: Exported, path: string): FileModel {
  const exported = partsIn(module);
  const builder = isModel(exported) && !isBuilder(exported) ? null : builderIn(module);
  if (builder !== null) return { model: modelOfBuilder(builder, path), form: "builder", unknownExports: [] };
  requireModel(exported, module, path);
  requireOneModel(module, exported, path);
  requireProtocol(exported["protocol"], path);
  requireNodes(exported["nodes"], path);
  if (exported === module) {
    return {
      model: sized(partOfModel(exported, "export")),
      form: "parts",
      unknownExports: unknownKeysIn(exported),
    };
  }
  // `phrases` may also be a named export.
  const { phrases } = module;
  const model = phrases === undefined ? exported : { phrases, ...exported };
  requireNothingElse(model);
  return { model: sized(model), form: "default", unknownExports: [] };
}

/** The commands wrap a protocol, after which the engine can no longer compare a class's number of nodes with the model's. */
function sized(parts: object): Model<ProtocolTypes> {
  const model = withServerRequests(parts as Model<ProtocolTypes>);
  const protocol = forServers(model.protocol, namesOf(model).length);
  return protocol === model.protocol ? model : { ...model, protocol };
}

/** The object that holds the model's fields. A module may export `protocol` by name next to a default model. */
function partsIn(module: Exported): unknown {
  const { default: model } = module;
  return "protocol" in module && ("nodes" in module || !isModel(model)) ? module : model;
}

/**
 * A part that is not in the model that gets checked would be ignored, and a false invariant would then seem to hold. A file
 * may still export, by name, the parts from which it builds its default export.
 */
function requireOneModel(module: Exported, chosen: Exported, path: string): void {
  const other = chosen === module ? module["default"] : module;
  if (chosen === module && !isModel(other)) return;
  const unknown = unknownKeysIn(other as Exported);
  const ignored = Object.entries(other as Exported)
    .filter(([key]) => key !== "default" && key !== "phrases" && !unknown.includes(key))
    .filter(([key, value]) => value !== undefined && !isUsedAs(value, chosen[key]))
    .map(([key]) => `\`${key}\``);
  if (ignored.length === 0) return;
  const [where, used] =
    chosen === module ? ["in its default export", "its named exports"] : ["by name", "its default export"];
  throw new FileError(
    `${path} exports ${formatList(ignored)} ${where}, where it would be ignored, because the model is made from ${used}. Put the whole model in one place.`,
  );
}

/** The model may wrap a part, as `withClients` does with a protocol, or add items to a list. */
function isUsedAs(part: unknown, used: unknown): boolean {
  if (!Array.isArray(part) || !Array.isArray(used)) return used !== undefined;
  return part.every((item) => used.some((other) => sameData(item, other)));
}

const isModel = (exported: unknown): exported is Exported =>
  typeof exported === "object" && exported !== null && "protocol" in exported;

const isBuilder = ({ protocol }: Exported): boolean => typeof protocol === "function";

function requireModel(exported: unknown, module: Exported, path: string): asserts exported is Exported {
  if (isModel(exported)) return;
  if (typeof module["server"] === "function")
    throw new FileError(
      `${path} exports a function \`server\` instead of a model. Check it with \`paxoslab verify ${shellArgument(path)} --rounds\`.`,
    );
  const meant = Object.keys(module).find((name) => closestMatch(name, ["protocol"]) !== null);
  const hint = meant === undefined ? "" : ` (it exports \`${meant}\`)`;
  throw new FileError(
    `${path} exports no protocol${hint}: export \`protocol\` and \`nodes\`, or a model as the default export.`,
  );
}

function requireProtocol(protocol: unknown, path: string): void {
  if (isProtocol(protocol)) return;
  refuseClass(protocol, path);
  throw new FileError(`The protocol in ${path} lacks a function \`step\` or \`initial\`.`);
}

/** A class is a function, so one that was not passed to `protocolOf` could otherwise be taken for a builder. */
function refuseClass(exported: unknown, path: string): void {
  if (typeof exported !== "function" || !(exported.prototype instanceof Process)) return;
  throw new FileError(
    `${path} uses the class ${exported.name} as a protocol. Write \`protocolOf(${exported.name}, n)\` instead, where n is the number of nodes.`,
  );
}

function requireNodes(nodes: unknown, path: string): void {
  const isCount = typeof nodes === "number" && Number.isInteger(nodes) && nodes >= 1;
  if (isCount || (Array.isArray(nodes) && nodes.length > 0)) return;
  throw new FileError(`${path} must export \`nodes\`, a number of at least 1 or a list of names.`);
}

/** The argument of a file's `protocol` export, if that is a function. */
export interface ClusterSetup {
  /** How many nodes there are; they are numbered from 0. */
  readonly nodes: number;
  /** The state machine that the nodes replicate. */
  readonly service: StateMachine;
  /** Timeouts that suit real processes. */
  readonly timing: LeaderTiming;
}

/**
 * Builds a protocol for any service. A client sends an {@link Execute} to any node, and gets its result as an {@link Answered}
 * decision.
 */
export type Builder = (setup: ClusterSetup) => unknown;

/** The module's protocol builder; null if it exports none. */
export function builderIn(module: Exported): Builder | null {
  const exported = module["protocol"] ?? module["default"];
  return typeof exported === "function" ? (exported as Builder) : null;
}

/**
 * The timeouts for real processes, whose disks and processors are slower than simulated ones. The heartbeat and the election
 * timeout (`patience`) are etcd's defaults.
 */
export const timing: LeaderTiming = {
  heartbeat: milliseconds(100),
  patience: milliseconds(1_000),
  spread: milliseconds(1_000),
  retry: milliseconds(500),
};

/**
 * Calls a builder.
 * @throws FileError if it throws or does not return a protocol.
 */
export function buildProtocol(builder: Builder, setup: ClusterSetup, path: string): Protocol<ProtocolTypes> {
  refuseClass(builder, path);
  let protocol: unknown;
  try {
    protocol = builder(setup);
  } catch (error) {
    const why = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
    throw new FileError(`\`protocol({ nodes, service, timing })\` in ${path} throws ${why}`, {
      cause: error,
    });
  }
  if (isProtocol(protocol)) return forServers(protocol, setup.nodes);
  throw new FileError(
    `\`protocol({ nodes, service, timing })\` in ${path} must return a protocol: an object with \`name\`, \`initial\` and \`step\`.`,
  );
}

type Command = RegisterOperation<number>;

const object = register(0);

/** The service for the generated model: a register, the smallest one that exposes a lost write. */
const registerService: StateMachine<number, Command> = {
  name: object.name,
  initial: 0,
  apply: (state, command) => object.outcomes(state, command)[0]!,
};

const ask = (client: number, sequence: number, command: Command) => ({
  node: client,
  request: { kind: "execute", client, sequence, command } satisfies Execute,
});

/** Two clients, each of which sends its requests to a different node. */
const requests = [
  ask(1, 1, { kind: "write", value: 1 }),
  ask(1, 2, { kind: "read" }),
  ask(2, 1, { kind: "write", value: 2 }),
];

const calls: ClientLens<ProtocolTypes, Command, number | boolean | "ok"> = (client, event) => {
  if (event.kind === "request") {
    return { kind: "invoke", client, operation: (event.request as Execute<Command>).command };
  }
  if (event.kind !== "decide") return null;
  return { kind: "return", client, result: (event.decision as Answered<number>).result };
};

const phrases: Partial<Phrasebook<ProtocolTypes>> = {
  wish: (request) => `to ${object.describe!((request as Execute<Command>).command, null)}`,
  decision: (decision) => `answers ${formatData((decision as Answered).result)}`,
};

/** Three nodes replicate a register for two clients, and one of them may crash. */
function modelOfBuilder(builder: Builder, path: string): Model<ProtocolTypes> {
  const setup = { nodes: 3, service: registerService as StateMachine, timing };
  const protocol = buildProtocol(builder, setup, path);
  return {
    protocol: withAnswersOnly(protocol),
    nodes: setup.nodes,
    requests,
    requestOrder: "one at a time",
    crashes: { most: 1 },
    properties: [linearizability(object, calls)],
    phrases: (protocol.phrases as Partial<Phrasebook<ProtocolTypes>> | undefined) ?? phrases,
  };
}

/** Hides decisions other than answers, such as new log entries, which clients do not see. */
function withAnswersOnly(protocol: Protocol<ProtocolTypes>): Protocol<ProtocolTypes> {
  return {
    name: protocol.name,
    initial: (self) => protocol.initial(self),
    step(state, input, context) {
      const transition = protocol.step(state, input, context);
      if (transition.effects.every((effect) => effect.kind !== "decide" || isAnswer(effect.decision)))
        return transition;
      const effects = transition.effects.filter(
        (effect) => effect.kind !== "decide" || isAnswer(effect.decision),
      );
      return { state: transition.state, effects };
    },
  };
}
