/** What a log proves: *prepared* and *committed-local* (Castro and Liskov, section 4.2). */
import * as fc from "fast-check";
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { createRandom, nodes, type NodeId } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { backupsIn, evidenceText, labels, prePrepare, rotated, votes, type Batch } from "./messages.ts";
import {
  backupsOf,
  isOrdered,
  primaryOf,
  reference,
  senders,
  votesFor,
  type Log,
  type Ordering,
  type PbftBackupModule,
  type Vote,
} from "./reference.ts";

/**
 * Which votes a log contains. In `one short` and all later cases, the quorum lacks one vote, and the later cases put a near miss
 * in its place, such as a duplicate or a vote for another digest.
 */
export const tallies = [
  "enough",
  "all",
  "none",
  "one short",
  "duplicate",
  "primary",
  "other digest",
  "next view",
  "earlier view",
  "same primary",
  "other sequence",
] as const;
export type Tally = (typeof tallies)[number];

/**
 * How a vote can differ from the ordering in question. `swapped` exchanges the view and the sequence number, which catches
 * concatenated keys: 11 and 1 give the same string in either order.
 */
const deviations = ["none", "digest", "view", "sequence", "swapped"] as const;

/** Only fixed inputs use these deviations, which vanish if the number is cut to 16 bits. */
const farDeviations = ["far view", "far sequence"] as const;

/** A further vote, from the primary, from a replica that has already voted, or from the one that completes the quorum. */
interface Stray {
  readonly kind: Vote["kind"];
  readonly sender: "primary" | "first" | "last";
  readonly deviation: (typeof deviations | typeof farDeviations)[number];
}

const straysOf = (kind: Vote["kind"]): readonly Stray[] =>
  (["primary", "first", "last"] as const).flatMap((sender) =>
    deviations.map((deviation) => ({ kind, sender, deviation })),
  );

export const strays = fc.array(fc.constantFrom(...straysOf("prepare"), ...straysOf("commit")), {
  maxLength: 3,
});

/** Order 0 leaves the messages as they are, 1 reverses them, and any other shuffles them. */
export const arranged = (log: Log, order: number): Log =>
  order === 0 ? log : order === 1 ? log.toReversed() : createRandom(order, "log").shuffle(log);

/** The messages for one view and sequence number. */
export interface Slot {
  readonly view: number;
  readonly sequence: number;
  readonly batch: number;
  readonly prePrepare: (typeof prePrepareStates)[number];
  readonly prepares: Tally;
  readonly commits: Tally;
  readonly strays: readonly Stray[];
  /** Selects the replicas that vote. */
  readonly rotation: number;
}

export const prePrepareStates = [
  "present",
  "twice",
  "missing",
  "other digest",
  "other view",
  "other sequence",
] as const;

function tallied(
  kind: Vote["kind"],
  tally: Tally,
  ordering: Ordering,
  {
    faults,
    rotation,
    other,
    extra,
  }: { faults: number; rotation: number; other: Batch; extra: readonly Stray[] },
): Log {
  const { view, sequence } = ordering;
  const replicas = rotated(kind === "prepare" ? backupsIn(view, faults) : nodes(3 * faults + 1), rotation);
  const needed = kind === "prepare" ? 2 * faults : 2 * faults + 1;
  const short = votes(kind, ordering, replicas.slice(0, needed - 1));
  const plus = (change: Partial<Ordering>, replica: NodeId = replicas[needed - 1]!): Log => [
    ...short,
    ...votes(kind, { ...ordering, ...change }, [replica]),
  ];
  const logs: Record<Tally, () => Log> = {
    enough: () => plus({}),
    all: () =>
      votes(kind, ordering, [
        primaryOf(view, faults),
        ...rotated(backupsIn(view, faults), rotation),
        replicas[0]!,
      ]),
    none: () => [],
    "one short": () => short,
    duplicate: () => plus({}, replicas[0]),
    primary: () => plus({}, primaryOf(view, faults)),
    "other digest": () => plus({ digest: digestOf(other) }),
    "next view": () => plus({ view: view + 1 }),
    "earlier view": () => plus({ view: Math.abs(view - 1) }),
    "same primary": () => plus({ view: view + 3 * faults + 1 }),
    "other sequence": () => plus({ sequence: sequence + 1 }),
  };
  const sendersBy = { primary: primaryOf(view, faults), first: replicas[0]!, last: replicas[needed - 1]! };
  const changes: Record<Stray["deviation"], Partial<Ordering>> = {
    none: {},
    digest: { digest: digestOf(other) },
    view: { view: view + 1 },
    sequence: { sequence: sequence + 1 },
    swapped: { view: sequence, sequence: Math.max(1, view) },
    "far view": { view: view + 2 ** 16 },
    "far sequence": { sequence: sequence + 2 ** 16 },
  };
  return [
    ...logs[tally](),
    ...extra
      .filter((one) => one.kind === kind)
      .flatMap(({ sender, deviation }) =>
        votes(kind, { ...ordering, ...changes[deviation] }, [sendersBy[sender]]),
      ),
  ];
}

export function logOf(slot: Slot, faults: number, batches: readonly Batch[]): Log {
  const { view, sequence, rotation, strays: extra } = slot;
  const [batch, other] = rotated(batches, slot.batch) as [Batch, Batch];
  const ordered = prePrepare(view, sequence, batch, faults);
  const accepted = {
    present: [ordered],
    twice: [ordered, ordered],
    missing: [],
    "other digest": [prePrepare(view, sequence, other, faults)],
    "other view": [prePrepare(Math.abs(view - 1), sequence, batch, faults)],
    "other sequence": [prePrepare(view, sequence + 1, batch, faults)],
  }[slot.prePrepare];
  return [
    ...accepted,
    ...tallied("prepare", slot.prepares, ordered, { faults, rotation, other, extra }),
    ...tallied("commit", slot.commits, ordered, { faults, rotation: 2 * rotation, other, extra }),
  ];
}

