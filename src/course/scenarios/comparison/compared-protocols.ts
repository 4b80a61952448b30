import { byzantineGroup } from "../../../protocols/byzantine/index.ts";
import {
  majority,
  milliseconds,
  nodes,
  type Duration,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { LogLens } from "../../../protocols/properties/index.ts";
import {
  counter,
  counterSessions,
  counterSystem,
  withSafetyProperties,
  type CounterPaxos,
  type CounterSystem,
} from "../monitoring/clients.ts";
import { findProtocol } from "../scenario.ts";
import { measureCommandCosts, type CalmCosts, type CalmOptions } from "./command-costs.ts";
import { runTrial, type TrialOptions, type TrialReport } from "./trial.ts";
import * as multiPaxos from "../../../protocols/multi-paxos/index.ts";
import * as raft from "../../../protocols/raft/index.ts";
import * as zab from "../../../protocols/zab/index.ts";
import * as viewstamped from "../../../protocols/viewstamped-replication/index.ts";
import * as pbft from "../../../protocols/pbft/index.ts";
import * as hotStuff from "../../../protocols/hotstuff/index.ts";

/** The description of a protocol that replicates a log. */
export interface ProtocolDescription {
  readonly name: string;
  /** Authors, title and year. */
  readonly paper: string;
  /** The kind of fault that f nodes may have. */
  readonly tolerates: "crashes" | "lies";
  /** The number of nodes needed to tolerate f faults. */
  readonly nodesFor: (f: number) => number;
}

/** A protocol to compare. */
export interface ProtocolEntry<V extends ProtocolTypes> extends ProtocolDescription {
  readonly system: (nodes: number, timing: CommonTiming) => ComparedSystem<V>;
}

/** A protocol that replicates a counter, with the accessors needed to observe its log. */
export interface ComparedSystem<V extends ProtocolTypes> extends Omit<CounterSystem<V>, "properties"> {
  readonly logEventIn: LogLens<V>;
}

/** A {@link ProtocolEntry} with its type parameter erased, so that different protocols fit in one list. */
export interface ComparedProtocol extends ProtocolDescription {
  /** Measures the cost of a command in a fault-free run. */
  readonly calm: (options: CalmOptions) => CalmCosts;
  /** Runs a fault schedule on the smallest cluster that tolerates f faults. */
  readonly trial: (f: number, options: TrialOptions) => TrialReport;
  /**
   * Builds the system with the given number of nodes and passes it to `use`, a function that is generic in
   * the protocol.
   */
  readonly within: <T>(
    nodes: number,
    timing: CommonTiming,
    use: <V extends ProtocolTypes>(system: ComparedSystem<V>) => T,
  ) => T;
}

/**
 * The timeouts that all protocols share, so that none detects a crash sooner than another. A protocol that lacks one of these
 * timeouts uses the value for its closest equivalent.
 */
export interface CommonTiming {
  /** The interval between a leader's heartbeats. */
  readonly heartbeat: Duration;
  /** The election timeout: how long nodes wait for a silent leader. */
  readonly patience: Duration;
  /** The random part of that timeout, so that candidates do not all start at once. */
  readonly spread: Duration;
  /** How often a node retries its clients' commands. */
  readonly retry: Duration;
}

export const commonTiming: CommonTiming = {
  heartbeat: milliseconds(50),
  patience: milliseconds(200),
  spread: milliseconds(200),
  retry: milliseconds(300),
};

export function comparedProtocol<V extends ProtocolTypes>(entry: ProtocolEntry<V>): ComparedProtocol {
  const { system, ...description } = entry;
  const { nodesFor } = description;
  const buildSystem = (nodes: number): CounterSystem<V> => {
    const built = system(nodes, commonTiming);
    return withSafetyProperties(built.logEventIn, built);
  };
  const measuredCosts = new Map<string, CalmCosts>();
  return {
    ...description,
    calm: (options) => {
      // The fault-free costs do not depend on the schedule, so they are cached.
      const key = `${options.f} ${options.seed}`;
      const nodes = nodesFor(options.f);
      const costs = measuredCosts.get(key) ?? measureCommandCosts(buildSystem(nodes), nodes, options);
      measuredCosts.set(key, costs);
      return costs;
    },
    within: (nodes, timing, use) => use(system(nodes, timing)),
    trial: (f, options) => runTrial(buildSystem(nodesFor(f)), nodesFor(f), options),
  };
}

const crashTolerant = { tolerates: "crashes", nodesFor: (f: number) => 2 * f + 1 } as const;
const byzantine = { tolerates: "lies", nodesFor: (f: number) => 3 * f + 1 } as const;

const multiPaxosEntry = comparedProtocol<CounterPaxos>({
  name: "Multi-Paxos",
  paper: "Lamport, Paxos Made Simple, 2001, section 3",
  ...crashTolerant,
  system: (nodes, timing) => ({
    ...counterSystem({ nodes, timing }),
    logEventIn: multiPaxos.logEventIn,
  }),
});

const raftEntry = comparedProtocol<raft.Raft<number, number, number>>({
  name: "Raft",
  paper: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014",
  ...crashTolerant,
  system: (count, { heartbeat, retry, patience, spread }) => ({
    protocol: raft.raft({
      members: nodes(count),
      timing: { heartbeat, retry, electionTimeout: { min: patience, max: patience + spread } },
      service: counter,
      preVote: false,
    }),
    lens: raft.raftMonitoring(majority(nodes(count))),
    logEventIn: raft.logEventIn,
    sessions: counterSessions(raft.sessionsOf<number, number, number>()),
  }),
});

const zabEntry = comparedProtocol<zab.Zab<number, number, number>>({
  name: "Zab",
  paper: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems, 2011",
  ...crashTolerant,
  system: (processes, timing) => ({
    protocol: zab.zab({ processes, timing, service: counter }),
    lens: zab.zabMonitoring(processes),
    logEventIn: zab.logEventIn,
    sessions: counterSessions(zab.sessionsOf<number, number, number>()),
  }),
});

const viewstampedEntry = comparedProtocol<viewstamped.ViewstampedReplication<number, number, number>>({
  name: "Viewstamped Replication",
  paper: "Liskov and Cowling, Viewstamped Replication Revisited, 2012",
  ...crashTolerant,
  system: (replicas, timing) => ({
    protocol: viewstamped.viewstampedReplication({ replicas, timing, service: counter }),
    lens: viewstamped.replicationMonitoring(replicas),
    logEventIn: viewstamped.logEventIn,
    sessions: counterSessions(viewstamped.sessionsOf<number, number, number>()),
  }),
});

/** A PBFT primary sends no heartbeats, so the timeout (`patience`) starts when a request is left waiting. */
const pbftEntry = comparedProtocol<pbft.Pbft<number, number, number>>({
  name: "PBFT",
  paper: "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999",
  ...byzantine,
  system: (count, { heartbeat, patience, retry }) => ({
    protocol: pbft.pbft({
      group: byzantineGroup(count),
      timing: { patience, retry, status: heartbeat },
      service: counter,
    }),
    lens: pbft.pbftMonitoring(byzantineGroup(count)),
    logEventIn: pbft.logEventIn,
    sessions: counterSessions(pbft.sessionsOf<number, number, number>()),
  }),
});

/** Leaders change with each block; `patience` is the timeout of a view. */
const hotStuffEntry = comparedProtocol<hotStuff.HotStuff<number, number, number>>({
  name: "HotStuff",
  paper:
    "Yin, Malkhi, Reiter, Golan Gueta and Abraham, HotStuff: BFT Consensus with Linearity and Responsiveness, 2019",
  ...byzantine,
  system: (count, { patience, retry }) => ({
    protocol: hotStuff.hotStuff({
      group: byzantineGroup(count),
      timing: { timeout: patience, retry },
      service: counter,
    }),
    lens: hotStuff.hotStuffMonitoring(byzantineGroup(count)),
    logEventIn: hotStuff.logEventIn,
    sessions: counterSessions(hotStuff.sessionsOf<number, number>()),
  }),
});

/** All compared protocols that replicate a log. */
export const comparedProtocols: readonly ComparedProtocol[] = [
  multiPaxosEntry,
  raftEntry,
  zabEntry,
  viewstampedEntry,
  pbftEntry,
  hotStuffEntry,
];

/** @throws RangeError for an unknown name. */
export const findComparedProtocol = (name: string): ComparedProtocol => findProtocol(name, comparedProtocols);
