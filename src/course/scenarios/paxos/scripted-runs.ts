import { majority, milliseconds, nodes, type NodeId, type Protocol } from "../../../protocols/core/index.ts";
import {
  propose,
  singleDecree,
  singleDecreeSafety,
  type Message,
  type RetryPolicy,
  type Roles,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import {
  originOf,
  simulate,
  type MessageFault,
  type Run,
  type Scheduled,
} from "../../../engine/sim/index.ts";
import { exactly } from "../effects.ts";
import { crash, cutLinks, reconnect, separate, steadyNetwork } from "../schedule.ts";
import { committeeRun } from "./committee.ts";
import { acceptorWith, carelessAcceptor, silentAcceptor, takesFirstReport } from "./roles.ts";

type V = SingleDecree<string>;

/** The names of the three nodes, and the values of the first and second proposer. */
export interface Cast {
  readonly wards: readonly [string, string, string];
  readonly plans: readonly [string, string];
}

const defaultCast: Cast = { wards: ["Bandra", "Kurla", "Andheri"], plans: ["drains", "pumps"] };

/** A scripted three-node run (an "evening") whose outcome hinges on a single reply. */
export type ScriptedRun = (roles?: Partial<Roles<string>>, cast?: Cast) => Run<V>;

export interface RunScript {
  readonly schedule: readonly Scheduled<V>[];
  readonly learners: readonly NodeId[];
  readonly messageFaults?: readonly MessageFault<V>[];
}

const quorums = majority(nodes(3));

export const scriptedRun =
  (story: (cast: Cast) => RunScript): ScriptedRun =>
  (roles = {}, cast = defaultCast) => {
    const { learners, ...setup } = story(cast);
    return simulate<V>({
      ...setup,
      protocol: singleDecree<string>({ quorums, learners, roles, retry }),
      nodes: cast.wards,
      seed: 1,
      network: steadyNetwork,
      properties: singleDecreeSafety<string>(quorums),
      // Under a wrong rule the proposers may retry forever.
      untilTime: milliseconds(400),
    });
  };

/** Fixed delays, so that a given answer always has the same consequences. */
const retry: RetryPolicy = {
  patience: () => exactly(milliseconds(100)),
  backoff: (attempt) => exactly(milliseconds(20 * attempt)),
};

const [first, middle, last] = [0, 1, 2];
const firstBallot = { round: 1, node: first };
const lastBallot = { round: 1, node: last };

/** Cuts the link between the first and last nodes. The middle node can still reach both. */
const brokenLink: readonly Scheduled<V>[] = [
  cutLinks("link failure", [first], [last]),
  cutLinks("link failure, reverse direction", [last], [first]),
];

/**
 * Five acceptors accept "drains", and then every link fails before anybody learns of the votes. Bandra
 * crashes permanently. Later Kurla, unaware that a value was chosen, wants "pumps".
 */
export const cloudburst = (roles: Partial<Roles<string>> = {}, after = milliseconds(31)): Run<V> =>
  committeeRun(
    [
      propose(0, "drains"),
      separate("cloudburst", singletonGroups, after),
      crash(0, after + milliseconds(14)),
      reconnect("cloudburst", milliseconds(60)),
      propose(1, "pumps", milliseconds(65)),
    ],
    { network: steadyNetwork, roles },
  );

const singletonGroups = nodes(5).map((ward) => [ward]);

/** Bandra's accept request reaches Kurla only after Kurla has promised a higher ballot. */
export const lateCall = scriptedRun(({ plans }) => ({
  learners: [first, last],
  schedule: [...brokenLink, propose(first, plans[0]), propose(last, plans[1], milliseconds(15))],
  messageFaults: [
    {
      from: first,
      to: middle,
      message: { kind: "accept", ballot: firstBallot, value: plans[0] },
      delay: milliseconds(10),
    },
  ],
}));

/** Bandra's value is chosen, and Bandra crashes. Kurla is the only surviving acceptor that accepted it. */
export const onlyWitness = scriptedRun(({ plans }) => ({
  learners: [first, last],
  schedule: [
    ...brokenLink,
    propose(first, plans[0]),
    crash(first, milliseconds(35)),
    propose(last, plans[1], milliseconds(45)),
  ],
}));

/**
 * Bandra accepts its own value and is partitioned while the others choose a different one. It then retries.
 */
export const twoReports = scriptedRun(({ plans, wards }) => ({
  learners: [first, middle],
  schedule: [
    propose(first, plans[0]),
    separate(`${wards[first]} alone`, [[first], [middle, last]], milliseconds(21)),
    propose(middle, plans[1], milliseconds(25)),
    reconnect(`${wards[first]} alone`, milliseconds(70)),
  ],
}));

/**
 * Andheri's accept request reaches Bandra, which never received its *prepare*, while Bandra's own lower
 * ballot is still in progress.
 */
export const unaskedVoter = scriptedRun(({ plans }) => {
  const lost = (from: NodeId, to: NodeId, message: Message<string>) => ({ from, to, message });
  const vote = { ballot: lastBallot, value: plans[1] };
  return {
    learners: [first, last],
    schedule: [propose(first, plans[0]), propose(last, plans[1], milliseconds(15))],
    messageFaults: [
      lost(first, last, { kind: "prepare", ballot: firstBallot }),
      lost(last, first, { kind: "prepare", ballot: lastBallot }),
      lost(last, middle, { kind: "accept", ...vote }),
      lost(last, first, { kind: "accepted", ...vote }),
      {
        ...lost(middle, first, { kind: "promise", ballot: firstBallot, accepted: null }),
        delay: milliseconds(30),
      },
    ],
  };
});

const buggyRuns: readonly (readonly [ScriptedRun, Partial<Roles<string>>])[] = [
  [onlyWitness, { acceptor: silentAcceptor }],
  [lateCall, { acceptor: acceptorWith({ mayAccept: () => true }) }],
  [twoReports, { proposer: takesFirstReport }],
  [unaskedVoter, { acceptor: carelessAcceptor }],
];

/** Different names and values from those in the lessons, so that learners do not recognise the run. */
const otherCast: Cast = { wards: ["Dadar", "Colaba", "Mulund"], plans: ["lamps", "trees"] };

export interface UnnamedRun {
  readonly run: Run<SingleDecree<string>>;
  /** The correct protocol, for comparison. */
  readonly right: Protocol<SingleDecree<string>>;
}

/**
 * A run for the learner to diagnose, in which a broken rule lets two values be chosen. Runs are selected by number, so that the
 * call does not reveal which rule is broken.
 * @param number - From 1 to 4.
 * @throws RangeError if the number is out of range.
 */
export function unnamedEvening(number: number): UnnamedRun {
  const found = buggyRuns[number - 1];
  if (found === undefined)
    throw new RangeError(`The run number must be from 1 to ${buggyRuns.length}; got ${number}.`);
  const [scriptedRun, roles] = found;
  return { run: scriptedRun(roles, otherCast), right: originOf(scriptedRun({}, otherCast).trace)!.protocol };
}
