/** The library's replicated logs behind one interface, so that the same clients and faults apply to all of them. */
import { byzantineGroup, signatures, type Authentication } from "../../../protocols/byzantine/index.ts";
import {
  majority,
  markPure,
  milliseconds,
  nodes,
  type Answer,
  type Duration,
  type Execute,
  type Property,
  type Protocol,
  type ProtocolTypes,
  type QuorumSystem,
  type StateMachine,
} from "../../../protocols/core/index.ts";
import {
  appliedInOrder,
  atMostOnce,
  logAgreement,
  type LogLens,
} from "../../../protocols/properties/index.ts";
import type { MonitoringLens } from "../../../engine/monitoring/index.ts";
import * as multiPaxos from "../../../protocols/multi-paxos/index.ts";
import * as raft from "../../../protocols/raft/index.ts";
import * as zab from "../../../protocols/zab/index.ts";
import * as viewstamped from "../../../protocols/viewstamped-replication/index.ts";
import * as pbft from "../../../protocols/pbft/index.ts";
import * as hotStuff from "../../../protocols/hotstuff/index.ts";
import type { Service } from "./clients.ts";

/** A counter: each command adds a number, so the sum shows how many were executed. */
export const counter: StateMachine<number, number, number> = markPure({
  name: "tally",
  initial: 0,
  apply: (sum, amount) => ({ state: sum + amount, result: sum + amount }),
});

/** A replicated log with what its clients, its monitoring and its safety properties need to know of it. */
export interface LogSystem<V extends ProtocolTypes = ProtocolTypes> extends Service<V> {
  readonly protocol: Protocol<V>;
  readonly lens: MonitoringLens<V>;
  readonly logEventIn: LogLens<V>;
}

export const logSafety = <V extends ProtocolTypes>(lens: LogLens<V>): readonly Property<V>[] => [
  logAgreement(lens),
  appliedInOrder(lens),
  atMostOnce(lens),
];

/** The timeouts that all protocols share, so that none detects a crash sooner than another. */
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

export interface LogOptions {
  readonly replicas: number;
  readonly timing: CommonTiming;
  /** Default: a counter. */
  readonly service?: StateMachine<number, never, number>;
  /** The maximum number of commands in a slot of Multi-Paxos, a batch of PBFT or a block of HotStuff. */
  readonly batch?: number;
  readonly authentication?: Authentication;
  /** Where HotStuff sends its votes. */
  readonly votesTo?: "leader" | "next leader";
}

/** Multi-Paxos that replicates a counter. */
export type CounterPaxos = multiPaxos.MultiPaxos<number, number, number>;

type CounterOptions = Partial<multiPaxos.Configuration<number, number, number>> & { readonly nodes: number };

export function counterSystem({ nodes: replicas, ...options }: CounterOptions): LogSystem<CounterPaxos> {
  const quorums: QuorumSystem = options.quorums ?? majority(nodes(replicas));
  return served<CounterPaxos>(replicas, multiPaxos, {
    protocol: multiPaxos.multiPaxos({ service: counter, ...options, quorums }),
    lens: multiPaxos.multiPaxosMonitoring(quorums),
  });
}

/** @param library the protocol's module. */
function served<V extends ProtocolTypes>(
  replicas: number,
  library: {
    readonly logEventIn: LogLens<V>;
    sessionsOf(): { readonly answered: (decision: never) => Answer | null };
  },
  { protocol, lens }: Pick<LogSystem<V>, "protocol" | "lens">,
): LogSystem<V> {
  return {
    protocol,
    lens,
    replicas,
    logEventIn: library.logEventIn,
    requestFor: (command: Execute) => command,
    answerIn: library.sessionsOf().answered as LogSystem<V>["answerIn"],
    leads: lens.leads,
  };
}

type Options = LogOptions & { readonly service: typeof counter };

const logs = {
  "Multi-Paxos": ({ replicas, timing, service, batch }: Options) =>
    counterSystem({
      nodes: replicas,
      timing,
      service,
      ...(batch && { batch: { size: batch, delay: 0 }, window }),
    }),

  Raft: ({ replicas, timing: { heartbeat, retry, patience, spread }, service }: Options) =>
    served<raft.Raft<number, number, number>>(replicas, raft, {
      protocol: raft.raft({
        members: nodes(replicas),
        timing: { heartbeat, retry, electionTimeout: { min: patience, max: patience + spread } },
        service,
        preVote: false,
      }),
      lens: raft.raftMonitoring(majority(nodes(replicas))),
    }),

  Zab({ replicas, timing, service }: Options) {
    const system = served<zab.Zab<number, number, number>>(replicas, zab, {
      protocol: zab.zab({ processes: replicas, timing, service }),
      lens: zab.zabMonitoring(replicas),
    });
    // An epoch does not name its leader.
    const leads: typeof system.leads = (message, node) => {
      const ballot = system.lens.leads(message);
      return ballot && { ...ballot, node };
    };
    return { ...system, leads };
  },

  "Viewstamped Replication": ({ replicas, timing, service }: Options) =>
    served<viewstamped.ViewstampedReplication<number, number, number>>(replicas, viewstamped, {
      protocol: viewstamped.viewstampedReplication({ replicas, timing, service }),
      lens: viewstamped.replicationMonitoring(replicas),
    }),

  // A primary sends no heartbeats, so the timeout starts when a request is left waiting.
  PBFT({
    replicas,
    timing: { heartbeat, patience, retry },
    service,
    batch,
    authentication = signatures,
  }: Options) {
    const [group, timing] = [byzantineGroup(replicas), { patience, retry, status: heartbeat }];
    const system = served<pbft.Pbft<number, number, number>>(replicas, pbft, {
      protocol: pbft.pbft({
        group,
        timing,
        service,
        authentication,
        window,
        ...(batch && { batchSize: batch }),
      }),
      lens: pbft.pbftMonitoring(group),
    });
    return { ...system, hasProxy: true };
  },

  // The timeout is that of a view.
  HotStuff({
    replicas,
    timing: { patience, retry },
    service,
    batch,
    votesTo,
    authentication = signatures,
  }: Options) {
    const [group, timing] = [byzantineGroup(replicas), { timeout: patience, retry }];
    const system = served<hotStuff.HotStuff<number, number, number>>(replicas, hotStuff, {
      protocol: hotStuff.hotStuff({
        group,
        timing,
        service,
        authentication,
        ...(batch && { batch }),
        ...(votesTo && { votesTo }),
      }),
      lens: hotStuff.hotStuffMonitoring(group),
    });
    // A leader proposes one block, after which the next one is in charge.
    const leads: typeof system.leads = (message) =>
      message.kind === "generic"
        ? { round: message.block.view, node: (message.block.view + 1) % replicas }
        : null;
    return { ...system, leads, hasProxy: true };
  },
};

/** The maximum number of slots or batches in flight. HotStuff needs no such limit: its blocks form a chain. */
const window = 16;

/** The name of one of the library's replicated logs. */
export type LogName = keyof typeof logs;

export const logNames: readonly LogName[] = /* @__PURE__ */ Object.keys(logs) as LogName[];

export const logSystem = (name: LogName, options: LogOptions): LogSystem =>
  logs[name]({ service: counter, ...options }) as unknown as LogSystem;

export const isByzantine = (name: string): boolean => name === "PBFT" || name === "HotStuff";

/** The number of replicas that tolerate f faults. */
export const replicasFor = (name: LogName, f: number): number => (isByzantine(name) ? 3 : 2) * f + 1;
