/** When a lease begins and ends (Gray and Cheriton, *Leases*, 1989, section 3.1). */
import * as fc from "fast-check";
import type { NodeId, Random, Time } from "../../../protocols/core/index.ts";
import type { Run } from "../../core/exercise.ts";
import { generated } from "../../core/generated.ts";
import { quorumSystem, type QuorumSpec } from "../../core/port.ts";
import { membersText } from "../../core/quorum-specs.ts";
import type { Trial } from "../../core/trial.ts";
import type { Answered, LeaseCalls, Terms } from "./port.ts";

/** How far the slowest clock advances while the fastest one counts `timeout`. */
export const safeLength = ({ timeout, clockDrift }: Terms): number =>
  (timeout * (1 - clockDrift)) / (1 + clockDrift);

/**
 * Chosen so that the safe length is never a whole number unless the drift is 0. Floating-point errors therefore cannot change how
 * it is rounded.
 */
const allTerms = [100_000, 1_000, 250_000, 123_457, 5_000_000_000].flatMap((timeout) =>
  [0.1, 0, 0.05, 0.001, 0.0001, 0.02, 0.2, 0.5, 0.000_012_3].map((clockDrift): Terms => ({
    timeout,
    clockDrift,
  })),
);

export const start = generated<LeaseCalls, readonly [sentAt: Time, delay: number], null>({
  labels: () => null,
  inputs: fc.tuple(
    fc.constantFrom(1_000, 0, 123_457, 7_200_000_000),
    fc.constantFrom(80_000, 0, 1, 2_000_000),
  ),
  count: 80,
  faults: { leaseFrom: "start" },
  play(module, [sentAt, delay], trial) {
    const from = module.leaseFrom(sentAt, sentAt + delay);
    trial.check("start", from === sentAt, () => ({
      sentence: `A heartbeat is sent at ${sentAt}, its reply arrives at ${sentAt + delay}, and leaseFrom returns ${from}.`,
      expected: String(sentAt),
      ...(from < sentAt && {
        why: "The follower's timeout cannot have started before the heartbeat was sent, so an earlier time only shortens the lease.",
      }),
    }));
  },
})("start");

export const lengths = generated<LeaseCalls, Terms, null>({
  labels: () => null,
  examples: allTerms,
  inputs: fc.constantFrom(...allTerms),
  count: 0,
  faults: { leaseLength: "safe length" },
  play(module, terms, trial) {
    const length = module.leaseLength(terms);
    const max = Math.floor(safeLength(terms));
    const explain = (problem: string) => ({
      sentence: `With a timeout of ${terms.timeout} µs and a drift of ${terms.clockDrift}, leaseLength returns ${length}, which is ${problem}.`,
      expected: `a whole number from ${max - 2} to ${max}`,
    });
    trial.check("safe length", length <= safeLength(terms), () => explain("too long"));
    trial.check("full length", length >= max - 2, () => explain("too short"));
    if (length <= safeLength(terms))
      trial.check("full length", Number.isInteger(length), () => ({
        ...explain("not a whole number"),
        why: "Clocks and timers count whole microseconds.",
      }));
  },
});

export const majorities = [
  [0, 1, 2],
  [1, 2, 3],
  [4, 3, 2, 1, 0],
  [1, 0, 2, 3],
  [1],
  [0, 1],
  [10, 2, 33, 9, 1, 226, 0],
].map((acceptors): QuorumSpec => ({ kind: "majority", acceptors }));

/** A wheel with node 4 as its hub. Each spoke, which is the hub and one other node, intersects both the hub and the rim. */
const spokes = [0, 1, 2, 3].map((node) => [node, 4]);
const hubOrRim = [[4], [0, 1, 2, 3]];

