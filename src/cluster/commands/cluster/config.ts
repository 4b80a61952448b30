import { existsSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { projects, type Project } from "../../../tools/projects/index.ts";
import { keyValueMap } from "../../../protocols/properties/index.ts";
import { startEtcd } from "../../etcd/cluster.ts";
import { defaultFaults, faultKinds, type FaultKind, type ReadKind, type SystemName } from "../../names.ts";
import { loadProtocol, services } from "../../node/load-protocol.ts";
import type { ProtocolSource } from "../../node/messages.ts";
import { isCrash } from "../../nemesis.ts";
import type { ClusterRunOptions } from "../../run.ts";
import { startProtocolCluster } from "../../protocol-cluster.ts";
import {
  appendWorkload,
  customWorkload,
  keyValueWorkload,
  ledgerWorkload,
  type Workload,
} from "../../workload.ts";
import type { Target, System } from "../../target.ts";
import type { Servers } from "../../../tools/protocol-file/servers.ts";
import { exercisesHere, shownPath, solutionFile } from "../../../judge/study/folders.ts";
import { learnersPath } from "../../../judge/study/migrate-solutions.ts";
import { isUntouched } from "../../../judge/study/stubs.ts";
import { badUsage, CliError, quoteListsAdvice } from "../../../platform/command/index.ts";
import { clusterExitCode } from "../exit-codes.ts";
import { notFoundMessage } from "../../../platform/files/index.ts";

export interface ClusterFlags {
  readonly target?: SystemName;
  readonly reads: ReadKind;
  /** Defaults to 5, or to the number of servers in the protocol file. */
  readonly nodes?: number;
  /** In milliseconds. */
  readonly for: number;
  /** Defaults to `defaultFaults`. */
  readonly nemesis?: readonly FaultKind[];
  readonly seed: number;
  readonly clients: number;
  readonly rate: number;
  readonly html?: string;
  readonly history?: string;
}

/** The configuration of a run: the system under test, the workload and the faults. */
export interface ClusterConfig {
  readonly nodes: number;
  readonly start: (signal: AbortSignal) => Promise<Target>;
  readonly workload: () => Workload;
  readonly nemesis: readonly FaultKind[];
  readonly spared?: ClusterRunOptions["spared"];
  readonly timeout?: ClusterRunOptions["timeout"];
  /** Set for a custom protocol that might survive only one failover, in which case a longer run would test nothing more. */
  readonly mayFailOverOnce?: boolean;
  /** The names of the properties in the user's file that a cluster cannot check. */
  readonly unchecked?: readonly string[];
}

const defaultNodes = 5;

/** @throws FileError if `protocolPath` is a file that does not export a protocol. */
export async function resolveConfig(
  protocolPath: string | undefined,
  flags: ClusterFlags,
): Promise<ClusterConfig> {
  const { target, nodes = defaultNodes, seed, reads, nemesis = defaultFaults } = flags;
  if (target !== undefined) {
    if (protocolPath !== undefined)
      throw badUsage(`Specify either ${protocolPath} or --target ${target}, not both.`);
    return systemConfig(target, flags);
  }
  if (reads !== "linearizable") {
    throw badUsage(
      "--reads serializable requires --target, because the course's protocols serve every read from their log.",
    );
  }
  const source = await resolveSource(protocolPath);
  // Load the file here first, so that an error in it is reported once instead of by every node.
  const {
    servers,
    project,
    unchecked = [],
  } = source.kind === "file" ? await loadProtocol(source, nodes, services.ledger) : {};
  if (servers !== undefined && project !== undefined) return projectConfig(project, servers, source, flags);
  if (servers !== undefined) return { ...customServersConfig(servers, source, flags), unchecked };
  return {
    nodes,
    start: (signal) => startProtocolCluster({ nodes, seed, source, service: "ledger", signal }),
    workload: ledgerWorkload,
    nemesis,
    unchecked,
  };
}

/** The configuration for a protocol file that defines its own servers and clients. */
function customServersConfig(
  servers: Servers,
  source: ProtocolSource,
  { nodes, seed, nemesis }: ClusterFlags,
): ClusterConfig {
  const { count, spared, timeout } = servers;
  if (nodes !== undefined && nodes !== count) {
    throw badUsage(`The protocol file sets the number of servers to ${count}. Remove --nodes.`);
  }
  const whyNot = (kind: FaultKind): string | null => {
    if (count === 1 && (kind === "cut" || kind === "delay")) return "A single server has no links";
    return spared.length === count && isCrash(kind) ? "No server is listed in `crashes.nodes`" : null;
  };
  const unsupported = nemesis?.find((kind) => whyNot(kind) !== null);
  if (unsupported !== undefined)
    throw badUsage(`${whyNot(unsupported)}, so remove ${unsupported} from --nemesis.`);
  return {
    nodes: count,
    start: (signal) =>
      startProtocolCluster({ nodes: count, seed, source, service: "ledger", servers, signal }),
    workload: () => customWorkload(servers),
    nemesis: nemesis ?? defaultFaults.filter((kind) => whyNot(kind) === null),
    spared,
    timeout: timeout && timeout / 1_000,
    mayFailOverOnce: count > 1,
  };
}

/** The configuration for a file that exports `server`. */
function projectConfig(
  { slug, servers: sizes }: Project,
  servers: Servers,
  source: ProtocolSource,
  flags: ClusterFlags,
): ClusterConfig {
  if (flags.nodes !== undefined && !sizes.includes(flags.nodes))
    throw badUsage(`--nodes must be ${sizes.join(" or ")} for ${slug}, but got ${flags.nodes}.`);
  return {
    ...customServersConfig(servers, source, flags),
    ...(servers.specification === keyValueMap && { workload: appendWorkload }),
    mayFailOverOnce: false,
  };
}

function systemConfig(
  name: SystemName,
  { nodes = defaultNodes, reads, nemesis }: ClusterFlags,
): ClusterConfig {
  const system = systems[name];
  const unsupported = nemesis?.find((kind) => !system.faults.includes(kind));
  if (unsupported !== undefined) {
    const known = system.faults.join(",");
    throw badUsage(
      `The fault ${unsupported} is not supported for ${name} on this platform. Use none, or any of "${known}".`,
    );
  }
  const faults = nemesis ?? defaultFaults.filter((kind) => system.faults.includes(kind));
  return {
    nodes,
    start: (signal) => system.start({ nodes, reads, nemesis: faults, signal }),
    workload: keyValueWorkload,
    nemesis: faults,
  };
}

/** Resolves the command's argument to the course's protocol, a folder of solutions, a protocol file or a project's file. */
export async function resolveSource(protocolPath: string | undefined): Promise<ProtocolSource> {
  if (protocolPath === undefined) return { kind: "course" };
  const path = await learnersPath(protocolPath);
  const file = await projectFile(protocolPath, path);
  if (file !== null) return { kind: "file", path: file };
  if (!existsSync(path)) {
    // The second half of a split `--nemesis` list ends up here.
    const advice = faultKinds.some((kind) => kind === protocolPath) ? `\n${quoteListsAdvice}` : "";
    throw new CliError(notFoundMessage("File or folder", protocolPath) + advice, clusterExitCode.file);
  }
  return statSync(path).isDirectory() ? { kind: "solutions", folder: path } : { kind: "file", path };
}

/** The solution that a project's name or folder stands for, or null if the argument is neither. */
async function projectFile(argument: string, path: string): Promise<string | null> {
  const slug = basename(path, ".ts");
  if (!projects.some((project) => project.slug === slug)) return null;
  const inFolder = join(path, `${slug}.ts`);
  if (existsSync(inFolder)) return inFolder;
  if (existsSync(path) || argument !== basename(path)) return null;
  const file = solutionFile(slug, exercisesHere());
  if (existsSync(file) && !(await isUntouched(slug, file))) return file;
  throw new CliError(
    `You have not started ${slug} in ${shownPath(exercisesHere())}. Run "npx paxoslab learn ${slug}" to begin, or give the path of your file.`,
    clusterExitCode.file,
  );
}

/** An installed etcd: https://etcd.io */
const etcd: System = {
  // Windows has no SIGSTOP, so processes cannot be paused.
  faults: process.platform === "win32" ? ["kill", "cut", "delay"] : ["kill", "cut", "pause", "delay"],
  start: startEtcd,
};

/** The third-party systems, by their names for `--target`. */
const systems: Readonly<Record<SystemName, System>> = { etcd };
