import {
  createRandom,
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type NodeId,
  type Random,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import {
  directly,
  jointly,
  oneByOne,
  type Membership,
  type Reconfigure,
} from "../../../../protocols/multi-paxos/index.ts";
import { drawStorm, planned, runStorm, type Scheduled } from "../../../../engine/sim/index.ts";
import {
  firstBadNight,
  paymentStorm,
  summariseStorm,
  type LedgerStormSummary,
} from "../../../../course/scenarios/multi-paxos/fault-run.ts";
import {
  wardLogSafety,
  wardPaxos,
  type WardLog,
  type WardRules,
} from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { scenario, type Scenario, type SeededOptions } from "../../../../course/scenarios/scenario.ts";
import { submit } from "../../../../course/scenarios/schedule.ts";
import { committee } from "../../../../course/scenarios/wards.ts";
import { bmcSeat } from "../../../../course/scenarios/membership/seat.ts";
import { findProblem } from "../multi-paxos/ward-log.ts";

export interface MovingStormOptions extends SeededOptions {
  /** Replaces some rules of the protocol, to see whether it stays correct. */
  readonly rules: WardRules;
}

export interface MovingStormSummary extends LedgerStormSummary {
  /** How many configurations are in the log. */
  readonly configurations: number;
  /** The violated property, or why the history is not linearizable. Null if the run was correct. */
  readonly problem: string | null;
}

/**
 * Payments under random faults and reconfigurations, on five nodes of which three are members at first. Each
 * slot holds one command, three slots may be in flight, and snapshots are frequent, so that a short run
 * exercises a lot.
 */
export const bmcMovingStorm: Scenario<MovingStormOptions, WardLog, MovingStormSummary> = scenario({
  name: "bmc-moving-storm",
  title: "Reconfigurations under random faults",
  defaults: { seed: 1, rules: {} },
  story({ seed, rules }) {
    const protocol = wardPaxos(nodes(3), { window: 3, snapshotEvery: 5, rules });
    const storm = drawStorm({ ...paymentStorm(committee), wakeUps: [1, 2, 3, 4].map(seconds) }, seed);
    const options = { everybody: nodes(committee.length), first: nodes(3), span: seconds(2) };
    const moves = planned(randomReconfigurations<WardLog>(options, seed));
    const run = runStorm<WardLog>(
      { protocol, properties: wardLogSafety(), untilTime: seconds(8) },
      { ...storm, happenings: [...storm.happenings, ...moves] },
    );
    const numbers = run.decisions.map(({ decision }) =>
      decision.kind === "reconfigured" ? decision.number : 0,
    );
    const summary = {
      ...summariseStorm(run),
      configurations: Math.max(0, ...numbers),
      problem: findProblem(run),
    };
    return { title: `${bmcMovingStorm.title} (seed ${seed})`, run, summary };
  },
});

/** A protocol that accepts reconfigurations. */
type Reconfigurable = ProtocolTypes & { readonly request: Reconfigure | { readonly kind: string } };

export interface RandomReconfigurationOptions {
  readonly everybody: readonly NodeId[];
  /** The initial members. */
  readonly first: readonly NodeId[];
  /** The time over which the reconfigurations are spread. */
  readonly span: Duration;
}

/** Random reconfiguration requests; each is sent to one to three nodes. */
export function randomReconfigurations<V extends Reconfigurable>(
  options: RandomReconfigurationOptions,
  seed: number,
): readonly Scheduled<V>[] {
  const { everybody, span } = options;
  const random = createRandom(1_000_000 + seed);
  const configurations = randomConfigurations(options, random);
  const interval = Math.floor(span / configurations.length);
  return configurations.flatMap((membership, index) =>
    Array.from({ length: random.integer(1, 3) }, (): Scheduled<V> => {
      const at = milliseconds(300) + index * interval + random.integer(0, interval);
      const request: Reconfigure = { kind: "reconfigure", number: index + 1, membership };
      return submit(random.pick(everybody), request, at);
    }),
  );
}

/** A few random configurations: grown, shrunk or completely replaced, directly or in several steps. */
function randomConfigurations(
  { everybody, first }: RandomReconfigurationOptions,
  random: Random,
): readonly Membership[] {
  let members = first;
  return Array.from({ length: random.integer(1, 3) }, () => {
    const from = members;
    const others = everybody.filter((node) => !from.includes(node));
    const drawMembers = () => random.shuffle(everybody).slice(0, random.integer(1, 4));
    members = random.chance(0.25) ? others : drawMembers().toSorted((a, b) => a - b);
    return random.pick([
      directly(members),
      directly(members),
      jointly(from, members),
      oneByOne(from, members),
    ]);
  }).flat();
}

/**
 * For each variant of the rules, reports whether `bmcSeat` violates a property, and which of `nights`
 * randomised fault runs is the first to fail.
 */
export function memberRules(variants: Readonly<Record<string, WardRules>>, nights: number) {
  return Object.entries(variants).map(([rule, rules]) => {
    const { night, problem } = firstBadNight(bmcMovingStorm, rules, nights);
    return {
      rule,
      "that evening": bmcSeat.run({ rules }).run.violation?.property ?? "fine",
      "first bad night": night ?? `none of ${nights}`,
      because: problem ?? "–",
    };
  });
}
