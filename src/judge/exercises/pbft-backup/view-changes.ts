/** Valid view changes from a quorum, and what a new view has to order after them (Castro and Liskov, section 4.4). */
import * as fc from "fast-check";
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { nodes, sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { backupsIn, labels, orderText, rotated, type Batch } from "./messages.ts";
import {
  primaryOf,
  reference,
  type Certificate,
  type PbftBackupModule,
  type ViewChange,
} from "./reference.ts";

/** A certificate: the position of its sender, its distance from the latest stable checkpoint, and how many views old it is. */
type Claim = readonly [sender: number, offset: number, age: number];

export interface Quorum {
  readonly faults: number;
  readonly view: number;
  /** The latest stable checkpoint. One sender has it, and the others are up to twice `lag` behind. */
  readonly stable: number;
  readonly lag: number;
  /** Whether all 3f + 1 replicas send a view change, instead of 2f + 1. */
  readonly isFull: boolean;
  /** Selects the senders, their order, and the backups in their certificates. */
  readonly rotation: number;
  readonly claims: readonly Claim[];
  /** Whether the same batch is ordered at several sequence numbers. */
  readonly isRepeated: boolean;
  /** The batch that prepares in each view, as a cycle. */
  readonly batchByView: readonly number[];
  /** The certificates of this age name all 3f backups, so that the number of backups says nothing about the view. */
  readonly unanimousAge?: number;
}

/** Three consecutive views have different batches, or any two of them have the same one. */
const batchCycles = [
  [0, 1, 2],
  [0, 1, 0],
  [0, 0, 1],
  [0, 1, 1],
];

export const quorumInputs: fc.Arbitrary<Quorum> = fc.record({
  faults: fc.constantFrom(1, 1, 2, 3),
  view: fc.constantFrom(1, 2, 4, 5, 7, 11),
  stable: fc.constantFrom(0, 8, 10),
  lag: fc.constantFrom(0, 1, 3),
  isFull: fc.boolean(),
  rotation: fc.nat(5),
  claims: fc.array(
    fc.tuple(
      fc.constantFrom(0, 1, 2, -1),
      fc.constantFrom(1, 1, 1, 2, 3, 5, 0, -1),
      fc.constantFrom(1, 2, 3, 4),
    ),
    {
      maxLength: 5,
      size: "max",
    },
  ),
  isRepeated: fc.boolean(),
  batchByView: fc.constantFrom(...batchCycles),
});

export const quorum = (claims: readonly Claim[], fields: Partial<Quorum> = {}): Quorum => ({
  faults: 1,
  view: 1,
  stable: 0,
  lag: 0,
  isFull: false,
  rotation: 0,
  claims,
  isRepeated: false,
  batchByView: batchCycles[0]!,
  ...fields,
});

// prettier-ignore
export const quorumExamples: readonly Quorum[] = [
  quorum([]),
  quorum([], { stable: 8, lag: 1 }),
  ...[0, 1, 2].flatMap((sender) => [
    quorum([[sender, 1, 1]]),
    quorum([[sender, 3, 1]]),
    quorum([[sender, 0, 1]], { stable: 8, lag: 3 }),
    quorum([[sender, -1, 1], [sender, 1, 1]], { stable: 10, lag: 3, rotation: sender }),
    // One report from view 10 against two from view 9, and one from view 1 against two from view 0.
    ...[11, 2].map((view) => quorum([0, 1, 2].map((one) => [one, 1, one === sender ? 1 : 2]), { view })),
  ]),
  quorum([[-1, 1, 1]], { isFull: true }),
  quorum([[0, 1, 1], [0, 2, 1], [0, 3, 1], [0, 4, 1], [1, 40, 1]], { isRepeated: true }),
];

/**
 * One report against two older ones, where either side has more backups, or where the later view and the latest checkpoint
 * overflow.
 */
export const rareQuorums: readonly Quorum[] = [
  { view: 2, unanimousAge: 1 },
  { view: 2, unanimousAge: 2 },
  { view: 1_001, stable: 1_000, lag: 1, faults: 2 },
  { view: 2 ** 32 + 1, stable: 2 ** 16, lag: 1, faults: 2 },
  { view: 2 ** 32, stable: 2 ** 16 - 1, lag: 1 },
].flatMap((fields) =>
  nodes(3).map((latest) =>
    quorum(
      nodes(3).map((sender) => [sender, 1, sender === latest ? 1 : 2]),
      fields,
    ),
  ),
);

export function viewChangesOf(input: Quorum, batches: readonly Batch[]): readonly ViewChange[] {
  const { faults, view, lag, rotation, claims, batchByView } = input;
  const others = rotated(backupsIn(view, faults), rotation).slice(0, input.isFull ? 3 * faults : 2 * faults);
  const senders = rotated([primaryOf(view, faults), ...others], rotation);
  function certificate([, offset, age]: Claim): Certificate {
    const [earlier, sequence] = [Math.max(0, view - age), input.stable + offset];
    // Only one digest can prepare for each view and sequence number.
    const batch = batchByView[earlier % batchByView.length]!;
    const digest = digestOf(batches[(batch + (input.isRepeated ? 0 : sequence)) % batches.length]!);
    const size = age === input.unanimousAge ? 3 * faults : 2 * faults + (rotation % 2);
    const backups = rotated(backupsIn(earlier, faults), rotation + age).slice(0, size);
    return { view: earlier, sequence, digest, backups: backups.toSorted((a, b) => a - b) };
  }
  return senders.map((replica, nth) => {
    const stable =
      nth === (2 * rotation + 1) % senders.length
        ? input.stable
        : Math.max(0, input.stable - lag * [1, 1, 2, 0][(nth * rotation) % 4]!);
    const own = claims.filter(
      ([sender, offset]) => nodes(senders.length).at(sender) === nth && input.stable + offset > stable,
    );
    const prepared = [...new Map(own.map((claim) => [claim[1], certificate(claim)])).values()];
    return { view, replica, stable, prepared: prepared.sort((a, b) => a.sequence - b.sequence) };
  });
}

/** Three reports for one sequence number, with every combination of views. */
const contests = batchCycles.flatMap((batchByView) =>
  nodes(27).map((code) =>
    quorum(
      nodes(3).map((sender) => [sender, 1, 1 + (Math.floor(code / 3 ** sender) % 3)]),
      { view: 3, batchByView },
    ),
  ),
);

export const orders = generated<PbftBackupModule, Quorum, readonly Batch[]>({
  labels,
  examples: [...quorumExamples, ...contests],
  inputs: quorumInputs,
  count: 160,
  large: [...rareQuorums, quorum([[0, 130, 1]])],
  faults: { ordersOf: "orders" },
  play(module, input, trial, batches) {
    const viewChanges = viewChangesOf(input, batches);
    const wanted = reference.ordersOf(viewChanges);
    const got = module.ordersOf(viewChanges);
    const nth = [...wanted, undefined].findIndex((order, index) => !sameData(order, got[index]));
    const reportsAt = (sequence = 0): readonly Certificate[] =>
      viewChanges.flatMap(({ prepared }) => prepared).filter((one) => one.sequence === sequence);
    const deciding = nth === -1 ? wanted : wanted.slice(nth, nth + 1);
    const isContested = deciding.some(
      ({ sequence }) => new Set(reportsAt(sequence).map(({ digest }) => digest)).size > 1,
    );
    const rule = wanted.length === 0 ? "orders nothing" : isContested ? "orders the latest" : "orders";
    trial.check(rule, nth === -1, () => {
      const { sequence } = wanted[nth] ?? got[nth]!;
      const reported = reportsAt(sequence).map(({ view, digest }) => `digest "${digest}" in view ${view}`);
      return {
        sentence: `The latest stable checkpoint in the view changes is ${input.stable}, and for sequence number ${sequence} they report ${reported.join(" and ") || "nothing"}. As order ${nth + 1}, ordersOf returns ${orderText(got[nth])}.`,
        expected: `${orderText(wanted[nth])} as order ${nth + 1} (of ${wanted.length} in all)`,
      };
    });
  },
});