/** In some of these, a set can intersect every phase-1 quorum without being a phase-2 quorum. */
export const flexibleQuorums: readonly QuorumSpec[] = [
  { kind: "sizes", acceptors: [0, 1, 2], phase1: 1, phase2: 3 },
  { kind: "sizes", acceptors: [0, 1, 2], phase1: 3, phase2: 1 },
  { kind: "listed", acceptors: [0, 1, 2, 3, 4], phase1: hubOrRim, phase2: spokes },
  { kind: "listed", acceptors: [0, 1, 2, 3, 4], phase1: spokes, phase2: hubOrRim },
  { kind: "sizes", acceptors: [0, 1, 2, 3, 4], phase1: 2, phase2: 4 },
  { kind: "sizes", acceptors: [0, 1, 2, 3, 4], phase1: 4, phase2: 2 },
  { kind: "sizes", acceptors: [3, 2, 1, 0], phase1: 3, phase2: 3 },
  {
    kind: "listed",
    acceptors: [0, 1, 2, 3],
    phase1: [
      [0, 1],
      [2, 3],
    ],
    phase2: [
      [0, 2],
      [1, 3],
    ],
  },
];

export interface Heartbeats {
  readonly quorums: QuorumSpec;
  readonly terms: Terms;
  /** The time of the first heartbeat; null if the seed chooses it. */
  readonly origin: Time | null;
  /**
   * `node` is an index into the members followed by two non-members, and `beat` is the number of the heartbeat that it answers.
   */
  readonly replies: readonly { readonly node: number; readonly beat: number; readonly delay: number }[];
  /** How many copies of one member's reply to the first heartbeat are added before `replies`, and again after them. */
  readonly padding: number;
}

export const heartbeats = (specs: readonly QuorumSpec[]): fc.Arbitrary<Heartbeats> =>
  fc.record({
    quorums: fc.constantFrom(...specs),
    terms: fc.constantFrom(...allTerms.filter(({ clockDrift }) => [0.1, 0, 0.5].includes(clockDrift))),
    // From 80,000, the times grow by a digit. The last origin does not fit into 32 bits.
    origin: fc.constantFrom(null, 0, 0, 80_000, 7_200_000_000),
    replies: fc.array(
      fc.record({ node: fc.nat(8), beat: fc.nat(3), delay: fc.constantFrom(5_000, 0, 80_000, 2_000_000) }),
      { maxLength: 14, size: "max" },
    ),
    padding: fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 24),
  });

/** All these times lie between the same two powers of 2, so that fractions of a microsecond are rounded alike. */
export const defaultOrigin = (random: Random): Time => 10_000 * random.integer(60, 64);

export function answersOf(
  { quorums, origin, replies, padding }: Heartbeats,
  fallback: Time,
): readonly Answered[] {
  const senders = [...quorums.acceptors, 7, quorums.acceptors.includes(0) ? 8 : 0];
  const repeated = Array.from({ length: replies.length === 0 ? 0 : padding }, () => ({
    node: 0,
    beat: 0,
    delay: 5_000,
  }));
  return [...repeated, ...replies, ...repeated].map(({ node, beat, delay }) => {
    const sentAt = (origin ?? fallback) + 10_000 * beat;
    return { node: senders[node % senders.length]!, sentAt, answeredAt: sentAt + delay };
  });
}

/** For each member that has replied, the time of the latest heartbeat that it has answered. */
export function latestHeartbeats(
  answers: readonly Answered[],
  { acceptors }: Pick<QuorumSpec, "acceptors">,
): ReadonlyMap<NodeId, Time> {
  const byTime = answers.filter(({ node }) => acceptors.includes(node)).sort((a, b) => a.sentAt - b.sentAt);
  return new Map(byTime.map(({ node, sentAt }) => [node, sentAt]));
}

/** The latest time t such that enough members have answered a heartbeat that was sent at t or later. Null if there is none. */
export function refusingSince(
  latest: ReadonlyMap<NodeId, Time>,
  isEnough: (refusing: readonly NodeId[]) => boolean,
): Time | null {
  const members = [...latest.keys()].sort((a, b) => a - b);
  const times = [...latest.values()].sort((a, b) => b - a);
  return times.find((time) => isEnough(members.filter((node) => latest.get(node)! >= time))) ?? null;
}

