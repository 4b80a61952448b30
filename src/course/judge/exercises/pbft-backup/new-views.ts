/** Which new views a backup enters (Castro and Liskov, section 4.4). Each input is a correct new view with at most one defect. */
import * as fc from "fast-check";
import { digestOf } from "../../../../protocols/byzantine/index.ts";
import { generated } from "../../generated.ts";
import { backupsIn, labels, orderText, replicasText, type Batch } from "./messages.ts";
import {
  primaryOf,
  reference,
  type Certificate,
  type NewView,
  type Order,
  type PbftBackupModule,
  type ViewChange,
} from "./reference.ts";
import { quorum, quorumExamples, quorumInputs, viewChangesOf, type Quorum } from "./view-changes.ts";

interface Flawed {
  readonly rule: string;
  readonly newView: NewView;
  readonly reason: string;
}

/** Returns null if the new view has nothing to apply it to. `target` selects an order, a sender or a certificate. */
type Defect = (newView: NewView, faults: number, target: number) => Flawed | null;

const at = <Item>(items: readonly Item[], target: number): Item | undefined =>
  items.at(target % items.length);

const withViewChanges = (newView: NewView, viewChanges: readonly ViewChange[]): NewView => ({
  ...newView,
  viewChanges,
  orders: reference.ordersOf(viewChanges),
});

const foreignDigest = digestOf(["forged"]);

const inOrders =
  (change: (orders: readonly Order[], nth: number, low: number) => readonly Order[]): Defect =>
  (newView, _, target) => {
    const due = newView.orders;
    const low = Math.max(...newView.viewChanges.map(({ stable }) => stable));
    const orders = change(due, at([...due.keys()], target) ?? -1, low);
    const nth = [...due, undefined].findIndex(
      (order, index) => orderText(order) !== orderText(orders[index]),
    );
    const reason = `it has ${orderText(orders[nth])} as order ${nth + 1}, where its view changes call for ${orderText(due[nth])}`;
    return nth === -1 ? null : { rule: "wrong orders", newView: { ...newView, orders }, reason };
  };

const inOrder = (change: (order: Order) => Partial<Order>): Defect =>
  inOrders((orders, nth) =>
    orders.map((order, index) => (index === nth ? { ...order, ...change(order) } : order)),
  );

/** Takes one view change out of a bare quorum, and may put something else in its place. */
const inQuorum =
  (replace: (lost: ViewChange, rest: readonly ViewChange[]) => readonly ViewChange[]): Defect =>
  (newView, faults, target) => {
    const backups = newView.viewChanges
      .filter(({ replica }) => replica !== newView.replica)
      .slice(0, 2 * faults);
    const lost = at(backups, target)!;
    const kept = newView.viewChanges.filter(
      (one) => one.replica === newView.replica || backups.includes(one),
    );
    const rest = kept.filter((one) => one !== lost);
    const viewChanges = kept.flatMap((one) => (one === lost ? replace(lost, rest) : [one]));
    const reason = `only ${replicasText(rest.map(({ replica }) => replica))} sent a view change for this view, and it takes ${2 * faults + 1}`;
    return { rule: "no quorum", newView: withViewChanges(newView, viewChanges), reason };
  };

type Forgery = (
  certificate: Certificate,
  sender: ViewChange,
  faults: number,
) => readonly Partial<Certificate>[];

const inCertificate =
  (flaw: string, forge: Forgery): Defect =>
  (newView, faults, target) => {
    const all = newView.viewChanges.flatMap((sender) =>
      sender.prepared.map((certificate) => ({ sender, certificate })),
    );
    const found = at(all, target);
    if (found === undefined) return null;
    const { sender, certificate } = found;
    const forged = forge(certificate, sender, faults).map((change) => ({ ...certificate, ...change }));
    const prepared = sender.prepared
      .flatMap((one) => (one === certificate ? forged : [one]))
      .sort((a, b) => a.sequence - b.sequence);
    const viewChanges = newView.viewChanges.map((one) => (one === sender ? { ...one, prepared } : one));
    const { view, sequence, backups } = forged[0]!;
    const reason = `the certificate of replica ${sender.replica} for sequence number ${sequence} (view ${view}, backups ${backups.join(", ")}) ${flaw}`;
    return { rule: "invalid certificate", newView: withViewChanges(newView, viewChanges), reason };
  };

const oneShort = ({ backups }: Certificate, faults: number): readonly number[] =>
  backups.slice(0, 2 * faults - 1);

