import { believed, type Group } from "../byzantine/group.ts";
import type { PrePrepare } from "./messages.ts";
import { primaryOf } from "./replica.ts";
import { chosenBatches, isJustified, isSoundState, isSoundViewChange } from "./verify.ts";
import type { Entry, Rules, Evidence, AnyVote } from "./vocabulary.ts";

export function soundRules<C>(): Rules<C> {
  return {
    mayAccept,
    counted,
    isPrepared,
    isCommitted,
    mayExecute: (shown, group) => isPrepared(shown, group) && isCommitted(shown, group),
    chosenBatches,
    isJustified,
    isSoundViewChange,
    isSoundState,
    believed,
    isInWindow: (sequence, low, logSize) => low < sequence && sequence <= low + logSize,
  };
}

/** Section 4.2: a backup must not have accepted a different digest for the same view and sequence number. */
function mayAccept<C>({ prePrepare }: Entry<C>, { digest }: PrePrepare<C>): boolean {
  return prePrepare === null || prePrepare.digest === digest;
}

/** Each replica has one vote, so a second one is ignored. */
function counted<Vote extends AnyVote>(votes: readonly Vote[], vote: Vote): readonly Vote[] {
  if (votes.some(({ replica }) => replica === vote.replica)) return votes;
  const index = votes.findIndex(({ replica }) => replica > vote.replica);
  return index === -1 ? [...votes, vote] : votes.toSpliced(index, 0, vote);
}

/** The pre-prepare and 2f matching prepares from different backups, which together with the primary form a quorum. */
function isPrepared<C>({ prePrepare, prepares }: Evidence<C, "prepares">, group: Group): boolean {
  const primary = primaryOf(prePrepare.view, group);
  const matching = prepares.filter(
    ({ digest, replica }) => digest === prePrepare.digest && replica !== primary,
  );
  return matching.length >= group.quorum - 1;
}

/**
 * 2f + 1 matching commits from different replicas, which ensure that every view change will report the batch as prepared.
 */
function isCommitted<C>({ prePrepare, commits }: Evidence<C, "commits">, group: Group): boolean {
  return commits.filter(({ digest }) => digest === prePrepare.digest).length >= group.quorum;
}
