/** The solution's functions as rules of the real protocol, for the model checker. */
import { digestOf } from "../../../protocols/byzantine/index.ts";
import {
  type Entry,
  type NewView as RealNewView,
  type ViewChange as RealViewChange,
  type Rules,
  pbftAmongLiars,
  type AmongLiars,
} from "../../../protocols/pbft/index.ts";
import type { Finding } from "../../core/exercise.ts";
import { modelCheck } from "../../core/model-check.ts";
import type { Json } from "../../core/plain-data.ts";
import type { Log, NewView, PbftBackupModule, PrePrepare, ViewChange } from "./reference.ts";

const names = ["Bandra", "Kurla", "Andheri", "Dadar"] as const;

const [kurla, andheri, dadar] = [1, 2, 3] as const;

/**
 * Bandra is the faulty primary of view 0, and equivocates. This lists the recipients of its messages: by request for
 * pre-prepares, and by kind for the others.
 */
const says: Readonly<Record<string, readonly number[]>> = {
  drains: [andheri, dadar],
  pumps: [kurla, dadar],
  commit: [andheri],
  "view-change": [kurla],
};

/**
 * A scenario in which Andheri may execute a request, while Kurla and Dadar time out and Kurla starts view 1. Messages that cannot
 * affect this outcome are not delivered.
 */
const divided: Omit<AmongLiars, "rules"> = {
  names,
  liars: 1,
  plans: ["drains", "pumps"],
  numbers: 1,
  views: 2,
  impatient: [kurla, dadar],
  said: ({ to, message }) =>
    says[message.kind === "pre-prepare" ? message.batch[0]!.operation : message.kind]?.includes(to) === true,
  arrives: ({ to, message }) =>
    message.kind === "commit"
      ? to === andheri
      : message.kind === "view-change"
        ? to === kurla
        : message.kind !== "new-view" || to !== andheri,
};

export const everyRun = (module: PbftBackupModule): Finding | null =>
  modelCheck(pbftAmongLiars({ ...divided, rules: rulesOf(module) }));

const nullDigest = digestOf([]);

/** Uses the exercise's functions as rules of the protocol, with four replicas. */
function rulesOf(module: PbftBackupModule): Partial<Rules<string>> {
  return {
    mayAccept(entry, message) {
      const { view, sequence } = message;
      const marks = { low: sequence - 1, logSize: 1 };
      return module.mayAccept(
        { faults: 1, view, isActive: true, ...marks, log: logOf(entry) },
        prePrepareOf(message),
      );
    },
    isPrepared: (shown, { faults }) => module.isPrepared(logOf(shown), orderingOf(shown.prePrepare), faults),
    mayExecute: (shown, { faults }) =>
      module.isCommittedLocal(logOf(shown), orderingOf(shown.prePrepare), faults),
    chosenBatches(viewChanges) {
      const known = viewChanges.flatMap(({ prepared }) => prepared.map(({ prePrepare }) => prePrepare));
      return module.ordersOf(viewChanges.map(changeOf)).map(({ sequence, digest }) => ({
        sequence,
        digest: digest ?? nullDigest,
        batch: known.find((prePrepare) => prePrepare.digest === digest)?.batch ?? [],
      }));
    },
    isJustified: (newView, { group, keys }) =>
      [...newView.viewChanges, ...newView.prePrepares].every((message) => keys.isGenuine(message)) &&
      module.isJustified(newViewOf(newView), group.faults),
  };
}

type Ordered = NonNullable<Entry<string>["prePrepare"]>;

const orderingOf = ({ view, sequence, digest }: Ordered) => ({ view, sequence, digest });

/** The exercise's view of a pre-prepare, without the signature. */
const prePrepareOf = ({ kind, view, sequence, digest, batch, replica }: Ordered): PrePrepare => ({
  kind,
  view,
  sequence,
  digest,
  batch: batch as unknown as readonly Json[],
  replica,
});

const logOf = ({ prePrepare, prepares = [], commits = [] }: Partial<Entry<string>>): Log => [
  ...(prePrepare ? [prePrepareOf(prePrepare)] : []),
  ...[...prepares, ...commits].map(({ kind, view, sequence, digest, replica }) => ({
    kind,
    view,
    sequence,
    digest,
    replica,
  })),
];

const changeOf = ({ view, replica, stable, prepared }: RealViewChange<string>): ViewChange => ({
  view,
  replica,
  stable,
  prepared: prepared.map(({ prePrepare, prepares }) => ({
    ...orderingOf(prePrepare),
    backups: prepares.map(({ replica }) => replica),
  })),
});

const newViewOf = ({ view, replica, viewChanges, prePrepares }: RealNewView<string>): NewView => ({
  view,
  replica,
  viewChanges: viewChanges.map(changeOf),
  orders: prePrepares.map(({ sequence, digest }) => ({
    sequence,
    digest: digest === nullDigest ? null : digest,
  })),
});
