import { nodes } from "../../../../protocols/core/index.ts";
import { variationsOf, inPlaceOf } from "../../../core/exercise.ts";
import {
  backupsOf,
  primaryOf,
  reference,
  senders,
  type Certificate,
  type NewView,
  type PbftBackupModule,
  type ViewChange,
} from "../reference.ts";

/** Overlooks one defect of a new view, by repairing it before the check. */
export const believing = (
  repaired: (newView: NewView, faults: number) => NewView,
): Partial<PbftBackupModule> => ({
  isJustified: (newView, faults) => reference.isJustified(repaired(newView, faults), faults),
});

/** Changes each view change of a new view before the check. */
const hearing = (repaired: (one: ViewChange, view: number, faults: number) => Partial<ViewChange>) =>
  believing((newView, faults) => ({
    ...newView,
    viewChanges: newView.viewChanges.map((one) => ({ ...one, ...repaired(one, newView.view, faults) })),
  }));

/** Changes each certificate of a new view before the check. */
export const proving = (
  repaired: (certificate: Certificate, view: number, faults: number) => Partial<Certificate>,
) =>
  hearing((one, view, faults) => ({
    prepared: one.prepared.map((certificate) => ({ ...certificate, ...repaired(certificate, view, faults) })),
  }));

export const stricter = (
  isAlso: (newView: NewView, faults: number) => boolean,
): Partial<PbftBackupModule> => ({
  isJustified: (newView, faults) => reference.isJustified(newView, faults) && isAlso(newView, faults),
});

/** In a group of four replicas, a backup that the certificate does not name, or the primary if there is none. */
function otherBackupThan({ view, backups }: Certificate): number {
  return nodes(4).find((replica) => replica !== view % 4 && !backups.includes(replica)) ?? view % 4;
}

const certificatesIn = ({ viewChanges }: NewView): readonly Certificate[] =>
  viewChanges.flatMap(({ prepared }) => prepared);

/** The median checkpoint, as if a majority had to know it. */
function middle(changes: readonly ViewChange[]): number {
  const stable = changes.map((change) => change.stable).sort((a, b) => a - b);
  return stable[Math.floor(stable.length / 2)] ?? 0;
}

