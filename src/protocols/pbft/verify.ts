import type { Group } from "../byzantine/group.ts";
import { digestOf } from "../byzantine/signatures.ts";
import {
  digestOfBatch,
  type Checkpoint,
  type Commit,
  type Committed,
  type NewView,
  type Ordered,
  type Prepare,
  type Prepared,
  type PrePrepare,
  type SequenceNumber,
  type StateTransfer,
  type View,
  type ViewChange,
} from "./messages.ts";
import { primaryOf } from "./replica.ts";
import type { Verifier } from "./vocabulary.ts";

/** Whether the primary of its view has signed the pre-prepare, and clients have signed all requests in its batch. */
export function isValidPrePrepare<C>(message: PrePrepare<C>, { group, keys }: Verifier<C>): boolean {
  const { view, replica, digest, batch } = message;
  return (
    replica === primaryOf(view, group) &&
    keys.isGenuine(message) &&
    digestOfBatch(batch) === digest &&
    batch.every((request) => isOfKind(request, "request") && keys.isGenuine(request))
  );
}

/** Section 4.4: whether a view-change message is correctly signed and its proofs are valid. */
export function isSoundViewChange<C>(message: ViewChange<C>, verifier: Verifier<C>): boolean {
  const { view, stable, checkpoints, prepared } = message;
  const numbers = new Set(prepared.map(({ prePrepare }) => prePrepare.sequence));
  return (
    verifier.keys.isGenuine(message) &&
    provesStable(stable, checkpoints, verifier) &&
    numbers.size === prepared.length &&
    prepared.every(
      (certificate) =>
        stable < certificate.prePrepare.sequence &&
        certificate.prePrepare.sequence <= stable + verifier.logSize &&
        certificate.prePrepare.view < view &&
        isValidCertificate(certificate, verifier),
    )
  );
}

/** Whether this is a valid pre-prepare with 2f matching prepares from different backups. */
function isValidCertificate<C>({ prePrepare, prepares }: Prepared<C>, verifier: Verifier<C>): boolean {
  const { rules, group } = verifier;
  return (
    isValidPrePrepare(prePrepare, verifier) &&
    prepares.every((prepare) => isVoteFor(prepare, prePrepare, verifier)) &&
    rules.isPrepared({ prePrepare, prepares: prepares.reduce<readonly Prepare[]>(rules.counted, []) }, group)
  );
}

/** Whether this is a valid pre-prepare with matching commits from a quorum. */
export function provesCommitted<C>({ prePrepare, commits }: Committed<C>, verifier: Verifier<C>): boolean {
  const { rules, group } = verifier;
  return (
    isValidPrePrepare(prePrepare, verifier) &&
    commits.every((commit) => isOfKind(commit, "commit") && isVoteFor(commit, prePrepare, verifier)) &&
    rules.isCommitted({ prePrepare, commits: commits.reduce<readonly Commit[]>(rules.counted, []) }, group)
  );
}

/** A faulty replica can nest a genuine message of the wrong kind, such as a prepare in place of a commit. */
function isOfKind(message: { readonly kind: string }, kind: string): boolean {
  return message.kind === kind;
}

function isVoteFor<C>(
  vote: Prepare | Commit,
  { view, sequence, digest }: PrePrepare<C>,
  { keys }: Verifier<C>,
): boolean {
  return vote.view === view && vote.sequence === sequence && vote.digest === digest && keys.isGenuine(vote);
}

/** Whether a quorum of matching checkpoint messages proves this checkpoint stable. The initial state needs no proof. */
function provesStable<C>(
  sequence: number,
  proof: readonly Checkpoint[],
  { group, keys }: Verifier<C>,
): boolean {
  if (sequence === 0) return true;
  const replicas = new Set(proof.map(({ replica }) => replica));
  return (
    replicas.size >= group.quorum &&
    proof.every(
      (checkpoint) =>
        isOfKind(checkpoint, "checkpoint") &&
        checkpoint.sequence === sequence &&
        checkpoint.digest === proof[0]!.digest &&
        keys.isGenuine(checkpoint),
    )
  );
}

/** Whether a quorum of checkpoint messages proves the transferred state. */
export function isSoundState<S, C, R>(
  { snapshot, proof }: StateTransfer<S, R>,
  verifier: Verifier<C>,
): boolean {
  return (
    snapshot.sequence > 0 &&
    provesStable(snapshot.sequence, proof, verifier) &&
    digestOf(snapshot) === proof[0]!.digest
  );
}

/** Whether the message's author is the primary of its view. */
export const isOfPrimary = (
  { view, replica }: { readonly view: View; readonly replica: number },
  group: Group,
): boolean => replica === primaryOf(view, group);

/** The latest stable checkpoint in these view-change messages, which is the paper's min-s. */
export function latestStable<C>(viewChanges: readonly ViewChange<C>[]): {
  readonly sequence: SequenceNumber;
  readonly proof: readonly Checkpoint[];
} {
  let [latest] = viewChanges;
  for (const viewChange of viewChanges) if (viewChange.stable > latest!.stable) latest = viewChange;
  return { sequence: latest!.stable, proof: latest!.checkpoints };
}

/**
 * Section 4.4: selects a batch for each sequence number after min-s (the latest stable checkpoint) up to max-s (the highest
 * number that has prepared). It takes the batch that prepared in the highest view, or the null request if none did.
 *
 * A batch that has been executed anywhere has prepared at a quorum. That quorum shares a correct replica with any quorum of
 * view-change messages, and that replica reports the batch.
 */
export function chosenBatches<C>(viewChanges: readonly ViewChange<C>[]): readonly Ordered<C>[] {
  const { sequence: minS } = latestStable(viewChanges);
  const prepared = viewChanges.flatMap((viewChange) => viewChange.prepared);
  const maxS = Math.max(minS, ...prepared.map(({ prePrepare }) => prePrepare.sequence));
  return Array.from({ length: maxS - minS }, (_, index): Ordered<C> => {
    const sequence = minS + 1 + index;
    const candidates = prepared.flatMap(({ prePrepare }) =>
      prePrepare.sequence === sequence ? [prePrepare] : [],
    );
    const [latest] = candidates.sort((a, b) => b.view - a.view);
    return latest === undefined
      ? { sequence, digest: digestOfBatch<C>([]), batch: [] }
      : { sequence, digest: latest.digest, batch: latest.batch };
  });
}

/**
 * Whether a new-view message has a quorum of valid view-change messages, and exactly the pre-prepares that follow from
 * them.
 */
export function isJustified<C>(newView: NewView<C>, verifier: Verifier<C>): boolean {
  const { view, viewChanges, prePrepares } = newView;
  const { group, keys, rules } = verifier;
  const voters = new Set(viewChanges.map(({ replica }) => replica));
  if (voters.size < group.quorum || voters.size !== viewChanges.length) return false;
  if (!viewChanges.every((one) => one.view === view && rules.isSoundViewChange(one, verifier))) return false;
  const due = rules.chosenBatches(viewChanges);
  return (
    due.length === prePrepares.length &&
    due.every(({ sequence, digest }, index) => {
      const prePrepare = prePrepares[index]!;
      return (
        prePrepare.view === view &&
        prePrepare.sequence === sequence &&
        prePrepare.digest === digest &&
        digestOfBatch(prePrepare.batch) === digest &&
        isOfPrimary(prePrepare, group) &&
        keys.isGenuine(prePrepare)
      );
    })
  );
}
