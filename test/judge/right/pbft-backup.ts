import { digestOf } from "../../../src/protocols/byzantine/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import {
  primaryOf,
  reference,
  senders,
  votesFor,
  type Certificate,
  type Order,
  type Ordering,
} from "../../../src/judge/exercises/pbft-backup/reference.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "counts the primary's pre-prepare as its prepare, and asks for a quorum of both": {
    isPrepared(log, ordering, faults) {
      const primary = primaryOf(ordering.view, faults);
      const ordered = votesFor(log, "pre-prepare", ordering);
      const standing = new Set([...senders(votesFor(log, "prepare", ordering)), primary]);
      return ordered.length > 0 && standing.size >= 2 * faults + 1;
    },
  },
  "goes through the views from the last to the first": {
    certificates(log, stable, faults) {
      const found = [...new Set(log.map(({ view }) => view))]
        .sort((a, b) => b - a)
        .flatMap((view) =>
          reference.certificates(
            log.filter((message) => message.view === view),
            stable,
            faults,
          ),
        );
      return found
        .filter(({ sequence }, nth) => found.findIndex((other) => other.sequence === sequence) === nth)
        .sort((a, b) => a.sequence - b.sequence);
    },
  },
  "compares the orders of a new view as text": {
    isJustified(newView, faults) {
      const { viewChanges, orders } = newView;
      const text = (list: typeof orders): string =>
        list.map(({ sequence, digest }) => `${sequence} ${digest}`).join();
      const due = reference.ordersOf(viewChanges);
      return text(due) === text(orders) && reference.isJustified({ ...newView, orders: due }, faults);
    },
  },
  "compares a pre-prepare with the first one for its view and sequence number": {
    mayAccept(backup, message) {
      const { view, sequence, digest, replica } = message;
      if (!backup.isActive || view !== backup.view || replica !== primaryOf(view, backup.faults))
        return false;
      if (sequence <= backup.low || sequence > backup.low + backup.logSize) return false;
      if (digestOf(message.batch) !== digest) return false;
      const first = backup.log.find(
        (other) => other.kind === "pre-prepare" && other.view === view && other.sequence === sequence,
      );
      return first === undefined || first.digest === digest;
    },
  },
  "removes from a list of all backups those that have not prepared": {
    isPrepared(log, ordering, faults) {
      const voters = senders(votesFor(log, "prepare", ordering));
      const backups = [...Array(3 * faults + 1).keys()].filter(
        (replica) => replica !== primaryOf(ordering.view, faults) && voters.includes(replica),
      );
      return votesFor(log, "pre-prepare", ordering).length > 0 && !(backups.length < 2 * faults);
    },
  },
  "counts commits first": {
    isCommittedLocal: (log, ordering, faults) =>
      senders(votesFor(log, "commit", ordering)).length > 2 * faults &&
      reference.isPrepared(log, ordering, faults),
  },
  "lists the backups of a certificate in order of arrival": {
    certificates: (log, stable, faults) =>
      reference.certificates(log, stable, faults).map((certificate) => ({
        ...certificate,
        backups: [...new Set(votesFor(log, "prepare", certificate).map(({ replica }) => replica))].filter(
          (replica) => replica !== primaryOf(certificate.view, faults),
        ),
      })),
  },
  "writes into a certificate who was the primary": {
    certificates: (log, stable, faults) =>
      reference
        .certificates(log, stable, faults)
        .map((certificate) => ({ ...certificate, primary: primaryOf(certificate.view, faults) })),
  },
  "begins with null requests, and puts what has prepared over them": {
    ordersOf(changes) {
      const low = Math.max(...changes.map(({ stable }) => stable));
      const prepared = changes.flatMap((change) => change.prepared).filter(({ sequence }) => sequence > low);
      const high = Math.max(low, ...prepared.map(({ sequence }) => sequence));
      const digests = Array.from({ length: high - low }, (): string | null => null);
      for (const { sequence, digest } of prepared.toSorted((a, b) => a.view - b.view))
        digests[sequence - low - 1] = digest;
      return digests.map((digest, nth) => ({ digest, sequence: low + nth + 1 }));
    },
  },
  "says which orders are null requests": {
    ordersOf: (changes) =>
      reference.ordersOf(changes).map((order) => ({ ...order, isNull: order.digest === null })),
  },
  "reports 2f backups and no more, the last ones": {
    certificates: (log, stable, faults) =>
      reference
        .certificates(log, stable, faults)
        .map((certificate) => ({ ...certificate, backups: certificate.backups.slice(-2 * faults) })),
  },
  "wants the new primary's own view change among the others, as the paper has it": {
    isJustified: (newView, faults) =>
      newView.viewChanges.some(({ replica }) => replica === newView.replica) &&
      reference.isJustified(newView, faults),
  },
  "keeps a tally for each view, number and digest": {
    isPrepared(log, ordering, faults) {
      const key = ({ view, sequence, digest }: Ordering): string => `${view}/${sequence}/${digest}`;
      const tallies = new Map<string, Set<number>>();
      const ordered = new Set<string>();
      for (const message of log) {
        if (message.kind === "pre-prepare") ordered.add(key(message));
        if (message.kind !== "prepare" || message.replica === primaryOf(message.view, faults)) continue;
        tallies.set(key(message), (tallies.get(key(message)) ?? new Set()).add(message.replica));
      }
      return ordered.has(key(ordering)) && (tallies.get(key(ordering))?.size ?? 0) >= 2 * faults;
    },
  },
  "searches for the highest view at each sequence number in turn": {
    ordersOf(changes) {
      const orders: Order[] = [];
      const minS = changes.reduce((most, { stable }) => (stable > most ? stable : most), 0);
      const prepared = changes.flatMap((change) => change.prepared);
      for (let sequence = minS + 1; prepared.some((one) => one.sequence >= sequence); sequence++) {
        let latest: Certificate | null = null;
        for (const one of prepared)
          if (one.sequence === sequence && one.view > (latest?.view ?? -1)) latest = one;
        orders.push({ sequence, digest: latest === null ? null : latest.digest });
      }
      return orders;
    },
  },
  "crosses out each order that follows, and wants nothing left": {
    isJustified(newView, faults) {
      const left = new Map(newView.orders.map((order) => [order.sequence, order.digest]));
      const due = reference.ordersOf(newView.viewChanges);
      const isOrdered = due.every(
        ({ sequence, digest }) => left.get(sequence) === digest && left.delete(sequence),
      );
      const isWhole = isOrdered && left.size === 0 && newView.orders.length === due.length;
      return isWhole && reference.isJustified({ ...newView, orders: due }, faults);
    },
  },
});