export const latestText = (latest: ReadonlyMap<NodeId, Time>): string =>
  latest.size === 0
    ? "No member has answered a heartbeat"
    : `The latest heartbeats that members have answered were sent at these times: ${[...latest].map(([node, time]) => `${time} for node ${node}`).join(", ")}`;

/** The answers, with each `sentAt` replaced by the result of the solution's own `leaseFrom`. */
export const redated = (module: LeaseCalls, answers: readonly Answered[]): readonly Answered[] =>
  answers.map((answer) => ({ ...answer, sentAt: module.leaseFrom(answer.sentAt, answer.answeredAt) }));

const ruleOf = ({ kind }: QuorumSpec): string => (kind === "majority" ? "majority lease" : "flexible lease");

/** Checks `leaseUntil`. Other checks judge `leaseFrom` and `leaseLength`, so this one trusts the solution's results for those. */
function checkEnd(
  module: LeaseCalls,
  answers: readonly Answered[],
  spec: QuorumSpec,
  terms: Terms,
  trial: Trial,
): void {
  const { acceptors } = spec;
  const quorums = quorumSystem(spec);
  const length = module.leaseLength(terms);
  const allowedBy = (dated: readonly Answered[]): readonly (Time | null)[] => {
    const latest = latestHeartbeats(dated, spec);
    return [
      refusingSince(latest, (refusing) => quorums.isPhase2Quorum(refusing)),
      refusingSince(
        latest,
        (refusing) => !quorums.isPhase1Quorum(acceptors.filter((node) => !refusing.includes(node))),
      ),
    ].map((since) => (since === null ? null : since + length));
  };
  const until = module.leaseUntil(answers, spec, terms);
  const allowed = allowedBy(answers);
  const holds =
    allowed.includes(until) || trial.probe(() => allowedBy(redated(module, answers))).includes(until);
  // Try the same answers with majorities. If the solution fails there too, that failure is reported as the cause.
  if (!holds && spec.kind !== "majority")
    trial.probe(() => checkEnd(module, answers, { kind: "majority", acceptors }, terms, trial));
  const isTooLong = until !== null && allowed.every((end) => end === null || until > end);
  trial.check(ruleOf(spec), holds, () => ({
    sentence: `The members are ${membersText(spec)}. ${latestText(latestHeartbeats(answers, spec))}. With a lease length of ${length}, leaseUntil returns ${until}.`,
    expected: [...new Set(allowed)]
      .map((end) => (end === null ? "null" : `${end} (${end - length} + ${length})`))
      .join(" or "),
    ...(!isTooLong && {
      why: "While enough members refuse other candidates, nobody else can be elected. A lease that ends earlier turns away reads that the leader could have served.",
    }),
  }));
}

function ends(specs: readonly QuorumSpec[], count: number): Run<LeaseCalls> {
  const rule = ruleOf(specs[0]!);
  return generated<LeaseCalls, Heartbeats, Time>({
    labels: defaultOrigin,
    inputs: heartbeats(specs),
    count,
    large: [
      {
        quorums: specs[0]!,
        terms: allTerms[0]!,
        origin: null,
        replies: specs[0]!.acceptors.map((_, node) => ({ node, beat: 1, delay: 5_000 })),
        padding: 130,
      },
      // Each member answers two heartbeats, which lie on either side of 2³² µs, and then more than 2³¹ µs apart.
      ...[1, 300_000].map((later) => ({
        quorums: specs[0]!,
        terms: allTerms[0]!,
        origin: 2 ** 32 - 5_000,
        replies: [0, later].flatMap((beat) =>
          specs[0]!.acceptors.map((_, node) => ({ node, beat, delay: 5_000 })),
        ),
        padding: 0,
      })),
    ],
    faults: { leaseUntil: rule, leaseLength: rule, leaseFrom: rule },
    play: (module, input, trial, fallback) =>
      checkEnd(module, answersOf(input, fallback), input.quorums, input.terms, trial),
  })(rule);
}

export const endWithMajorities = ends(majorities, 300);
export const endWithOtherQuorums = ends(flexibleQuorums, 300);
