/** The schedules of the runs in which a proposer is judged. Acceptors, ballots and values are given by position. */
import * as fc from "fast-check";
import { nodes, type NodeId, type Random } from "../../../protocols/core/index.ts";
import { product, ballotsOf, valueLabels } from "../../core/labels.ts";
import type { Proposal } from "./acceptors.ts";
import { majorityOf, quorumSystems } from "./quorums.ts";

export type Step =
  /** A correct proposer runs a ballot above all promises, and its accept reaches `voters`. */
  | { readonly kind: "rival"; readonly proposal: number; readonly voters: readonly number[] | "quorum" }
  /** The prepare of a higher ballot reaches a single acceptor. */
  | { readonly kind: "preempt"; readonly acceptor: number }
  /**
   * `start` delivers a request, or fires the timer if the proposer already has a task. `lead` does the same, and if an acceptor
   * refuses the new ballot, delivers that nack and fires the timer again.
   */
  | { readonly kind: "start" | "lead" | "request" | "timer" | "learned" | "crash" }
  /** From now on the steps concern the other one of the solution's two proposers. */
  | { readonly kind: "switch" }
  | Replies;

export interface Replies {
  readonly kind: "replies";
  readonly from: readonly number[];
  /** Which of the proposer's ballots the replies answer: 0 is the latest, 1 the one before, and so on. */
  readonly age: number;
  /**
   * If true, the acceptors answer a duplicate of the prepare now. Otherwise, the replies are those from when it was first sent.
   */
  readonly isFresh: boolean;
  /** The acceptors that a resulting accept reaches. */
  readonly voters: readonly number[] | "all";
}

export interface Schedule {
  readonly quorums: number;
  readonly family: number;
  readonly steps: readonly Step[];
}

export interface Family {
  /** The ids of the solution's two proposers. */
  readonly proposers: readonly NodeId[];
  /** The values that clients request, in turn. */
  readonly requests: readonly string[];
  /** What the rivals would like to propose, in ascending order. */
  readonly rivals: readonly Proposal[];
}

export interface Labels {
  readonly families: readonly Family[];
}

export function labels(random: Random): Labels {
  const [a, b, c, d, e, f] = valueLabels(random) as [string, string, string, string, string, string];
  const family = (proposers: NodeId[], own: string[], ballots: string, values: string[]): Family => ({
    proposers,
    requests: [...own, "pumps", "buses"],
    rivals: ballotsOf(ballots).map((ballot, nth) => ({ ballot, value: values[nth]! })),
  });
  return {
    families: [
      family([3, 4], [f], "1:1 1:2 1:5 2:1 3:6", [a, b, c, d, e]),
      // Round 0, node 0 and "" are all falsy. These proposers are acceptors too.
      family([1, 2], [f], "0:0 0:5 1:0 2:7 3:0", [a, "", b, d, c]),
      // As text, 9 sorts after 10; as decimal numbers, 9.1 and 9.10 are equal.
      family([0, 3], [""], "9:1 9:9 9:10 10:2 100:1", [e, d, c, b, a]),
      // These defeat packing the round and the node into one number, and the last round is a timestamp.
      family([12, 3], [f], "1:99 1:226 2:0 2147483647:1001 1700000000000:2", [b, a, d, c, e]),
      // Different ballots and different requests have the same value.
      family([3, 4], [f, f], "1:1 1:2 1:5 2:1 3:6", [f, b, f, b, a]),
    ],
  };
}

const voters = fc.array(fc.nat(5), { maxLength: 2 });

