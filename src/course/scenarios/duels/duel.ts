import {
  createRandom,
  majority,
  milliseconds,
  nodes,
  seconds,
  unchanged,
  type Context,
  type Duration,
  type Input,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import {
  fixedBackoff,
  singleDecree,
  singleDecreeSafety,
  type RetryPolicy,
  type Roles,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { simulate, type Run } from "../../../engine/sim/index.ts";
import { exactly } from "../effects.ts";
import { propose } from "../paxos/committee.ts";
import { requireIntegerInRange, scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { crash } from "../schedule.ts";
import {
  duelNetwork,
  maxDuelProposers,
  phaseDuration,
  proposerLatency,
  retryWithRandomDelay,
  type DuelStrategy,
} from "./strategies.ts";

type V = SingleDecree<string>;

const [bandra, kurla, bhandup] = [0, 1, 2] as const;

/**
 * Bandra's ballot is rejected because Kurla starts a higher one 10.5 ms later. Bandra then backs off for 25
 * ms, which is longer than a phase, whereas Kurla retries immediately. Bhandup is the distinguished learner.
 *
 * @param rival - Whether Kurla continues, or crashes permanently before phase 2. Bandra cannot tell which.
 */
export function refusedProposer(rival: "goes on" | "fails"): Run<V> {
  const { names, network } = duelNetwork(2);
  const quorums = majority(nodes(names.length));
  const proposing = (retry: RetryPolicy): Protocol<V> =>
    singleDecree<string>({ quorums, learners: [bhandup], audience: quorums.acceptors, retry });
  const waiting = proposing({
    patience: () => exactly(seconds(10)),
    backoff: () => exactly(milliseconds(25)),
  });
  const eager = proposing(fixedBackoff({ first: 0 }));
  return simulate<V>({
    protocol: {
      ...waiting,
      step(state: V["state"], input: Input<V>, context: Context): Transition<V> {
        if (context.self === kurla) return eager.step(state, input, context);
        // Drop the nacks from other acceptors, so that Bandra sees only one. A learner who ignores that nack then never retries.
        const isRemoteNack =
          input.kind === "message" && input.message.kind === "nack" && input.from !== bandra;
        return isRemoteNack ? unchanged(state) : waiting.step(state, input, context);
      },
    },
    nodes: names,
    seed: 1,
    network,
    schedule: [
      propose(bandra, "drains"),
      propose(kurla, "pumps", milliseconds(10.5)),
      ...(rival === "fails" ? [crash(kurla, milliseconds(22))] : []),
    ],
    properties: singleDecreeSafety(quorums),
    // A learner who always retries at once duels until the end, so keep the run short.
    untilTime: milliseconds(110),
  });
}

export interface DuelOptions extends SeededOptions {
  /** How many nodes propose: 1 to 5. */
  readonly proposers: number;
  readonly strategy: DuelStrategy;
  /** The time between consecutive proposals. With null, each proposal is made at a random time during the first round trip. */
  readonly apart: Duration | null;
  /** The latency between proposers; for all other messages it is 10 ms. */
  readonly near: Duration;
  /** The relative variation of latencies, from 0 (constant) to 1. */
  readonly jitter: number;
  /**
   * Proposers that crash permanently, and when. A crash at time 0 comes before the proposer sends anything.
   */
  readonly deaths: readonly ProposerCrash[];
  /** A duel that has not ended by then counts as undecided. */
  readonly untilTime: Time;
  readonly roles: Partial<Roles<string>>;
  /** `off` keeps no events and checks no properties, which makes thousands of duels fast. */
  readonly trace: "full" | "off";
}

export interface ProposerCrash {
  readonly node: NodeId;
  readonly at: Time;
}

export interface DuelSummary {
  /** From the first proposal to the first decision; null if there is none in time. */
  readonly timeToDecide: Duration | null;
  /** The highest round that any proposer began. */
  readonly rounds: number;
  readonly decided: string | null;
}

/**
 * Duelling proposers: several nodes propose at about the same time. The only faults are those in `deaths`.
 */
export const bmcDuel: Scenario<DuelOptions, V, DuelSummary> = scenario({
  name: "bmc-duel",
  title: "Proposers with ever higher ballots",
  defaults: {
    seed: 1,
    proposers: 2,
    strategy: retryWithRandomDelay(phaseDuration),
    apart: null,
    near: proposerLatency,
    jitter: 0,
    deaths: [],
    untilTime: seconds(10),
    roles: {},
    trace: "full",
  },
  story(options) {
    validateOptions(options);
    const { proposers, strategy, seed, near, jitter, untilTime, roles, trace } = options;
    const { names, network } = duelNetwork(proposers, jitter, near);
    const quorums = majority(nodes(names.length));
    const { starts, schedule } = proposals(options, names);
    return {
      title: `${bmcDuel.title} (seed ${seed})`,
      protocol: singleDecree<string>({ quorums, roles, retry: strategy.retry }),
      nodes: names,
      network,
      schedule,
      properties: trace === "full" ? singleDecreeSafety(quorums) : [],
      untilTime,
      trace,
      summary: (run) => summarise(run, Math.min(...starts)),
    };
  },
});

function proposals({ proposers, strategy, apart, seed, deaths }: DuelOptions, names: readonly string[]) {
  const random = createRandom(seed, "proposals");
  const starts = nodes(proposers).map((rank) =>
    apart === null ? random.integer(0, phaseDuration - 1) : rank * apart,
  );
  const plans = starts.map((at, node) =>
    propose(node, `${names[node]}'s plan`, at + strategy.holdBack(node)),
  );
  return { starts, schedule: [...deaths.map(({ node, at }) => crash(node, at)), ...plans] };
}

function summarise({ decisions, states }: Run<V>, start: Time): DuelSummary {
  const [first] = decisions;
  return {
    timeToDecide: first === undefined ? null : first.at - start,
    rounds: Math.max(...states.map((state) => state?.proposer.highest?.round ?? 0)),
    decided: first?.decision.value ?? null,
  };
}

function validateOptions({ proposers, apart, jitter, untilTime, deaths }: DuelOptions): void {
  requireIntegerInRange("proposers", proposers, 1, maxDuelProposers);
  if (!(jitter >= 0 && jitter <= 1)) {
    throw new RangeError(`jitter must be a fraction of the latency, from 0 to 1; got ${jitter}.`);
  }
  if (apart !== null && (!Number.isInteger(apart) || apart < 0)) {
    throw new RangeError(
      `apart must be a whole number of microseconds, such as milliseconds(5); got ${apart}.`,
    );
  }
  if (!(untilTime < Infinity)) {
    throw new RangeError(`untilTime must be finite, because a duel may never decide; got ${untilTime}.`);
  }
  for (const { node } of deaths) {
    if (!nodes(proposers).includes(node)) {
      throw new RangeError(`A node in deaths must be a proposer, from 0 to ${proposers - 1}; got ${node}.`);
    }
  }
}