/** Wrong ideas about view changes, and the new view that follows from them. */
export const viewChangeMutants = variationsOf(reference, {
  ...inPlaceOf("certificates", {
    "reports no certificates": () => [],
    "treats a stable checkpoint of 0 as missing": (log, stable, faults) =>
      stable === 0 ? [] : reference.certificates(log, stable, faults),
    "reports every pre-prepare, whether or not it has prepared": (log, stable, faults) =>
      log
        .filter(({ kind, sequence }) => kind === "pre-prepare" && sequence > stable)
        .map(({ view, sequence, digest }) => ({
          view,
          sequence,
          digest,
          backups: backupsOf(log, { view, sequence, digest }, faults),
        })),
    "reports only what has committed": (log, stable, faults) =>
      reference
        .certificates(log, stable, faults)
        .filter((certificate) => reference.isCommittedLocal(log, certificate, faults)),
    "also reports requests up to the stable checkpoint": (log, _, faults) =>
      reference.certificates(log, -1, faults),
    "also reports the request at the stable checkpoint": (log, stable, faults) =>
      reference.certificates(log, stable - 1, faults),
    "reports the first view in which something prepared": (log, stable, faults) => {
      const views = log.map(({ view }) => view).sort((a, b) => a - b);
      for (const view of views) {
        const found = reference.certificates(
          log.filter((message) => message.view === view),
          stable,
          faults,
        );
        if (found.length > 0) return found;
      }
      return [];
    },
    "reports only the last view in its log": (log, stable, faults) => {
      const views = log.map(({ view }) => view);
      return reference.certificates(
        log.filter(({ view }) => view === Math.max(...views)),
        stable,
        faults,
      );
    },
  }),
  ...inPlaceOf("ordersOf", {
    "uses only the first view change": (changes) => reference.ordersOf(changes.slice(0, 1)),
    "orders only the requests that every view change reports": (changes) =>
      reference
        .ordersOf(changes)
        .filter(({ sequence }) =>
          changes.every(({ prepared }) => prepared.some((certificate) => certificate.sequence === sequence)),
        ),
    "orders the request with the most reports": (changes) =>
      reference.ordersOf(changes).map(({ sequence, digest }) => {
        const here = changes
          .flatMap(({ prepared }) => prepared)
          .filter((certificate) => certificate.sequence === sequence);
        const count = (digest: string): number => here.filter((one) => one.digest === digest).length;
        const [most] = here.toSorted((a, b) => count(b.digest) - count(a.digest));
        return { sequence, digest: most?.digest ?? digest };
      }),
    "orders what prepared in the earliest view": (changes) =>
      reference.ordersOf(
        changes.map((change) => ({
          ...change,
          prepared: change.prepared.map((certificate) => ({ ...certificate, view: -certificate.view })),
        })),
      ),
    "does not fill gaps with no-ops": (changes) =>
      reference.ordersOf(changes).filter(({ digest }) => digest !== null),
    "renumbers requests to close the gaps": (changes) => {
      const orders = reference.ordersOf(changes);
      const first = orders[0]?.sequence ?? 0;
      return orders
        .filter(({ digest }) => digest !== null)
        .map(({ digest }, nth) => ({ sequence: first + nth, digest }));
    },
    "starts from the lowest stable checkpoint": (changes) => {
      const stable = Math.min(...changes.map((change) => change.stable));
      return reference.ordersOf(changes.map((change) => ({ ...change, stable })));
    },
    "orders the sequence number of the stable checkpoint again": (changes) =>
      reference.ordersOf(changes.map((change) => ({ ...change, stable: Math.max(0, change.stable - 1) }))),
    "ignores the stable checkpoints": (changes) =>
      reference.ordersOf(changes.map((change) => ({ ...change, stable: 0 }))),
  }),
  "accepts every new view": { isJustified: () => true },
  "accepts every new view that comes from its primary": {
    isJustified: ({ view, replica }, faults) => replica === primaryOf(view, faults),
  },
  "compares the orders as JSON, so that the order of keys matters": stricter(
    ({ orders, viewChanges }) => JSON.stringify(orders) === JSON.stringify(reference.ordersOf(viewChanges)),
  ),
  "rejects every new view": { isJustified: () => false },
  "accepts a new view from any replica": believing((newView, faults) => ({
    ...newView,
    replica: primaryOf(newView.view, faults),
  })),
  "does not check the orders of a new view": believing((newView) => ({
    ...newView,
    orders: reference.ordersOf(newView.viewChanges),
  })),
  "ignores surplus orders in a new view": believing((newView) => {
    const due = reference.ordersOf(newView.viewChanges).length;
    return { ...newView, orders: newView.orders.slice(0, due) };
  }),
  "does not check the sequence numbers of the orders": believing((newView) => ({
    ...newView,
    orders: newView.orders.map((order, nth) => ({
      ...order,
      sequence: reference.ordersOf(newView.viewChanges)[nth]?.sequence ?? order.sequence,
    })),
  })),
  "counts view changes for any view": hearing((_, view) => ({ view })),
  "does not check certificates": proving((certificate, view) => ({
    backups: [0, 1, 2, 3, 4, 5, 6],
    view: Math.min(certificate.view, view - 1),
  })),
  "accepts certificates from the new view itself": proving((certificate, view) =>
    certificate.view === view ? { view: view - 1, backups: [0, 1, 2, 3] } : {},
  ),
  "accepts certificates from later views": proving((certificate, view) =>
    certificate.view > view ? { view: view - 1, backups: [0, 1, 2, 3] } : {},
  ),
  "counts the primary among the backups of a certificate": proving((certificate) => ({
    backups: certificate.backups.map((replica) =>
      replica === certificate.view % 4 ? otherBackupThan(certificate) : replica,
    ),
  })),
  "excludes the primary of the new view from a certificate's backups": proving(
    (certificate, view, faults) => {
      const counted = new Set(certificate.backups);
      counted.delete(primaryOf(view, faults));
      const backups = nodes(3 * faults + 1).filter((node) => node !== primaryOf(certificate.view, faults));
      return { backups: backups.slice(0, counted.size) };
    },
  ),
  "counts a backup of a certificate twice": proving(({ backups }) =>
    backups.length >= 2 ? { backups: [0, 1, 2, 3] } : {},
  ),
  "accepts certificates at or below the stable checkpoint": hearing(({ prepared, stable }) => ({
    prepared: prepared.filter(({ sequence }) => sequence > stable),
  })),
  "accepts two certificates for one sequence number": hearing(({ prepared }) => ({
    prepared: prepared.filter(
      ({ sequence }, nth) => prepared.findIndex((other) => other.sequence === sequence) === nth,
    ),
  })),
  "is content with 2f view changes": believing((newView, faults) => {
    const { viewChanges } = newView;
    const [one] = viewChanges;
    if (viewChanges.length !== 2 * faults || one === undefined) return newView;
    const spare = nodes(3 * faults + 1).find((node) => !viewChanges.some(({ replica }) => replica === node));
    return { ...newView, viewChanges: [...viewChanges, { ...one, replica: spare ?? 0, prepared: [] }] };
  }),
  "counts view changes instead of their senders": believing((newView) => ({
    ...newView,
    viewChanges: newView.viewChanges.map((one, replica) => ({ ...one, replica })),
  })),
  "requires view changes from all replicas": stricter(
    ({ viewChanges }, faults) => viewChanges.length > 3 * faults,
  ),
  // Mistakes that the paper warns against, or that published implementations make.
  ...inPlaceOf("certificates", {
    "drops a certificate as soon as a later view has a pre-prepare for its sequence number": (
      log,
      stable,
      faults,
    ) =>
      reference
        .certificates(log, stable, faults)
        .filter(
          ({ view, sequence }) =>
            !log.some(
              (other) => other.kind === "pre-prepare" && other.sequence === sequence && other.view > view,
            ),
        ),
    "builds a certificate from the prepares of all views": (log, stable, faults) =>
      reference.certificates(log, stable, faults).map((certificate) => {
        const { sequence, digest } = certificate;
        const matching = log.filter(
          (other) => other.kind === "prepare" && other.sequence === sequence && other.digest === digest,
        );
        return { ...certificate, backups: senders(matching) };
      }),
    "reports f + 1 backups as the proof": (log, stable, faults) =>
      reference
        .certificates(log, stable, faults)
        .map((certificate) => ({ ...certificate, backups: certificate.backups.slice(0, faults + 1) })),
  }),
  ...inPlaceOf("ordersOf", {
    "restarts the sequence numbers at 1 in a new view": (changes) =>
      reference.ordersOf(changes).map(({ digest }, nth) => ({ sequence: nth + 1, digest })),
    "starts from the median stable checkpoint": (changes) =>
      reference.ordersOf(changes.map((change) => ({ ...change, stable: middle(changes) }))),
    "uses only the view change with the latest checkpoint": (changes) =>
      reference.ordersOf(changes.toSorted((a, b) => b.stable - a.stable).slice(0, 1)),
    "orders a sequence number once for each certificate": (changes) => {
      const reports = Map.groupBy(
        changes.flatMap(({ prepared }) => prepared),
        ({ sequence }) => sequence,
      );
      return reference
        .ordersOf(changes)
        .flatMap((order) => (reports.get(order.sequence) ?? [order]).map(() => order));
    },
  }),
  "refuses a new view with more view changes than a quorum": stricter(
    ({ viewChanges }, faults) => viewChanges.length === 2 * faults + 1,
  ),
  "refuses a certificate that names more than 2f backups": stricter((newView, faults) =>
    certificatesIn(newView).every(({ backups }) => backups.length === 2 * faults),
  ),
  "accepts only certificates from the previous view": stricter((newView) =>
    certificatesIn(newView).every(({ view }) => view === newView.view - 1),
  ),
  "refuses a new view with no-ops": stricter(({ orders }) => orders.every(({ digest }) => digest !== null)),
});
