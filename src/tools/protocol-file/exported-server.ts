// A file that exports `server({ servers, snapshotEvery })`, as the solutions of the course's projects do.
import { parse } from "node:path";
import {
  projects,
  replicatedStore,
  retryInterval,
  type Project,
  type ServerFactory,
  type ServerOptions,
} from "../projects/index.ts";
import { formatValue, forServers, type Protocol, type ProtocolTypes } from "../../protocols/core/index.ts";
import { faultInFile, FileError, isProtocol, type Exported } from "./import.ts";
import { withExternalClients, type Servers } from "./servers.ts";

/** The file's function `server`, or null if it has none. Beside a protocol or a model, such a function is only a helper. */
export function serverIn(module: Exported): ServerFactory | null {
  const { server } = module;
  const hasModel = "protocol" in module || "default" in module;
  return typeof server === "function" && !hasModel ? (server as ServerFactory) : null;
}

/** A file that is named after a project has that project's contract, and any other is a replicated key-value store. */
export const projectOf = (path: string): Project =>
  projects.find(({ slug }) => slug === parse(path).name) ?? replicatedStore;

/** Small enough that every run installs snapshots, and that the log, which each `persist` writes in full, stays short. */
const snapshotEvery = 20;

/**
 * The servers of a project, for a cluster.
 *
 * @param wanted the number of servers. If the project does not support it, the result has the most that it does.
 * @throws FileError if `server` throws or does not return a protocol.
 */
export function projectServers(server: ServerFactory, path: string, wanted: number): Servers {
  const { service, servers: sizes } = projectOf(path);
  const count = sizes.includes(wanted) ? wanted : Math.max(...sizes);
  const nextCommand = service.workload();
  return {
    protocol: withExternalClients(build(server, { servers: count, snapshotEvery }, path), count),
    count,
    commands: service.operations.map((name) => nextCommand(name, count)),
    specification: service.specification,
    operationOf: (command) => command,
    resultOf: (result) => result,
    canRepeat: true,
    timeout: retryInterval,
    spared: [],
    serverFor: null,
  };
}

function build(server: ServerFactory, options: ServerOptions, path: string): Protocol<ProtocolTypes> {
  const call = `\`server({ servers: ${options.servers}, snapshotEvery: ${options.snapshotEvery} })\` in ${path}`;
  let protocol: unknown;
  try {
    protocol = server(options);
  } catch (error) {
    const why = faultInFile(error) ?? (error instanceof Error ? String(error) : formatValue(error));
    throw new FileError(`${call} throws ${why}`, { cause: error });
  }
  if (isProtocol(protocol)) return forServers(protocol, options.servers);
  throw new FileError(`${call} must return a protocol: an object with \`name\`, \`initial\` and \`step\`.`);
}
