import { existsSync, statSync } from "node:fs";
import { startEtcd } from "../../cluster/etcd/cluster.ts";
import { usualFaults, type FaultKind, type ReadKind, type SystemName } from "../../cluster/names.ts";
import { loadProtocol, services } from "../../cluster/node/load-protocol.ts";
import type { ProtocolSource } from "../../cluster/node/messages.ts";
import { isCrash } from "../../cluster/nemesis.ts";
import type { ClusterRunOptions } from "../../cluster/run.ts";
import { startOwnCluster } from "../../cluster/own-cluster.ts";
import { ownWorkload, keyValueWorkload, ledgerWorkload, type Workload } from "../../cluster/workload.ts";
import type { Target, System } from "../../cluster/target.ts";
import type { Servers } from "../../protocol-file/servers.ts";
import { learnersPath } from "../../study/migrate-solutions.ts";
import { badUsage, CliError } from "../errors.ts";
import { clusterExitCode } from "../exit-codes.ts";
import { notFoundMessage } from "../../../text/index.ts";

export interface ClusterFlags {
  readonly target?: SystemName;
  readonly reads: ReadKind;
  /** By default 5, or as many servers as a file says. */
  readonly nodes?: number;
  /** In milliseconds. */
  readonly for: number;
  /** The usual faults if it is not given. */
  readonly nemesis?: readonly FaultKind[];
  readonly seed: number;
  readonly clients: number;
  readonly rate: number;
  readonly html?: string;
  readonly history?: string;
}

/** What is to run, what its clients ask, and what goes wrong. */
export interface Setting {
  readonly nodes: number;
  readonly start: (signal: AbortSignal) => Promise<Target>;
  readonly workload: () => Workload;
  readonly nemesis: readonly FaultKind[];
  readonly spared?: ClusterRunOptions["spared"];
  readonly timeout?: ClusterRunOptions["timeout"];
  /** Servers of a user's own may replace one that fails only once: then a longer run tests no more. */
  readonly mayFailOverOnce?: boolean;
  /** The names of the properties in the user's file that a cluster cannot check. */
  readonly unchecked?: readonly string[];
}

const usualNodes = 5;

/** @throws FileError if `what` is a file and no protocol. */
export async function settingFor(what: string | undefined, flags: ClusterFlags): Promise<Setting> {
  const { target, nodes = usualNodes, seed, reads, nemesis = usualFaults } = flags;
  if (target !== undefined) {
    if (what !== undefined) throw badUsage(`Run either ${what} or --target ${target}.`);
    return systemSetting(target, flags);
  }
  if (reads !== "linearizable") {
    throw badUsage(
      "--reads serializable is for a --target: the lab's protocols answer each read from their log.",
    );
  }
  const source = await sourceOf(what);
  // What is wrong with a file is said once, before any node starts.
  const { servers, unchecked = [] } =
    source.kind === "file" ? await loadProtocol(source, nodes, services.ledger) : {};
  if (servers !== undefined) return { ...ownServersSetting(servers, source, flags), unchecked };
  return {
    nodes,
    start: () => startOwnCluster({ nodes, seed, source, service: "ledger" }),
    workload: ledgerWorkload,
    nemesis,
    unchecked,
  };
}

/** The file has servers and clients of its own. */
function ownServersSetting(
  servers: Servers,
  source: ProtocolSource,
  { nodes, seed, nemesis }: ClusterFlags,
): Setting {
  const { count, spared, timeout } = servers;
  if (nodes !== undefined && nodes !== count) {
    throw badUsage(`The file says itself how many servers there are, ${count}: leave out --nodes.`);
  }
  const whyNot = (kind: FaultKind): string | null => {
    if (count === 1 && (kind === "cut" || kind === "delay")) return "A single server has no links";
    return spared.length === count && isCrash(kind) ? "No server is one of `crashes.nodes`" : null;
  };
  const unsupported = nemesis?.find((kind) => whyNot(kind) !== null);
  if (unsupported !== undefined)
    throw badUsage(`${whyNot(unsupported)}: leave out the fault ${unsupported}.`);
  return {
    nodes: count,
    start: () => startOwnCluster({ nodes: count, seed, source, service: "ledger", servers }),
    workload: () => ownWorkload(servers),
    nemesis: nemesis ?? usualFaults.filter((kind) => whyNot(kind) === null),
    spared,
    timeout: timeout && timeout / 1_000,
    mayFailOverOnce: count > 1,
  };
}

function systemSetting(name: SystemName, { nodes = usualNodes, reads, nemesis }: ClusterFlags): Setting {
  const system = systems[name];
  const unsupported = nemesis?.find((kind) => !system.faults.includes(kind));
  if (unsupported !== undefined) {
    const known = system.faults.join(",");
    throw badUsage(`The fault ${unsupported} cannot happen to ${name} here: give none, or some of ${known}.`);
  }
  const faults = nemesis ?? usualFaults.filter((kind) => system.faults.includes(kind));
  return {
    nodes,
    start: (signal) => system.start({ nodes, reads, nemesis: faults, signal }),
    workload: keyValueWorkload,
    nemesis: faults,
  };
}

/** Whose protocol `what` names. */
export async function sourceOf(what: string | undefined): Promise<ProtocolSource> {
  if (what === undefined) return { kind: "course" };
  const path = await learnersPath(what);
  if (!existsSync(path)) throw new CliError(notFoundMessage("File or folder", what), clusterExitCode.file);
  return statSync(path).isDirectory() ? { kind: "solutions", folder: path } : { kind: "file", path };
}

/** etcd, as its packages install it: https://etcd.io */
const etcd: System = {
  // Windows stops no process.
  faults: process.platform === "win32" ? ["kill", "cut", "delay"] : ["kill", "cut", "pause", "delay"],
  start: startEtcd,
};

/** The systems that others wrote, by the name that `--target` takes. */
const systems: Readonly<Record<SystemName, System>> = { etcd };