const freeSchedules: fc.Arbitrary<Schedule> = fc.record({
  quorums: fc.nat(majorityOf.many - 1),
  family: fc.nat(4),
  steps: fc.array(
    fc.oneof(
      { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom("start", "lead") }) },
      {
        weight: 3,
        arbitrary: fc.record({
          kind: fc.constant("rival"),
          proposal: fc.nat(4),
          voters: fc.oneof(voters, fc.constant("quorum")),
        }),
      },
      { weight: 1, arbitrary: fc.record({ kind: fc.constant("preempt"), acceptor: fc.nat(5) }) },
      {
        weight: 6,
        arbitrary: fc.record({
          kind: fc.constant("replies"),
          from: fc.array(fc.nat(5), { minLength: 1, maxLength: 6 }),
          age: fc.constantFrom(0, 0, 0, 1, 2),
          isFresh: fc.boolean(),
          voters: fc.oneof(fc.constant("all"), voters),
        }),
      },
      {
        weight: 2,
        arbitrary: fc.record({ kind: fc.constantFrom("request", "timer", "learned", "crash", "switch") }),
      },
    ),
    { maxLength: 20, size: "max" },
  ),
});

const [start, lead, request, timer, learned, crash, other] = (
  ["start", "lead", "request", "timer", "learned", "crash", "switch"] as const
).map((kind) => ({ kind })) as [Step, Step, Step, Step, Step, Step, Step];

const rival = (proposal: number, voters: readonly number[] | "quorum" = "quorum"): Step => ({
  kind: "rival",
  proposal,
  voters,
});

const replies = (from: readonly number[], more: Partial<Replies> = {}): Step => ({
  kind: "replies",
  from,
  age: 0,
  isFresh: false,
  voters: "all",
  ...more,
});

const nacks = (from: readonly number[], age = 0): Step => replies(from, { age, isFresh: true });
const all = replies([0, 1, 2]);
const stale = replies([0, 1, 2], { age: 1 });

const run = (steps: readonly Step[], family = 0, quorums = majorityOf.three): Schedule => ({
  quorums,
  family,
  steps,
});

const bothOrders = [
  [0, 1],
  [1, 0],
];

/** Every way to interrupt a proposer, in each of its phases, followed by every way to continue. */
const interruptions = [
  [start],
  [start, replies([1])],
  [start, all],
  [start, rival(2, []), nacks([0])],
].flatMap((phase) =>
  [[], [request], [timer], [learned], [crash], [rival(2), nacks([1])], [other, start]].flatMap((event) =>
    [[all], [timer, replies([0]), stale, all], [request, stale, all], [rival(4), nacks([1]), start, all]].map(
      (ending) => run([...phase, ...event, ...ending]),
    ),
  ),
);

/** How far an attempt gets: which promises arrive, and which acceptors its accept reaches. */
const progress: readonly (readonly Step[])[] = [
  [],
  [replies([2])],
  [replies([0, 1], { voters: [] })],
  [replies([0, 1], { voters: [0] })],
  [replies([2, 0], { voters: [] })],
  [replies([0, 1])],
];

const preempt: Step = { kind: "preempt", acceptor: 2 };

/** How an attempt ends and the next one starts. */
const restarts: readonly (readonly Step[])[] = [
  [timer],
  [preempt, nacks([2]), timer],
  [preempt, nacks([2]), replies([2], { age: 1 }), timer],
  [rival(0, [1]), timer],
  [rival(4), nacks([1]), all, timer],
  [crash, request],
  [learned, request],
  [learned, preempt, nacks([2]), request],
];

/** A quorum answers the current ballot, and replies to the previous one arrive before or among its promises. */
const completions: readonly (readonly Step[])[] = [
  [replies([0, 1])],
  [replies([2, 1])],
  [replies([2, 0], { age: 1 }), replies([1, 0])],
  [replies([1]), replies([2, 1], { age: 1 }), replies([0])],
  [replies([2]), replies([2], { age: 1 }), nacks([0], 1), replies([2, 0])],
];

/** Only acceptor 2 knows of a rival's proposal, so two attempts can hear different reports. Nothing may leak between them. */
const twoAttempts = product(progress, restarts, completions).map((parts) =>
  run([rival(3, [2]), lead, ...parts.flat()]),
);

const oneOf = (parts: readonly (readonly Step[])[]) => fc.constantFrom(...parts);

