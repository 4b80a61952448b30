import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, type Ordering } from "../../../src/judge/exercises/pbft-backup/reference.ts";
import {
  believing,
  proving,
  stricter,
} from "../../../src/judge/exercises/pbft-backup/mutants/view-change.ts";
import { nodes, sameData } from "../../../src/protocols/core/index.ts";

export const planted = variationsOf(reference, {
  "reports at most three certificates": {
    certificates: (log, stable, faults) => reference.certificates(log, stable, faults).slice(0, 3),
  },
  "orders at most ten sequence numbers": { ordersOf: (changes) => reference.ordersOf(changes).slice(0, 10) },
  "reports certificates in order of arrival": {
    certificates(log, stable, faults) {
      const found = reference.certificates(log, stable, faults);
      const place = ({ sequence }: Ordering): number =>
        log.findIndex((message) => message.sequence === sequence);
      return found.toSorted((a, b) => place(a) - place(b));
    },
  },
});

export const contrived = variationsOf(reference, {
  "never waits for more than four backups": {
    isPrepared: (log, ordering, faults) => reference.isPrepared(log, ordering, Math.min(faults, 2)),
  },
  "uses only two certificates of each view change": {
    ordersOf: (changes) =>
      reference.ordersOf(changes.map((one) => ({ ...one, prepared: one.prepared.slice(0, 2) }))),
  },
  "orders each digest once": {
    ordersOf: (changes) => {
      const orders = reference.ordersOf(changes);
      return orders.map(({ sequence, digest }, nth) => ({
        sequence,
        digest: orders.findIndex((order) => order.digest === digest) === nth ? digest : null,
      }));
    },
  },
  "checks the proofs of the first 2f + 1 view changes only": {
    isJustified(newView, faults) {
      const viewChanges = newView.viewChanges.slice(0, 2 * faults + 1);
      const seen = { ...newView, viewChanges, orders: reference.ordersOf(viewChanges) };
      return (
        reference.isJustified(seen, faults) &&
        sameData(newView.orders, reference.ordersOf(newView.viewChanges))
      );
    },
  },
  "does not check certificates from view 0": proving(({ view }, _, faults) =>
    view === 0 ? { backups: nodes(3 * faults + 1) } : {},
  ),
  "does not check the orders that should be null requests": believing((newView) => ({
    ...newView,
    orders: newView.orders.map((order, nth) =>
      reference.ordersOf(newView.viewChanges)[nth]?.digest === null ? { ...order, digest: null } : order,
    ),
  })),
  "assumes that there are always three view changes": stricter(({ viewChanges }) => viewChanges.length === 3),
});
