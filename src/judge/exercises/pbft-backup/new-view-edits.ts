/** What a faulty primary can do to a correct new view. Edits compose, and none of them knows whether its result is valid. */
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { nodes } from "../../../protocols/core/index.ts";
import { backupsIn } from "./messages.ts";
import {
  primaryOf,
  reference,
  type Certificate,
  type NewView,
  type Order,
  type ViewChange,
} from "./reference.ts";

/** `target` selects an order, a view change or a certificate. */
export type Edit = (newView: NewView, faults: number, target: number) => NewView;

const at = <Item>(items: readonly Item[], target: number): Item | undefined =>
  items.at(target % items.length);

/**
 * Replaces the view changes and recomputes the orders from them, so that a mismatch in the orders does not give the edit away.
 */
export const withViewChanges = (newView: NewView, viewChanges: readonly ViewChange[]): NewView => ({
  ...newView,
  viewChanges,
  orders: reference.ordersOf(viewChanges),
});

const foreignDigest = digestOf(["forged"]);

const inOrders =
  (change: (orders: readonly Order[], nth: number, low: number) => readonly Order[]): Edit =>
  (newView, _, target) => {
    const low = Math.max(0, ...newView.viewChanges.map(({ stable }) => stable));
    return { ...newView, orders: change(newView.orders, at([...newView.orders.keys()], target) ?? -1, low) };
  };

const inOrder = (change: (order: Order) => Partial<Order>): Edit =>
  inOrders((orders, nth) =>
    orders.map((order, index) => (index === nth ? { ...order, ...change(order) } : order)),
  );

const inViewChange =
  (replace: (one: ViewChange, all: readonly ViewChange[], faults: number) => readonly ViewChange[]): Edit =>
  (newView, faults, target) => {
    const all = newView.viewChanges;
    const nth = at([...all.keys()], target);
    return nth === undefined
      ? newView
      : withViewChanges(newView, all.toSpliced(nth, 1, ...replace(all[nth]!, all, faults)));
  };

const inCertificate =
  (forge: (one: Certificate, sender: ViewChange, faults: number) => readonly Partial<Certificate>[]): Edit =>
  (newView, faults, target) => {
    const found = at(
      newView.viewChanges.flatMap((sender) => sender.prepared.map((one, nth) => ({ sender, one, nth }))),
      target,
    );
    if (found === undefined) return newView;
    const { sender, one, nth } = found;
    const [first, ...twins] = forge(one, sender, faults).map((change) => ({ ...one, ...change }));
    const prepared = [...sender.prepared.with(nth, first!), ...twins];
    return withViewChanges(
      newView,
      newView.viewChanges.map((other) => (other === sender ? { ...sender, prepared } : other)),
    );
  };

const inBackups = (change: (backups: readonly number[], primary: number) => readonly number[]): Edit =>
  inCertificate(({ view, backups }, _, faults) => [
    { backups: change(backups, primaryOf(view, faults)).toSorted((a, b) => a - b) },
  ]);

/** A view change for another view, with the certificates that are valid there. */
const movedTo = (one: ViewChange, view: number): ViewChange => ({
  ...one,
  view,
  prepared: one.prepared.filter((certificate) => certificate.view < view),
});

/** Edits of the orders come last, because the others recompute them. */
export const edits: readonly Edit[] = [
  inViewChange(() => []),
  inViewChange((one) => [one, one]),
  inViewChange((one) => [one, { ...one, stable: 0, prepared: [] }]),
  inViewChange((one, all) => [{ ...one, replica: all.at(all[0] === one ? -1 : 0)!.replica }]),
  inViewChange((one) => [movedTo(one, one.view + 1)]),
  inViewChange((one) => [movedTo(one, Math.max(0, one.view - 1))]),
  inViewChange((one, _, faults) => [movedTo(one, one.view + 3 * faults + 1)]),
  inBackups((backups) => backups.slice(1)),
  inBackups((backups) => [...backups.slice(1), ...backups.slice(-1)]),
  inBackups((backups, primary) => [...backups.slice(1), primary]),
  inBackups((backups, primary) => [...backups, primary]),
  inBackups(() => []),
  ...[0, 1].flatMap((by) => [
    inCertificate((_, { view }, faults) => [{ view: view + by, backups: backupsIn(view + by, faults) }]),
    inCertificate((_, { stable }) => [{ sequence: Math.max(0, stable - by) }]),
  ]),
  inCertificate(() => [{}, {}]),
  inCertificate(() => [{}, { digest: foreignDigest }]),
  inCertificate((_, __, faults) => [{}, { view: 0, backups: backupsIn(0, faults) }]),
  (newView, faults, target) => ({ ...newView, replica: at(backupsIn(newView.view, faults), target)! }),
  inOrder(() => ({ digest: foreignDigest })),
  inOrder(({ digest }) => ({ digest: digest === null ? "" : null })),
  inOrder(({ sequence }) => ({ sequence: sequence + 7 })),
  inOrders((orders, nth) => orders.filter((_, index) => index !== nth)),
  inOrders((orders) => orders.filter(({ digest }) => digest !== null)),
  inOrders(() => []),
  inOrders((orders, nth) => orders.map((order, index) => (index === nth ? orders.at(nth - 1)! : order))),
  inOrders((orders, nth) => orders.flatMap((order, index) => (index === nth ? [order, order] : [order]))),
  inOrders((orders) => orders.map((order, index) => ({ ...order, digest: orders.at(index - 1)!.digest }))),
  inOrders((orders) => orders.map((order) => ({ ...order, sequence: order.sequence + 1 }))),
  ...[foreignDigest, null].flatMap((digest) => [
    inOrders((orders, _, low) => [...orders, { sequence: low + orders.length + 1, digest }]),
    inOrders((orders, _, low) => [{ sequence: low, digest }, ...orders]),
  ]),
];

const lists = <Item>(items: readonly Item[], length: number): readonly (readonly Item[])[] =>
  length === 0 ? [[]] : lists(items, length - 1).flatMap((list) => items.map((item) => [...list, item]));

const shortLists = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  [1, 2, 3].flatMap((length) => lists(items, length));

/**
 * The lists of view changes that one replica can contribute. Each number says how many views that view change is behind the new
 * view.
 */
const contributions = [[0], [], [0, 0], [1], [1, 0]];

/** For f = 1: every short list of backups, every short list of sequence numbers, and every mix of senders and views. */
export const smallEdits: readonly Edit[] = [
  ...shortLists(nodes(4)).map((backups) => inCertificate(() => [{ backups }])),
  ...shortLists([1, 2, 0]).map((offsets) =>
    inCertificate((_, { stable }) => offsets.map((offset) => ({ sequence: stable + offset }))),
  ),
  ...lists(nodes(contributions.length), 4)
    // The three backups are interchangeable.
    .filter(([, a, b, c]) => a! <= b! && b! <= c!)
    .map((choices): Edit => (newView) => {
      const { view, replica: primary } = newView;
      const viewChanges = [primary, ...backupsIn(view, 1)].flatMap((replica, nth) =>
        contributions[choices[nth]!]!.map((age) => ({ view: view - age, replica, stable: 0, prepared: [] })),
      );
      return withViewChanges(newView, viewChanges);
    }),
];
