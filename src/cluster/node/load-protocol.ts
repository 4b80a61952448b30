import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Project } from "../../tools/projects/index.ts";
import type { Model } from "../../engine/check/index.ts";
import {
  majority,
  nodes,
  type Protocol,
  type StateMachine,
  type ProtocolTypes,
  invariantsOf,
} from "../../protocols/core/index.ts";
import {
  joinedLog,
  type Joints,
  type LeaderPart,
  type Parts,
  type ReplicaPart,
} from "../../protocols/joined-log/index.ts";
import { multiPaxos, type Value } from "../../protocols/multi-paxos/index.ts";
import { judgesCalls } from "../../protocols/properties/index.ts";
import { keyValueStore, wardLedger } from "../../protocols/services/index.ts";
import type { AcceptorRole, ProposerRole } from "../../protocols/single-decree/index.ts";
import {
  buildProtocol,
  builderIn,
  modelIn,
  timing,
  type ClusterSetup,
} from "../../tools/protocol-file/exported-model.ts";
import { projectOf, projectServers, serverIn } from "../../tools/protocol-file/exported-server.ts";
import {
  FileError,
  importFile,
  type Exported,
  isExecute,
  isProtocol,
} from "../../tools/protocol-file/import.ts";
import { judgesOf, serversOf, type Servers } from "../../tools/protocol-file/servers.ts";
import { forLibrary } from "../../judge/study/notebook-check.ts";
import { isUntouched } from "../../judge/study/stubs.ts";
import type { ProtocolSource, ServiceName } from "./messages.ts";

export interface LoadedProtocol {
  readonly protocol: Protocol<ProtocolTypes>;
  /** Describes the code under test, for the report. */
  readonly description: string;
  /** The servers and clients that the file defines. Absent if the protocol can replicate any state machine. */
  readonly servers?: Servers;
  /** The project whose contract the file has, if it exports `server`. */
  readonly project?: Project;
  /** The names of the properties in the file that a cluster cannot check. */
  readonly unchecked?: readonly string[];
}

/** The state machines that the nodes can replicate. */
export const services = { ledger: wardLedger, "key-value": keyValueStore } as const satisfies Record<
  ServiceName,
  object
>;

/** @throws FileError with a message for the author if a file does not load or lacks an export. */
export async function loadProtocol(
  source: ProtocolSource,
  count: number,
  anyService: object,
): Promise<LoadedProtocol> {
  const service = anyService as StateMachine;
  switch (source.kind) {
    case "course": {
      const quorums = majority(nodes(count));
      const protocol = multiPaxos({ quorums, service, timing, sendsFirst: true });
      return {
        protocol: protocol as unknown as Protocol<ProtocolTypes>,
        description: "the course's Multi-Paxos",
      };
    }
    case "file":
      return fromFile(source.path, { nodes: count, service, timing });
    case "solutions": {
      const { parts, joints, found, stubs } = await loadSolutions(source.folder);
      const protocol = joinedLog({ quorums: majority(nodes(count)), service, timing, parts, joints });
      return {
        protocol: protocol as unknown as Protocol<ProtocolTypes>,
        description: `the solutions in ${source.folder} (${found.join(", ")}${stubs.length === 0 ? "" : `; the course's own code stands in for the unchanged ${stubs.join(", ")}`})`,
      };
    }
  }
}

async function fromFile(path: string, setup: ClusterSetup): Promise<LoadedProtocol> {
  const module = await importFile(path);
  const server = serverIn(module);
  if (server !== null) {
    const servers = projectServers(server, path, setup.nodes);
    return { ...withDescription(servers.protocol, path), servers, project: projectOf(path) };
  }
  const builder = builderIn(module);
  if (builder !== null) return withDescription(buildProtocol(builder, setup, path), path);
  const exported = module["protocol"] ?? module["default"];
  const model = isProtocol(exported) && !hasModel(module) ? null : modelOf(module, path);
  if (isProtocol(exported) && (model === null || takesAnyCommand(model)))
    return {
      ...withDescription(exported, path),
      unchecked: model === null ? [] : uncheckedProperties(model),
    };
  const servers = serversOf(model!, path);
  return { ...withDescription(servers.protocol, path), servers, unchecked: uncheckedProperties(model!) };
}