export const slot = (fields: Partial<Slot>): Slot => ({
  view: 0,
  sequence: 1,
  batch: 0,
  prePrepare: "present",
  prepares: "enough",
  commits: "none",
  strays: [],
  rotation: 0,
  ...fields,
});

export const tally = fc.oneof(
  { withCrossShrink: true },
  fc.constantFrom<Tally>("enough", "enough", "all"),
  fc.constantFrom(...tallies),
);

interface Input {
  readonly faults: number;
  readonly slot: Slot;
  /** Whether the log also has complete slots next to this one. */
  readonly hasNeighbours: boolean;
  readonly order: number;
}

const variations: readonly Partial<Slot>[] = [
  ...tallies.flatMap((one) => [
    { prepares: one },
    { commits: one },
    { prepares: one, commits: "all" as const },
  ]),
  { prepares: "one short", commits: "enough" },
  { prepares: "all", commits: "one short" },
  ...prePrepareStates.map((one) => ({ prePrepare: one, commits: "enough" as const })),
];

/** With f = 1: every stray vote before and after a bare quorum, and pairs of them in place of its last vote. */
const strayInputs = (["prepare", "commit"] as const).flatMap((kind) => {
  const input = (count: Tally, extra: readonly Stray[], order = 0): Input => ({
    faults: 1,
    slot: slot({ view: 11, [kind === "prepare" ? "prepares" : "commits"]: count, strays: extra }),
    hasNeighbours: false,
    order,
  });
  return straysOf(kind).flatMap((one, nth, all) => [
    ...[0, 1].map((order) => input("enough", [one], order)),
    ...all
      .slice(nth)
      .filter((other) => one.deviation === "none" || other.deviation === "none" || one === other)
      .map((other) => input("one short", [one, other])),
  ]);
});

export const quorums = generated<PbftBackupModule, Input, readonly Batch[]>({
  labels,
  examples: [
    [1, 0],
    [2, 5],
    [3, 13],
  ]
    .flatMap(([faults, view]) =>
      variations.map((one) => ({
        faults: faults!,
        slot: slot({ view: view!, ...one }),
        hasNeighbours: false,
        order: 0,
      })),
    )
    .concat(strayInputs),
  inputs: fc.record({
    faults: fc.constantFrom(1, 1, 2, 3),
    slot: fc.record({
      view: fc.constantFrom(0, 1, 3, 4, 7, 10, 11),
      sequence: fc.constantFrom(1, 2, 10, 11),
      batch: fc.nat(1),
      prePrepare: fc.constantFrom<Slot["prePrepare"]>(
        "present",
        "present",
        "present",
        "present",
        "present",
        ...prePrepareStates,
      ),
      prepares: tally,
      commits: fc.oneof(
        { withCrossShrink: true },
        { arbitrary: fc.constant<Tally>("none"), weight: 1 },
        { arbitrary: tally, weight: 9 },
      ),
      strays,
      rotation: fc.nat(6),
    }),
    hasNeighbours: fc.boolean(),
    order: fc.nat(4),
  }),
  count: 130,
  large: (["prepare", "commit"] as const).flatMap((kind) =>
    farDeviations.map((deviation) => ({
      faults: 1,
      slot: slot({
        [kind === "prepare" ? "prepares" : "commits"]: "one short",
        strays: [{ kind, sender: "last", deviation }],
      }),
      hasNeighbours: false,
      order: 0,
    })),
  ),
  faults: { isPrepared: "prepared", isCommittedLocal: "committed" },
  play(module, input, trial, batches) {
    const { faults } = input;
    const { view, sequence, batch } = input.slot;
    const next = (fields: Partial<Slot>): Slot =>
      slot({ view, sequence, batch, commits: "enough", ...fields });
    const slots = input.hasNeighbours
      ? [next({ view: view + 2, batch: batch + 1 }), input.slot, next({ sequence: sequence + 2 })]
      : [input.slot];
    const messages = slots.flatMap((one) => logOf(one, faults, batches));
    const log = arranged(messages, input.order);
    const ordering = { view, sequence, digest: digestOf(batches[batch]!) };
    const ask = (call: "isPrepared" | "isCommittedLocal", rule: string, wanted: boolean): boolean =>
      trial.probe(() =>
        trial.check(rule, module[call](log, ordering, faults) === wanted, () => ({
          sentence: `With f = ${faults}, ${evidenceText(log, ordering, faults)}. ${call} returns ${!wanted}.`,
          expected: String(wanted),
        })),
      );
    const isPrepared = reference.isPrepared(log, ordering, faults);
    const hasCommits = senders(votesFor(log, "commit", ordering)).length > 2 * faults;
    const missing =
      isOrdered(log, ordering) || backupsOf(log, ordering, faults).length < 2 * faults
        ? "too few prepares"
        : "no pre-prepare";
    const isCorrect = ask("isPrepared", isPrepared ? "prepared" : missing, isPrepared);
    const rule = hasCommits ? (isPrepared ? "committed" : "not prepared") : "too few commits";
    // A wrong `isPrepared` should not cost the checks of its caller as well.
    if (isCorrect) ask("isCommittedLocal", rule, isPrepared && hasCommits);
  },
});
