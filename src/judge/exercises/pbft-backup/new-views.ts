/** Which new views a backup enters (Castro and Liskov, section 4.4). Each input is a correct new view after up to three edits. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { labels, orderText, replicasText, type Batch } from "./messages.ts";
import { edits, smallEdits, withViewChanges, type Edit } from "./new-view-edits.ts";
import {
  primaryOf,
  reference,
  type Certificate,
  type NewView,
  type PbftBackupModule,
  type ViewChange,
} from "./reference.ts";
import {
  quorum,
  quorumExamples,
  quorumInputs,
  rareQuorums,
  viewChangesOf,
  type Quorum,
} from "./view-changes.ts";

const distinct = (replicas: readonly number[]): readonly number[] => [...new Set(replicas)];

const bySequence = <Item extends { readonly sequence: number }>(items: readonly Item[]): readonly Item[] =>
  items.toSorted((a, b) => a.sequence - b.sequence);

const properBackups = ({ view, backups }: Certificate, faults: number): readonly number[] =>
  distinct(backups).filter((backup) => backup !== primaryOf(view, faults));

const sendersFor = ({ view, viewChanges }: NewView): readonly number[] =>
  distinct(viewChanges.filter((one) => one.view === view).map(({ replica }) => replica));

function flawIn(one: Certificate, sender: ViewChange, view: number, faults: number): string | null {
  if (one.view >= view) return "is not from an earlier view";
  if (one.sequence <= sender.stable) return `is not above that replica's stable checkpoint, ${sender.stable}`;
  if (sender.prepared.filter(({ sequence }) => sequence === one.sequence).length > 1)
    return "is not its only one for that number";
  return properBackups(one, faults).length < 2 * faults
    ? `names fewer than 2f different backups (replica ${primaryOf(one.view, faults)} is the primary of its view)`
    : null;
}

/** The rule that forbids the new view, and why; null if it meets all conditions. */
function objectionTo(newView: NewView, faults: number): readonly [rule: string, reason: string] | null {
  const { view, viewChanges } = newView;
  const primary = primaryOf(view, faults);
  if (newView.replica !== primary) return ["no quorum", `the primary of that view is replica ${primary}`];
  const senders = sendersFor(newView);
  if (senders.length <= 2 * faults)
    return [
      "no quorum",
      `it has view changes for this view from ${replicasText(senders)}, and it takes ${2 * faults + 1} different replicas`,
    ];
  for (const sender of viewChanges) {
    for (const one of sender.prepared) {
      const flaw = flawIn(one, sender, view, faults);
      if (flaw === null) continue;
      return [
        "invalid certificate",
        `the certificate of replica ${sender.replica} for sequence number ${one.sequence} (view ${one.view}, backups [${one.backups.join(", ")}]) ${flaw}`,
      ];
    }
  }
  const [due, orders] = [reference.ordersOf(viewChanges), bySequence(newView.orders)];
  const nth = [...due, undefined].findIndex((order, index) => !sameData(order, orders[index]));
  if (nth === -1) return null;
  return [
    "wrong orders",
    `it has ${orderText(orders[nth])} as order ${nth + 1} by sequence number, where its view changes call for ${orderText(due[nth])}`,
  ];
}

/**
 * Whether the new view has a form that no correct primary sends, such as unsorted orders or a repeated sender. The contract lets
 * a backup reject it even if it meets all conditions.
 */
function isIrregular(newView: NewView, faults: number): boolean {
  const { replica, viewChanges, orders } = newView;
  const senders = sendersFor(newView);
  return (
    !senders.includes(replica) ||
    senders.length < viewChanges.length ||
    !sameData(orders, bySequence(orders)) ||
    viewChanges.some(
      ({ prepared }) =>
        !sameData(prepared, bySequence(prepared)) ||
        prepared.some((one) => properBackups(one, faults).length < one.backups.length),
    )
  );
}