/** Up to four attempts in a row. Free schedules rarely get that far. */
const chainedAttempts: fc.Arbitrary<Schedule> = fc
  .tuple(
    fc.nat(4),
    fc.nat(4),
    fc.array(fc.tuple(oneOf([...progress, ...completions]), oneOf(restarts)), { minLength: 1, maxLength: 3 }),
    oneOf(completions),
  )
  .map(([family, first, attempts, last]) =>
    run([rival(first, [2]), lead, ...attempts.flat(2), ...last], family),
  );

export const schedules: fc.Arbitrary<Schedule> = fc.oneof(
  { weight: 2, arbitrary: freeSchedules },
  { weight: 1, arbitrary: chainedAttempts },
);

/** Runs that test how promises are counted in each quorum system. In most, the acceptors that answer last have chosen a value. */
const countings = quorumSystems.flatMap(({ spec }, quorums) => {
  const order = nodes(spec.acceptors.length);
  const scattered = order.toSorted((a, b) => (a % 2) - (b % 2) || b - a);
  return [
    [start, replies(scattered)],
    [rival(0, [0]), rival(1), lead, replies(order.flatMap((node) => [node, node]))],
    [rival(0), lead, replies([0, 1, 0, 1, 0, 1])],
  ].map((steps) => run(steps, 0, quorums));
});

/** Each rival's ballot, alone and against every lower one, in reports and in nacks. */
const comparisons = nodes(4).flatMap((family) =>
  nodes(5).flatMap((high) =>
    bothOrders.flatMap((order) => [
      run([rival(high), lead, replies(order)], family),
      ...nodes(5)
        .slice(0, high)
        .map((low) => run([rival(low, [0]), rival(high), lead, replies(order)], family)),
      ...nodes(5)
        .slice(0, high)
        .slice(-2)
        .map((low) => run([start, rival(low, [0]), rival(high, []), nacks(order), timer], family)),
    ]),
  ),
);

/** Three reports in every order, of which any two may have the same value. */
const threeReports = ["012", "021", "102", "120", "201", "210"].flatMap((order) => {
  const ending = [rival(2), lead, replies(Array.from(order, Number))];
  return [
    run([rival(0, [0, 1]), ...ending], 0, majorityOf.five),
    ...[0, 4].map((family) => run([rival(0, [0]), rival(1, [1]), ...ending], family, majorityOf.five)),
  ];
});

/** Runs in which the proposer's own earlier ballots or its nacks decide whether it is safe. */
const secondAttempts: readonly (readonly Step[])[] = [
  [start, rival(2), timer, stale, all],
  [start, replies([1]), rival(2), timer, replies([0]), all],
  [start, timer, rival(4, []), nacks([0], 1), all, timer],
  [start, timer, all, rival(4, []), nacks([0], 1), nacks([0]), timer],
  [start, timer, all, crash, request, stale, all],
  [start, timer, rival(4), nacks([0], 1), all],
  [rival(0, [2]), start, replies([0, 1]), timer, replies([2, 0], { age: 1 })],
  [rival(2, [2]), lead, replies([0, 1]), replies([0], { age: 1 }), timer, replies([2, 0], { age: 1 })],
  [rival(0), start, { kind: "preempt", acceptor: 1 }, replies([0]), nacks([1])],
  [start, other, start, all, other, all],
  [rival(0, [2]), lead, all, all],
  [rival(0, [0]), lead, replies([1, 2], { voters: [1, 2] }), lead, all],
  [rival(0, [0]), lead, replies([0]), lead, replies([1, 2])],
  [start, replies([0, 1], { voters: [0] }), rival(2), lead, all],
];

export const examples: readonly Schedule[] = [
  run([rival(0), start, all]),
  ...countings,
  ...secondAttempts.map((steps) => run(steps)),
  ...interruptions,
  ...comparisons,
  ...threeReports,
  ...twoAttempts,
  ...nodes(5).map((family) => run([start, request, timer, all, learned, request, all], family)),
  run([start, ...nodes(24).flatMap(() => [rival(2, []), nacks([0]), timer])]),
  // The nack for the earlier ballot names the higher promise, and arrives first.
  run([start, timer, { kind: "preempt", acceptor: 0 }, preempt, nacks([2], 1), nacks([0]), timer]),
];
