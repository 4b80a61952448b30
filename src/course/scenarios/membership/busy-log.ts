import {
  createRandom,
  majority,
  milliseconds,
  nodes as nodesOf,
  seconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../../protocols/core/index.ts";
import { directly, jointly, oneByOne } from "../../../protocols/multi-paxos/index.ts";
import type { Decided, Moment, Scheduled, TraceEvent } from "../../../engine/sim/index.ts";
import { monitoredRun } from "../comparison/run.ts";
import { counterSystem, type CounterPaxos } from "../comparison/systems.ts";
import { numbersBelow, scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { crash, submit } from "../schedule.ts";

export interface MovingOptions extends SeededOptions {
  /** How the membership changes. */
  readonly way: keyof typeof moves;
  /** How many nodes, old or new, crash as soon as the first change is in the log. */
  readonly crashes: number;
  readonly endsAt: Time;
  readonly window: number;
  /** Commands per second, starting one second into the run. */
  readonly rate: number;
  readonly trace: "full" | "off";
}

export interface MovingSummary {
  /** From the first request until a slot is applied under the last configuration. */
  readonly took: Duration | null;
  /** How many slots the change took. */
  readonly slots: number | null;
  readonly asked: number;
  readonly answered: number;
  /** Whether the change was completed and every client was answered. */
  readonly survived: boolean;
  readonly problem: string | null;
}

/** Three nodes replace the three members of a busy log. */
export const movingMembers: Scenario<MovingOptions, CounterPaxos, MovingSummary> = scenario({
  name: "moving-members",
  title: "Three members are replaced by three others",
  defaults: {
    seed: 1,
    way: "directly",
    window: 16,
    crashes: 0,
    rate: 200,
    endsAt: seconds(6),
    trace: "full",
  },
  story(options) {
    const { seed, window, rate, endsAt, trace } = options;
    const system = counterSystem({ nodes: everybody.length, quorums: majority(oldMembers), window });
    const move = administrator(options);
    const { run, metrics } = monitoredRun(system, {
      seed,
      story: (clients) => [...clients.start(rate, seconds(1), endsAt - seconds(2)), ...move.moments],
      clients: move.requestNextStep,
      trace,
      observer: move.observe,
      untilTime: endsAt,
    });
    const { asked, succeeded: answered } = metrics.proposals;
    const { took, slots } = move.result;
    const survived = took !== null && answered === asked;
    const problem = run.violation?.problem ?? null;
    return {
      run,
      groupOf: (node) => (node < 3 ? "old" : "new"),
      summary: { took, slots, asked, answered, survived, problem },
    };
  },
});

const everybody = nodesOf(6);
/** The initial members, which the other nodes replace. */
const oldMembers = everybody.slice(0, 3);
const replacements = everybody.slice(3);

/** When the administrator sends the first request. */
const startsAt: Time = seconds(2);

/** Drives the change: requests one configuration after another, and injects the crashes along the way. */
function administrator({ way, crashes, seed, endsAt }: MovingOptions) {
  const steps = moves[way](oldMembers, replacements);
  const result: { took: Duration | null; slots: number | null } = { took: null, slots: null };
  const down = new Set<NodeId>();
  /** The number of configurations that are already in the log. */
  let completedSteps = 0;
  let [nextSlot, firstSlot, lastFrom] = [0, 0, Infinity];

  function observe(event: TraceEvent<CounterPaxos>): void {
    if (event.kind !== "decide" || event.decision.kind !== "applied") return;
    const { slot } = event.decision;
    nextSlot = Math.max(nextSlot, slot + 1);
    if (slot < lastFrom || result.took !== null) return;
    result.took = event.at - startsAt;
    result.slots = lastFrom - firstSlot;
  }

  function submitNextConfiguration(at: Time): readonly Scheduled<CounterPaxos>[] {
    const [membership, node] = [steps[completedSteps], everybody.find((node) => !down.has(node))];
    if (membership === undefined || node === undefined) return [];
    return [submit(node, { kind: "reconfigure", number: completedSteps + 1, membership }, at)];
  }

  /** Requests the next configuration as soon as the previous one is in the log. After the first, it also injects the crashes. */
  function requestNextStep({ at, decision }: Decided<CounterPaxos>): readonly Scheduled<CounterPaxos>[] {
    if (decision.kind !== "reconfigured" || decision.number <= completedSteps) return [];
    completedSteps = decision.number;
    if (completedSteps === steps.length) lastFrom = decision.from;
    const victims =
      completedSteps === 1 ? createRandom(seed, "crashes").shuffle(everybody).slice(0, crashes) : [];
    for (const node of victims) down.add(node);
    return [...victims.map((node) => crash(node, at)), ...submitNextConfiguration(at)];
  }

  // Repeats the request until it succeeds, because the node that received it may have crashed.
  const retryInterval = milliseconds(100);
  const moments = numbersBelow(Math.floor((endsAt - startsAt) / retryInterval)).map(
    (index): Moment<CounterPaxos> => ({
      at: startsAt + index * retryInterval,
      actions: (at) => {
        if (index === 0) firstSlot = nextSlot;
        return submitNextConfiguration(at).map(({ action }) => action);
      },
    }),
  );
  return { result, observe, requestNextStep, moments };
}

/** For each strategy, a function that lists the configurations leading from the old members to the new. */
const moves = {
  directly: (_: readonly NodeId[], to: readonly NodeId[]) => directly(to),
  "one by one": oneByOne,
  jointly,
};
