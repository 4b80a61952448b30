import { digestOf } from "../../../../protocols/byzantine/index.ts";
import { variationsOf, inPlaceOf } from "../../../core/exercise.ts";
import {
  backupsOf,
  isOrdered,
  primaryOf,
  reference,
  senders,
  votesFor,
  isContradicted,
  type Backup,
  type Log,
  type Ordering,
  type PbftBackupModule,
  type PrePrepare,
} from "../reference.ts";

/** Ignores one of the conditions for accepting, by making it true. */
const accepting = (
  forced: (backup: Backup, message: PrePrepare) => Partial<Backup>,
): Partial<PbftBackupModule> => ({
  mayAccept: (backup, message) => reference.mayAccept({ ...backup, ...forced(backup, message) }, message),
});

const also = (condition: PbftBackupModule["mayAccept"]): Partial<PbftBackupModule> => ({
  mayAccept: (backup, message) => reference.mayAccept(backup, message) && condition(backup, message),
});

const isOrderedIn = (log: Log, view: number, sequence: number): boolean =>
  log.some(
    (message) => message.kind === "pre-prepare" && message.view === view && message.sequence === sequence,
  );

type Judged = Parameters<PbftBackupModule["isPrepared"]>;

/** Evaluates *prepared* on a modified log. */
const preparedIn = (change: (...judged: Judged) => Log): Partial<PbftBackupModule> => ({
  isPrepared: (log, ordering, faults) =>
    reference.isPrepared(change(log, ordering, faults), ordering, faults),
});

const committedIn = (change: (...judged: Judged) => Log): Partial<PbftBackupModule> => ({
  isCommittedLocal: (log, ordering, faults) =>
    reference.isCommittedLocal(change(log, ordering, faults), ordering, faults),
});

/** Makes all votes of a kind match in one field. */
const matching =
  (kind: "prepare" | "commit", field: keyof Ordering) =>
  (log: Log, ordering: Ordering): Log =>
    log.map((message) => (message.kind === kind ? { ...message, [field]: ordering[field] } : message));

/** Builds a solution that requires `least(f)` prepares instead of 2f. */
const backedBy = (min: (faults: number) => number): Partial<PbftBackupModule> => ({
  isPrepared: (log, ordering, faults) =>
    isOrdered(log, ordering) && backupsOf(log, ordering, faults).length >= min(faults),
});

/** Builds a solution that requires `least(f)` commits instead of 2f + 1. */
const committedBy = (min: (faults: number) => number): Partial<PbftBackupModule> => ({
  isCommittedLocal: (log, ordering, faults) =>
    reference.isPrepared(log, ordering, faults) &&
    senders(votesFor(log, "commit", ordering)).length >= min(faults),
});

