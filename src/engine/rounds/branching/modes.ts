// Everything that the search does differently for different kinds of protocol.
import type { NodeId } from "../../../protocols/core/index.ts";
import type { Profile } from "../profile.ts";
import type { Schedule } from "../schedule.ts";
import type { Place } from "./archive.ts";
import { writesIn } from "./fingerprints.ts";
import { LeaderProbes } from "./leader-probes.ts";
import type { MoveRules } from "./moves.ts";
import { byDisks, byWrites } from "./novelty.ts";
import type { Probes } from "./probes.ts";
import type { BranchingRun, RunRules } from "./run.ts";
import { onDemand, withDuels, withLeaders } from "./tuning.ts";
import { ValueProbes } from "./value-probes.ts";

export interface Mode extends RunRules, MoveRules {
  /** Where a situation is filed, which decides whether it counts as new. */
  novelty(run: BranchingRun): Place;
  /** Whether the only value that the protocol ever chooses has been confirmed. */
  isDecided(run: BranchingRun): boolean;
  readonly Probes: (new (...parts: ConstructorParameters<typeof Probes>) => Probes) | null;
}

const leadersAmong = (nodes: readonly NodeId[], { outlooks }: BranchingRun): readonly NodeId[] =>
  nodes.filter((node) => outlooks[node]!.leads);

const requesters = ({ world }: BranchingRun): readonly NodeId[] => [
  ...new Set(world.requestsLeft.map(({ node }) => node)),
];

/** A service has clients, whose writes can be traced, and all its servers vote. */
const service = {
  writesIn,
  revealsVoter: () => false,
  callable: (run) => leadersAmong(run.servers, run),
  trialCalls({ world, servers, reader, write }, system) {
    const from = world.clients[reader]!;
    const message = { kind: "call", sequence: 1, operation: system.workload()(write, from) };
    return new Map(servers.map((node) => [node, { kind: "message", from, message }]));
  },
} satisfies Partial<Mode>;

/** A service that chooses a single value, and whose servers compete only once they are called. */
const singleValue: Mode = {
  ...service,
  tuning: withDuels,
  novelty: byDisks,
  Probes: ValueProbes,
  isDecided: ({ confirmed }) => confirmed !== 0,
  // Two rival proposers are enough, and more only dilute the search.
  trialCalls: (run, system) => new Map([...service.trialCalls(run, system)].slice(0, 2)),
  timeoutBeginsBallot: () => true,
  echoesBefore: ({ since }) => since,
  elect: (conversations, waiting) => conversations.fireAnyTimer(waiting),
};

/** A service whose servers elect a leader by themselves, and replicate a log. */
const replicatedLog: Mode = {
  ...service,
  tuning: withLeaders,
  novelty: byWrites,
  Probes: LeaderProbes,
  isDecided: () => false,
  timeoutBeginsBallot: ({ leads }) => !leads,
  echoesBefore: (_, start) => start + 1,
  elect: (conversations, waiting) => conversations.electFollower(waiting),
};

/** In a model, requests go straight to the nodes. Without clients, there are no writes to trace or to probe. */
const model = {
  novelty: byDisks,
  Probes: null,
  isDecided: () => false,
  writesIn: () => 0,
  revealsVoter: ({ kind }) => kind === "message",
} satisfies Partial<Mode>;

const modelOnDemand: Mode = {
  ...singleValue,
  ...model,
  tuning: onDemand,
  callable: requesters,
  trialCalls: () => new Map(),
};

const modelWithLeaders: Mode = {
  ...replicatedLog,
  ...model,
  callable: (run) => leadersAmong(requesters(run), run),
  trialCalls: ({ world }) =>
    new Map(world.requestsLeft.map(({ node, request }) => [node, { kind: "request", request }])),
};

export function modeOf({ clients }: Schedule, { electsOnDemand = false }: Profile): Mode {
  if (clients === 0) return electsOnDemand ? modelOnDemand : modelWithLeaders;
  return electsOnDemand ? singleValue : replicatedLog;
}
