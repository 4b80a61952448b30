import {
  flexible,
  majoritySize,
  milliseconds,
  nodes as nodesOf,
  seconds,
  type Duration,
  type NodeId,
  type QuorumSystem,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  actualBreaches,
  alarmsOf,
  quorumDistance,
  scoreRule,
  shareResponsive,
  type ActualBreach,
  type AlarmReport,
  type Metrics,
  type RuleScore,
} from "../../../engine/monitoring/index.ts";
import type { Moment } from "../../../engine/sim/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { monitoredRun } from "../comparison/run.ts";
import { counterSystem, type CounterPaxos } from "../comparison/systems.ts";

export interface ShrinkingOptions extends SeededOptions {
  readonly nodes: number;
  /** By default majorities. */
  readonly quorums: { readonly phase1: number; readonly phase2: number } | null;
  /** How many nodes are cut off, one after the other; then they come back in reverse order. */
  readonly cutOff: number;
  /** The time from one disconnection or reconnection to the next. */
  readonly every: Duration;
  /** How long a node may take to answer before it counts as unresponsive. */
  readonly within: Duration;
  /** The quorums that must stay available: only those of phase 2 if the leader is assumed never to fail. */
  readonly phases: "both" | "phase 2";
  readonly rate: number;
}

export interface ShrinkingSummary {
  /** The scores of the 60% rule and the quorum-distance rule, in that order, counting only the alarms raised at `leader`. */
  readonly leader: NodeId | null;
  readonly until: Time;
  readonly alarms: AlarmReport;
  /** The periods in which the cluster was one failure away from losing its quorum, or had already lost it. */
  readonly dangers: readonly ActualBreach[];
  /** The scores of the 60% rule and the quorum-distance rule, in that order, as observed by that leader. */
  readonly judgements: readonly RuleScore[];
  readonly metrics: Metrics;
}

/**
 * Nodes are cut off one after the other; compares which alarm rule warns in time that a quorum is at risk.
 */
export const shrinkingCluster: Scenario<ShrinkingOptions, CounterPaxos, ShrinkingSummary> = scenario({
  name: "shrinking-cluster",
  title: "Nodes are cut off one after the other",
  defaults: {
    seed: 1,
    nodes: 5,
    quorums: null,
    cutOff: 3,
    every: seconds(1),
    within: milliseconds(150),
    phases: "both",
    rate: 50,
  },
  story(options) {
    const { seed, nodes, cutOff, every, within, phases } = options;
    if (!Number.isInteger(cutOff) || cutOff < 1 || cutOff >= nodes) {
      throw new RangeError(
        `cutOff must be a whole number from 1 to ${nodes - 1}, so that a node is left; got ${cutOff}.`,
      );
    }
    const until = startsAt + (2 * cutOff + 1) * every;
    const system = counterSystem({ nodes, quorums: quorumsOf(options) });
    const { lens } = system;
    let leader: NodeId | null = null;
    const { run, metrics } = monitoredRun(system, {
      seed,
      untilTime: until,
      trace: "full",
      story: (clients, meter) => [
        ...clients.start(options.rate, startsAt, until - seconds(1)),
        ...partitions(options, () => (leader ??= meter.leader)),
      ],
    });
    const distance = quorumDistance(lens.quorums, { phases });
    const rules = [shareResponsive(lens.quorums), distance];
    const alarms = alarmsOf(run.trace, lens, rules, { within });
    const truth = actualBreaches(run.trace, distance);
    const seen = {
      ...alarms,
      alarms: alarms.alarms.filter(({ observer }) => observer === leader),
      watches: alarms.watches.filter(({ observer }) => observer === leader),
    };
    const judgements = rules.map(({ name }) => scoreRule(seen, truth, name));
    return { run, summary: { leader, until, alarms, dangers: truth, judgements, metrics } };
  },
});

function quorumsOf({ nodes, quorums }: ShrinkingOptions): QuorumSystem {
  const size = majoritySize(nodes);
  return flexible(nodesOf(nodes), quorums ?? { phase1: size, phase2: size });
}