/** Wrong ideas about pre-prepare, prepare and commit. */
export const normalCaseMutants = variationsOf(reference, {
  "treats view 0 as missing": also((_, { view }) => view !== 0),
  "refuses an empty batch": also((_, { batch }) => batch.length > 0),
  "compares a pre-prepare only with the last one in its log": accepting(({ log }) => ({
    log: log.filter(({ kind }) => kind === "pre-prepare").slice(-1),
  })),
  "treats a low water mark of 0 as missing": accepting(({ low, logSize }) => ({
    logSize: low === 0 ? Infinity : logSize,
  })),
  "accepts pre-prepares of any view": accepting((_, { view }) => ({ view })),
  "accepts pre-prepares of later views, too": accepting((backup, { view }) => ({
    view: Math.max(backup.view, view),
  })),
  "accepts pre-prepares during a view change": accepting(() => ({ isActive: true })),
  "accepts below the low water mark": accepting(({ low, logSize }) => ({
    low: -1,
    logSize: low + logSize + 1,
  })),
  "accepts at the low water mark": accepting(({ low, logSize }) => ({ low: low - 1, logSize: logSize + 1 })),
  "accepts above the high water mark": accepting(() => ({ logSize: Infinity })),
  "accepts one above the high water mark": accepting(({ logSize }) => ({ logSize: logSize + 1 })),
  "does not accept at the high water mark": also(
    ({ low, logSize }, { sequence }) => sequence < low + logSize,
  ),
  ...inPlaceOf("mayAccept", {
    "accepts pre-prepares from any replica": (backup, message) =>
      reference.mayAccept(backup, { ...message, replica: primaryOf(message.view, backup.faults) }),
    "assumes that there are always four replicas": (backup, message) =>
      message.replica === message.view % 4 &&
      reference.mayAccept(backup, { ...message, replica: primaryOf(message.view, backup.faults) }),
    "assumes that replica 0 is always the primary": (backup, message) =>
      message.replica === 0 &&
      reference.mayAccept(backup, { ...message, replica: primaryOf(message.view, backup.faults) }),
    "does not check the digest": (backup, message) =>
      !isContradicted(backup.log, message) &&
      reference.mayAccept({ ...backup, log: [] }, { ...message, digest: digestOf(message.batch) }),
  }),
  "accepts conflicting pre-prepares": accepting(() => ({ log: [] })),
  "refuses a duplicate pre-prepare": also(({ log }, { view, sequence }) => !isOrderedIn(log, view, sequence)),
  "treats a pre-prepare from another view as a conflict": also(
    ({ log }, { sequence, digest }) =>
      !log.some(
        (other) => other.kind === "pre-prepare" && other.sequence === sequence && other.digest !== digest,
      ),
  ),
  "treats a vote for another digest as a conflict": also(
    ({ log }, { view, sequence, digest }) =>
      !log.some((other) => other.view === view && other.sequence === sequence && other.digest !== digest),
  ),
  "accepts only one request in each view": also(
    ({ log }, { view, digest }) =>
      !log.some((other) => other.kind === "pre-prepare" && other.view === view && other.digest !== digest),
  ),
  "is content with two prepares, whatever f is": backedBy(() => 2),
  "is content with f prepares": backedBy((faults) => faults),
  "requires 2f + 1 prepares": backedBy((faults) => 2 * faults + 1),
  ...inPlaceOf("isPrepared", {
    "does not require the pre-prepare": (log, ordering, faults) =>
      backupsOf(log, ordering, faults).length >= 2 * faults,
    "does not check that the pre-prepare matches": (log, ordering, faults) =>
      log.some(({ kind }) => kind === "pre-prepare") && backupsOf(log, ordering, faults).length >= 2 * faults,
    "counts prepares instead of their senders": (log, ordering, faults) =>
      isOrdered(log, ordering) &&
      votesFor(log, "prepare", ordering).filter(({ replica }) => replica !== primaryOf(ordering.view, faults))
        .length >=
        2 * faults,
    "counts the primary's prepare": (log, ordering, faults) =>
      isOrdered(log, ordering) && senders(votesFor(log, "prepare", ordering)).length >= 2 * faults,
  }),
  "never counts replica 0 as a backup": preparedIn((log) =>
    log.filter(({ kind, replica }) => kind !== "prepare" || replica !== 0),
  ),
  "counts prepares whatever their digest": preparedIn(matching("prepare", "digest")),
  "counts prepares whatever their view": preparedIn(matching("prepare", "view")),
  "counts prepares whatever their sequence number": preparedIn(matching("prepare", "sequence")),
  "counts commits as prepares": preparedIn((log) =>
    log.map((message) => (message.kind === "commit" ? { ...message, kind: "prepare" } : message)),
  ),
  "counts only prepares that come after the pre-prepare": {
    isPrepared: (log, ordering, faults) =>
      reference.isPrepared(
        log.slice(log.findIndex((message) => message.kind === "pre-prepare")),
        ordering,
        faults,
      ) && log.some(({ kind }) => kind === "pre-prepare"),
  },
  "treats a prepared request as committed": { isCommittedLocal: reference.isPrepared },
  "commits a request that has not prepared": {
    isCommittedLocal: (log, ordering, faults) =>
      senders(votesFor(log, "commit", ordering)).length > 2 * faults,
  },
  "is content with 2f commits": committedBy((faults) => 2 * faults),
  "requires commits from all replicas": committedBy((faults) => 3 * faults + 1),
  "does not count the primary's commit": committedIn((log, { view }, faults) =>
    log.filter(({ kind, replica }) => kind !== "commit" || replica !== primaryOf(view, faults)),
  ),
  "counts commits instead of their senders": {
    isCommittedLocal: (log, ordering, faults) =>
      reference.isPrepared(log, ordering, faults) && votesFor(log, "commit", ordering).length > 2 * faults,
  },
  "counts commits whatever their digest": committedIn(matching("commit", "digest")),
  "counts commits whatever their view": committedIn(matching("commit", "view")),
  // Mistakes that the paper warns against, or that published implementations make.
  "prepares with a simple majority": backedBy((faults) => Math.floor((3 * faults + 1) / 2)),
  // The paper's committed(m, v, n) requires f + 1 correct replicas, but a replica cannot tell which senders are correct.
  "is content with f + 1 commits": committedBy((faults) => faults + 1),
  "counts a commit only if its sender's prepare has arrived too": {
    isCommittedLocal(log, ordering, faults) {
      const prepared = senders(votesFor(log, "prepare", ordering));
      return reference.isCommittedLocal(
        log.filter(({ kind, replica }) => kind !== "commit" || prepared.includes(replica)),
        ordering,
        faults,
      );
    },
  },
  "refuses a pre-prepare that arrives after its prepares": also(
    ({ log }, message) =>
      isOrderedIn(log, message.view, message.sequence) || votesFor(log, "prepare", message).length === 0,
  ),
  "accepts sequence numbers only in order": also(
    ({ low, log }, { view, sequence }) => sequence === low + 1 || isOrderedIn(log, view, sequence - 1),
  ),
});