const defects: readonly Defect[] = [
  inOrder(() => ({ digest: foreignDigest })),
  inOrder(({ digest }) => ({ digest: digest === null ? "" : null })),
  inOrder(({ sequence }) => ({ sequence: sequence + 7 })),
  inOrders((orders, nth) => orders.filter((_, index) => index !== nth)),
  inOrders((orders) => orders.filter(({ digest }) => digest !== null)),
  inOrders(() => []),
  inOrders((orders, nth) => orders.map((order, index) => (index === nth ? orders.at(nth - 1)! : order))),
  inOrders((orders) => orders.map((order, index) => ({ ...order, digest: orders.at(index - 1)!.digest }))),
  ...[foreignDigest, null].map((digest) =>
    inOrders((orders, _, low) => [...orders, { sequence: low + orders.length + 1, digest }]),
  ),
  inOrders((orders, _, low) => [{ sequence: low, digest: foreignDigest }, ...orders]),
  (newView, faults, target) => ({
    rule: "no quorum",
    newView: { ...newView, replica: at(backupsIn(newView.view, faults), target)! },
    reason: `the primary of that view is replica ${newView.replica}`,
  }),
  inQuorum(() => []),
  inQuorum((_, rest) => [rest[0]!]),
  inQuorum((_, rest) => [{ ...rest.at(-1)!, stable: 0, prepared: [] }]),
  inQuorum((lost) => [{ ...lost, view: lost.view + 1 }]),
  inQuorum((lost) => [{ ...lost, view: lost.view - 1, prepared: [] }]),
  inCertificate("has fewer than 2f backups", (one, _, faults) => [{ backups: oneShort(one, faults) }]),
  inCertificate("has fewer than 2f different backups", (one, _, faults) => [
    { backups: [one.backups[0]!, ...oneShort(one, faults)] },
  ]),
  inCertificate("counts the primary of its view as a backup", (one, _, faults) => [
    { backups: [...oneShort(one, faults), primaryOf(one.view, faults)].sort((a, b) => a - b) },
  ]),
  ...[0, 1].map((ahead) =>
    inCertificate("is not from an earlier view", (_, { view }, faults) => [
      { view: view + ahead, backups: backupsIn(view + ahead, faults) },
    ]),
  ),
  ...[0, 1].map((below) =>
    inCertificate("is not above that replica's stable checkpoint", (_, { stable }) => [
      { sequence: Math.max(0, stable - below) },
    ]),
  ),
  ...[{ digest: foreignDigest }, {}].map((twin) =>
    inCertificate("is not its only one for that number", () => [{}, twin]),
  ),
];

interface Input {
  readonly quorum: Quorum;
  readonly defect: Defect | null;
  readonly target: number;
}

/** Every replica reports three certificates, so that a defect can hide at the start, in the middle or at the end. */
const crowded = quorum(
  [0, 1, 2, -1].flatMap((sender) => [1, 2, 4].map((offset) => [sender, offset, 1 + (offset % 2)] as const)),
  { view: 7, stable: 8, lag: 1, isFull: true },
);

const placements: readonly (readonly [Quorum, target: number])[] = [
  [quorum([[1, 1, 1]]), 0],
  [quorum([[0, 2, 1]], { faults: 2, view: 11, stable: 8 }), 0],
  [crowded, 0],
  [crowded, 4],
  [crowded, -1],
];

/** The new views for this view spell their orders as `{ digest, sequence }`. Questions that differ in key order alone count as one. */
const reorderedView = 5;

export const newViews = generated<PbftBackupModule, Input, readonly Batch[]>({
  labels,
  examples: [
    ...[...quorumExamples, crowded].map((one) => ({ quorum: one, defect: null, target: 0 })),
    ...placements.flatMap(([one, target]) => defects.map((defect) => ({ quorum: one, defect, target }))),
  ],
  inputs: fc.record({
    quorum: quorumInputs,
    defect: fc.option(fc.constantFrom(...defects), { freq: 2 }),
    target: fc.constantFrom(0, 1, 2, -1),
  }),
  count: 130,
  faults: { isJustified: "enters" },
  play(module, input, trial, batches) {
    const { faults, view } = input.quorum;
    const bare = { view, replica: primaryOf(view, faults), viewChanges: [], orders: [] };
    const correct = withViewChanges(bare, viewChangesOf(input.quorum, batches));
    const flawed = input.defect?.(correct, faults, input.target) ?? null;
    const newView = flawed?.newView ?? correct;
    const isReordered = view === reorderedView && newView.orders.length > 0;
    const orders = isReordered
      ? newView.orders.map(({ sequence, digest }) => ({ digest, sequence }))
      : newView.orders;
    const isEntered = module.isJustified({ ...newView, orders }, faults);
    const reason = (): string =>
      flawed?.reason ??
      `that is its primary, it has valid view changes from ${replicasText(newView.viewChanges.map(({ replica }) => replica))}, and its orders follow from them` +
        (isReordered ? " (the order of the keys in an object has no meaning)" : "");
    trial.check(flawed?.rule ?? "enters", isEntered === (flawed === null), () => ({
      sentence: `With f = ${faults}, the backup ${isEntered ? "accepts" : "rejects"} a new view ${view} from replica ${newView.replica}, although ${reason()}.`,
      expected: String(!isEntered),
    }));
  },
});
