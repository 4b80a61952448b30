import {
  byzantineGroup,
  withFaulty,
  type Faulty,
  type Group,
} from "../../../../protocols/byzantine/index.ts";
import {
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type NodeId,
  type Protocol,
  type Time,
} from "../../../../protocols/core/index.ts";
import {
  askedAndExecuted,
  logEventIn,
  pbft,
  type Rules,
  type Timing,
  resolutionBook,
  type ResolutionPbft,
} from "../../../../protocols/pbft/index.ts";
import { among, logAgreement, onlyAskedExecuted } from "../../../../protocols/properties/index.ts";
import type { Run, Scheduled } from "../../../../engine/sim/index.ts";
import {
  countMessages,
  scenario,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { reliableNetwork, submit } from "../../../../course/scenarios/schedule.ts";
import { committee, wards } from "../../../../course/scenarios/wards.ts";

export type { ResolutionPbft };

/** A client request: the command `plan` is submitted to `node` at time `at`. */
export interface Motion {
  readonly plan: string;
  readonly node: NodeId;
  readonly at: Time;
}

export interface ResolutionOptions extends SeededOptions {
  /** Default: four replicas, one of which may be faulty. */
  readonly group: Group;
  readonly faulty: Faulty<ResolutionPbft>;
  readonly motions: readonly Motion[];
  /** Further events, such as partitions and crashes. */
  readonly happenings: readonly Scheduled<ResolutionPbft>[];
  readonly rules: Partial<Rules<string>>;
  /** The default network loses no messages, so the default interval between status messages is long. */
  readonly timing: Partial<Timing>;
  readonly checkpointEvery: number;
  /** The minimum latency of a message; `jitter` is the most that is added to it at random. */
  readonly latency: Duration;
  readonly jitter: Duration;
  readonly untilTime: Time;
}

export interface ResolutionSummary {
  /** The commands that each correct replica executed, in order. */
  readonly books: Readonly<Record<string, readonly string[]>>;
  readonly answers: readonly Answer[];
  /** Describes how two correct replicas diverged, or any other violation. Null if the run was safe. */
  readonly problem: string | null;
  readonly messages: Readonly<Record<string, number>>;
}

/** The answer to a client, and how long it took. */
export interface Answer {
  readonly plan: string;
  readonly result: string;
  readonly after: Duration;
}

/** PBFT replicates the "book of resolutions", an append-only list of commands. */
export const resolutions: Scenario<ResolutionOptions, ResolutionPbft, ResolutionSummary> = scenario({
  name: "resolutions",
  title: "The book of resolutions",
  defaults: {
    seed: 1,
    group: byzantineGroup(4),
    faulty: {},
    motions: [{ plan: "drains", node: 3, at: 0 }],
    happenings: [],
    rules: {},
    timing: { patience: milliseconds(100), retry: milliseconds(60), status: seconds(1) },
    checkpointEvery: 100,
    latency: milliseconds(10),
    jitter: 0,
    untilTime: seconds(2),
  },
  story(options) {
    const { group, faulty, motions, happenings, rules, checkpointEvery, latency, jitter } = options;
    const timing = { ...resolutions.defaults.timing, ...options.timing };
    const names = replicaNames(group);
    const correct = nodes(group.nodes).filter((node) => faulty[node] === undefined);
    return {
      protocol: withFaulty(pbft({ group, service: resolutionBook, rules, timing, checkpointEvery }), faulty),
      nodes: names,
      network: reliableNetwork({ kind: "uniform", min: latency, max: latency + jitter }),
      schedule: [...happenings, ...motions.map(submitMotion)],
      properties: [
        among(
          correct,
          logAgreement<ResolutionPbft>(logEventIn, (slot) => `as number ${slot + 1}`),
        ),
        among(correct, onlyAskedExecuted<ResolutionPbft>(askedAndExecuted())),
      ],
      untilTime: options.untilTime,
      summary: (run) => summarise(run, names, correct, motions),
    };
  },
});

/**
 * The four-replica protocol of {@link resolutions} under other rules, so that a scene can replay one step
 * with them.
 */
export const resolutionProtocol = (rules: Partial<Rules<string>>): Protocol<ResolutionPbft> =>
  pbft({
    group: resolutions.defaults.group,
    service: resolutionBook,
    rules,
    timing: resolutions.defaults.timing,
  });

/** Names the replicas after the committee's five wards first, and then after the remaining wards. */
function replicaNames({ nodes }: Group): readonly string[] {
  const known: readonly string[] = committee;
  return [...known, ...wards.filter((ward) => !known.includes(ward))].slice(0, nodes);
}

/** Each client sends one request. */
const submitMotion = ({ plan, node, at }: Motion, client: number): Scheduled<ResolutionPbft> =>
  submit(node, { kind: "execute", client, sequence: 1, command: plan }, at);

function summarise(
  { trace, decisions, violation }: Run<ResolutionPbft>,
  names: readonly string[],
  correct: readonly NodeId[],
  motions: readonly Motion[],
): ResolutionSummary {
  const books: Record<string, string[]> = Object.fromEntries(correct.map((node) => [names[node]!, []]));
  const answers: Answer[] = [];
  for (const { node, at, decision } of decisions) {
    if (decision.kind === "executed")
      books[names[node]!]?.push(...decision.executed.map(({ command }) => command));
    if (decision.kind !== "answered") continue;
    const { plan, at: askedAt } = motions[decision.client]!;
    answers.push({ plan, result: decision.result, after: at - askedAt });
  }
  return {
    books,
    answers,
    problem: violation && (describeDivergence(decisions, names, correct) ?? violation.problem),
    messages: countMessages(trace).sent,
  };
}

/** Describes the first sequence number at which two correct replicas executed different requests. */
function describeDivergence(
  decisions: Run<ResolutionPbft>["decisions"],
  names: readonly string[],
  correct: readonly NodeId[],
): string | null {
  const known = new Map<number, { readonly ward: string; readonly digest: string; readonly what: string }>();
  for (const { node, decision } of decisions) {
    if (decision.kind !== "executed" || !correct.includes(node)) continue;
    const { sequence, digest, executed } = decision;
    const ward = names[node]!;
    const what = executed.map(({ command }) => command).join(" and ") || "nothing";
    const earlier = known.get(sequence);
    if (earlier === undefined) known.set(sequence, { ward, digest, what });
    else if (earlier.digest !== digest) {
      return `At sequence number ${sequence}, ${earlier.ward} executes ${earlier.what} but ${ward} executes ${what}.`;
    }
  }
  return null;
}