/** Valid certificates for two digests at one view and sequence number would take more than f faulty replicas. */
function isImpossible({ view, viewChanges }: NewView, faults: number): boolean {
  const valid = viewChanges.flatMap((sender) =>
    sender.prepared.filter((one) => flawIn(one, sender, view, faults) === null),
  );
  return valid.some((a) =>
    valid.some((b) => a.view === b.view && a.sequence === b.sequence && a.digest !== b.digest),
  );
}

interface Input {
  readonly quorum: Quorum;
  readonly steps: readonly { readonly edit: Edit; readonly target: number }[];
}

/** Every replica reports three certificates, so that a flaw can hide at the start, in the middle or at the end. */
const crowded = quorum(
  [0, 1, 2, -1].flatMap((sender) => [1, 2, 4].map((offset) => [sender, offset, 1 + (offset % 2)] as const)),
  { view: 7, stable: 8, lag: 1, isFull: true },
);

/** Every edit is applied at each of these places. Among the orders, they include a null request at the start and in the middle. */
const placements: readonly (readonly [Quorum, target: number])[] = [
  [quorum([[1, 1, 1]]), 0],
  ...[0, 1].map((target) => [quorum([[0, 2, 1]], { faults: 2, view: 11, stable: 8 }), target] as const),
  ...[0, 2, 4, -1].map((target) => [crowded, target] as const),
];

const small = quorum([[1, 1, 1]], { view: 2, stable: 8 });

/**
 * New views for this view number list the keys of their orders as `{ digest, sequence }`, which catches solutions that compare
 * orders as JSON text.
 */
const reorderedView = 5;

export const newViews = generated<PbftBackupModule, Input, readonly Batch[]>({
  labels,
  examples: [
    ...[...quorumExamples, crowded].map((one) => ({ quorum: one, steps: [] })),
    ...placements.flatMap(([one, target]) =>
      edits.map((edit) => ({ quorum: one, steps: [{ edit, target }] })),
    ),
    ...smallEdits.map((edit) => ({ quorum: small, steps: [{ edit, target: 0 }] })),
  ],
  inputs: fc.record({
    quorum: quorumInputs,
    steps: fc.array(fc.record({ edit: fc.constantFrom(...edits), target: fc.constantFrom(0, 1, 2, -1) }), {
      maxLength: 3,
    }),
  }),
  count: 350,
  large: rareQuorums.map((one) => ({ quorum: one, steps: [] })),
  faults: { isJustified: "enters" },
  play(module, input, trial, batches) {
    const { faults, view } = input.quorum;
    const bare = { view, replica: primaryOf(view, faults), viewChanges: [], orders: [] };
    const newView = input.steps
      .toSorted((a, b) => edits.indexOf(a.edit) - edits.indexOf(b.edit))
      .reduce(
        (current, { edit, target }) => edit(current, faults, target),
        withViewChanges(bare, viewChangesOf(input.quorum, batches)),
      );
    const objection = objectionTo(newView, faults);
    if (isImpossible(newView, faults) || (objection === null && isIrregular(newView, faults))) return;
    const isReordered = view === reorderedView && newView.orders.length > 0;
    const orders = isReordered
      ? newView.orders.map(({ sequence, digest }) => ({ digest, sequence }))
      : newView.orders;
    const isEntered = module.isJustified({ ...newView, orders }, faults);
    const reason = (): string =>
      objection?.[1] ??
      `that is its primary, it has valid view changes from ${replicasText(sendersFor(newView))}, and its orders follow from them` +
        (isReordered ? " (the order of the keys in an object has no meaning)" : "");
    trial.check(objection?.[0] ?? "enters", isEntered === (objection === null), () => ({
      sentence: `With f = ${faults}, the backup ${isEntered ? "accepts" : "rejects"} a new view ${view} from replica ${newView.replica}, although ${reason()}.`,
      expected: String(!isEntered),
    }));
  },
});