/**
 * The names of the properties that a cluster cannot check. It sees only the clients' calls, so it checks the model's first
 * `linearizability` property and nothing else.
 */
function uncheckedProperties(model: Model<ProtocolTypes>): readonly string[] {
  const { properties = [], stepInvariants = [], eventually = [], sometimes = [] } = model;
  const judged = properties.find(judgesCalls);
  const others = properties.filter((property) => property !== judged);
  return [...others, ...invariantsOf(model), ...stepInvariants, ...eventually, ...sometimes].map(
    ({ name }) => name,
  );
}

const withDescription = (protocol: Protocol<ProtocolTypes>, path: string): LoadedProtocol => ({
  protocol,
  description: `${protocol.name}, from ${path}`,
});

const hasModel = (module: Exported): boolean =>
  "nodes" in module || isProtocol((Object(module["default"]) as Partial<Model<ProtocolTypes>>).protocol);

function modelOf(module: Exported, path: string): Model<ProtocolTypes> {
  try {
    return modelIn(module, path).model;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new FileError(`${path}: ${error.message}`, { cause: error });
  }
}

/** Whether the model leaves its clients' commands unspecified, so that the cluster can use its own workload. */
const takesAnyCommand = (model: Model<ProtocolTypes>): boolean =>
  judgesOf(model) === null && (model.requests ?? []).every(({ request }) => isExecute(request));

type AnyValue = Value;
type AnyFunction = (...args: never[]) => unknown;

/** The exercise solutions found in a learner's folder. */
interface Solutions {
  readonly parts: Partial<Parts>;
  /** The functions of the capstone exercise, which connect the other parts. */
  readonly joints: Partial<Joints>;
  /** The exercises that were found. */
  readonly found: readonly string[];
  /** The exercises whose files are still unchanged stubs. */
  readonly stubs: readonly string[];
}

/** The exercises whose solutions a cluster can run. The acceptor of lesson 03 supersedes that of lesson 02. */
const exercises = ["acceptor", "durable-acceptor", "proposer", "leader", "replica", "capstone"] as const;

async function loadSolutions(folder: string): Promise<Solutions> {
  const modules = new Map<string, Exported>();
  for (const slug of exercises) {
    const file = join(folder, slug, `${slug}.ts`);
    if (!existsSync(file) || (await isUntouched(slug, file))) continue;
    modules.set(slug, (await forLibrary(slug, await importFile(file))) as Exported);
  }
  if (modules.size === 0) {
    throw new FileError(
      `${folder} contains no solution that has been started. Expected files such as acceptor/acceptor.ts.`,
    );
  }
  const functionOf = (slug: string, name: string): AnyFunction => {
    const found = modules.get(slug)?.[name];
    if (typeof found !== "function") throw new FileError(`${slug}.ts must export a function ${name}.`);
    return found as AnyFunction;
  };
  const exported = <Part>(slug: string, names: readonly (keyof Part & string)[]): Part =>
    Object.fromEntries(names.map((name) => [name, functionOf(slug, name)])) as Part;
  const acceptor = modules.has("durable-acceptor")
    ? (functionOf("durable-acceptor", "durableAcceptor") as () => AcceptorRole<AnyValue>)()
    : modules.has("acceptor") && (functionOf("acceptor", "acceptorRole") as () => AcceptorRole<AnyValue>)();
  return {
    parts: {
      ...(acceptor !== false && { acceptor }),
      ...(modules.has("proposer") && {
        proposer: (functionOf("proposer", "proposerRole") as () => ProposerRole<AnyValue>)(),
      }),
      ...(modules.has("leader") && {
        leader: {
          valuesToPropose: functionOf("leader", "valuesToPropose"),
          firstSlotToPrepare: functionOf("leader", "firstSlotToPrepare"),
          reports: functionOf("leader", "reports"),
        } as LeaderPart,
      }),
      ...(modules.has("replica") && {
        replica: exported<ReplicaPart>("replica", ["initial", "onChosen", "onAsked"]),
      }),
    },
    joints: modules.has("capstone")
      ? exported<Joints>("capstone", ["acceptorAt", "withAcceptor", "proposals", "recovered"])
      : {},
    found: [...modules.keys()],
    stubs: exercises.filter((slug) => !modules.has(slug) && existsSync(join(folder, slug))),
  };
}
