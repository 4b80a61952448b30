import { believed } from "../byzantine/group.ts";
import { extendsFrom, isDirectParent, type Block, type QC, type Tree } from "./blocks.ts";
import { isGenuineEntry, isGenuineQC, isGenuineRequest } from "./certificates.ts";
import type { Chain, PersistentState, Rules } from "./vocabulary.ts";

export const defaultRules: Rules = {
  mayVote,
  safeNode,
  locks,
  commits,
  isCertified: isGenuineQC,
  isEntered: isGenuineEntry,
  isAsked: isGenuineRequest,
  believed,
};

/** A node votes at most once per view, and never in an earlier one: `b.height > vheight` (Algorithm 4). */
function mayVote({ vheight }: Pick<PersistentState, "vheight">, { view }: Block): boolean {
  return view > vheight;
}

/**
 * The safety rule accepts a block that extends the locked one. The liveness rule accepts a block with a higher QC than
 * the lock, since a quorum has then voted for another branch later, so the locked block cannot have been committed.
 */
function safeNode({ justify }: Block, lockedQC: QC, tree: Tree): boolean {
  return extendsFrom(tree, justify, lockedQC) || justify.view > lockedQC.view;
}

/**
 * The locking rule: when a block b″ is certified, the node locks on its parent b′, whose QC b″ carries. This is the two-chain of
 * Algorithm 4. (Algorithm 3 also requires b′ to be a direct parent.)
 */
function locks({ b2 }: Chain): QC | null {
  return b2.justify;
}

/** A three-chain of direct parents commits its first block and all of that block's ancestors (Algorithm 4). */
function commits({ b2, b1, b0 }: Chain): Block | null {
  return b1 !== null && b0 !== null && isDirectParent(b1, b2) && isDirectParent(b0, b1) ? b0 : null;
}