/** One partition for each node that is cut off. */
function partitions(
  { nodes, cutOff, every }: ShrinkingOptions,
  leader: () => NodeId | null,
): readonly Moment<CounterPaxos>[] {
  const victim = (index: number): NodeId => ((leader() ?? 0) + 1 + index) % nodes;
  return Array.from({ length: cutOff }, (_, index) => index).flatMap(
    (index): readonly Moment<CounterPaxos>[] => {
      const label = `cut off ${index + 1}`;
      return [
        {
          at: startsAt + (index + 1) * every,
          actions: () => {
            const others = nodesOf(nodes).filter((node) => node !== victim(index));
            return [{ kind: "partition", label, groups: [[victim(index)], others] }];
          },
        },
        { at: startsAt + (2 * cutOff - index) * every, actions: () => [{ kind: "heal", label }] },
      ];
    },
  );
}

export interface FlappingOptions extends SeededOptions {
  readonly nodes: number;
  /** Whether nodes that hear from a leader refuse to vote for others. */
  readonly isSticky: boolean;
  /** The flapping node receives nothing for `deafFor`, then receives normally for `hearsFor`, and so on. It can always send. */
  readonly deafFor: Duration;
  readonly hearsFor: Duration;
  readonly rate: number;
  readonly endsAt: Time;
  readonly trace: "full" | "off";
}

export interface FlappingSummary {
  /** The flapping node, which was not the leader when the fault began. */
  readonly flapper: NodeId;
  readonly changesPerMinute: number;
  /** The share of time without a leader, from 0 to 1. */
  readonly shareWithoutLeader: number;
  readonly longestSilence: Duration;
  readonly asked: number;
  readonly answered: number;
  readonly problem: string | null;
  readonly metrics: Metrics;
}

/**
 * A one-way partition in which one node can send but not receive. It suspects the leader and starts election after election with
 * ever higher ballots, which do reach the other nodes (see Ongaro's thesis, section 4.2.3, on disruptive servers).
 */
export const flappingNode: Scenario<FlappingOptions, CounterPaxos, FlappingSummary> = scenario({
  name: "flapping-node",
  title: "A node with a bad cable starts election after election",
  defaults: {
    seed: 1,
    nodes: 5,
    isSticky: true,
    deafFor: seconds(2),
    hearsFor: seconds(2),
    rate: 50,
    endsAt: seconds(62),
    trace: "full",
  },
  story(options) {
    const { seed, nodes, isSticky, endsAt, trace } = options;
    let flapper: NodeId | undefined;
    const { run, metrics } = monitoredRun(counterSystem({ nodes, isSticky }), {
      seed,
      untilTime: endsAt,
      trace,
      story: (clients, meter) => [
        ...clients.start(options.rate, startsAt, endsAt - seconds(1)),
        ...flappingLinks(options, () => (flapper ??= meter.leader === 0 ? 1 : 0)),
      ],
    });
    return {
      run,
      summary: {
        flapper: flapper ?? 0,
        problem: run.violation?.problem ?? null,
        ...summarise(metrics, endsAt - startsAt),
      },
    };
  },
});

const startsAt: Time = seconds(1);

/** Repeatedly cuts and heals the links into one node. */
function flappingLinks(
  { nodes, deafFor, hearsFor, endsAt }: FlappingOptions,
  flapper: () => NodeId,
): readonly Moment<CounterPaxos>[] {
  const [period, label] = [deafFor + hearsFor, "bad cable"];
  const others = () => nodesOf(nodes).filter((node) => node !== flapper());
  const times = Math.ceil((endsAt - startsAt) / period);
  return Array.from({ length: times }, (_, index) => startsAt + index * period + milliseconds(10)).flatMap(
    (at): readonly Moment<CounterPaxos>[] => [
      { at, actions: () => [{ kind: "cut", label, from: others(), to: [flapper()] }] },
      { at: at + deafFor, actions: () => [{ kind: "heal", label }] },
    ],
  );
}

function summarise(metrics: Metrics, duration: Duration): Omit<FlappingSummary, "flapper" | "problem"> {
  const { proposals, leaders, answers } = metrics;
  const changes = leaders.reigns.filter(({ from }) => from > startsAt).length;
  const silence = answers.longestSilence;
  return {
    changesPerMinute: (changes * seconds(60)) / duration,
    shareWithoutLeader: leaders.timeWithout / duration,
    longestSilence: silence === null ? 0 : silence.to - silence.from,
    asked: proposals.asked,
    answered: proposals.succeeded,
    metrics,
  };
}
