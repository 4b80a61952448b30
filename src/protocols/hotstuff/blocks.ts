import { digestOf, type Seal } from "../byzantine/signatures.ts";
import {
  emptyArray,
  fromIndex,
  itemAt,
  itemsFrom,
  withItem,
  type ClientCommand,
  type NodeId,
  type SparseArray,
} from "../core/index.ts";

/**
 * Views are numbered from 1, and each has one leader. View 0 belongs to the genesis block, which every node starts with.
 */
export type View = number;

/** The hash that identifies a block. */
export type Digest = string;

/**
 * A block, which the paper calls a node of the tree (section 4.2).
 *
 * Its parent is the block that `justify` certifies. The paper fills views without a block with dummy nodes (section 5),
 * whereas here they simply leave a gap in the view numbers.
 */
export interface Block<C = unknown> {
  readonly view: View;
  /** The paper's `cmd`. It may be empty, because a block also serves to carry a QC. */
  readonly commands: readonly SealedRequest<C>[];
  readonly justify: QC;
}

/** A request with its client's signature, which prevents a leader from fabricating commands. */
export interface SealedRequest<C = unknown> extends ClientCommand<C> {
  /** The node that the client contacted, and that will reply to it. */
  readonly proxy: NodeId;
  readonly seal: Seal;
}

/**
 * A quorum certificate, which proves that a quorum has voted for this block in its view.
 *
 * It lists the individual signatures instead of a threshold signature, so that runs show who voted.
 */
export interface QC {
  readonly view: View;
  readonly block: Digest;
  /** Sorted by signer. */
  readonly signatures: readonly Signature[];
}

/**
 * Proves that a quorum has sent new-view messages for this view. LibraBFT (*State Machine Replication in the Libra
 * Blockchain*) calls it a timeout certificate.
 */
export interface ViewCertificate {
  readonly view: View;
  readonly signatures: readonly Signature[];
}

/** One replica's signature in a certificate. */
export interface Signature {
  readonly signer: NodeId;
  readonly seal: Seal;
}

export const genesisQC: QC = { view: 0, block: "genesis", signatures: [] };

/** Whether the two blocks have consecutive views, so that the paper would have no dummy node between them. */
export function isDirectParent<C>(parent: Block<C>, child: Block<C>): boolean {
  return child.view === parent.view + 1;
}

/** The descendants of the last committed block, indexed by view. A view has several blocks if its leader equivocates. */
export interface Tree<C = unknown> {
  readonly root: BlockPosition;
  readonly blocks: SparseArray<readonly Block<C>[]>;
}

/** A reference to a block, as a QC contains it. */
export interface BlockPosition {
  readonly view: View;
  readonly block: Digest;
}

export const newTree: Tree<never> = { root: positionOf(genesisQC), blocks: emptyArray };

function positionOf({ view, block }: BlockPosition): BlockPosition {
  return { view, block };
}

/** Looks up a block. Returns null if it is the root or is not in the tree. */
export function blockAt({ blocks }: Tree, { view, block }: BlockPosition): Block | null {
  return itemAt(blocks, view)?.find((candidate) => digestOf(candidate) === block) ?? null;
}

/** Whether the referenced block is the root or is in the tree, so that a child can be attached to it. */
export function isAttached(tree: Tree, position: BlockPosition): boolean {
  return isRoot(tree, position) || blockAt(tree, position) !== null;
}

function isRoot({ root }: Tree, { view, block }: BlockPosition): boolean {
  return root.view === view && root.block === block;
}

export function hasBlockOf({ blocks }: Tree, view: View): boolean {
  return itemAt(blocks, view) !== null;
}

/** Adds a block whose parent is in the tree. */
export function withBlock(tree: Tree, block: Block): Tree {
  const siblings = itemAt(tree.blocks, block.view) ?? [];
  return { ...tree, blocks: withItem(tree.blocks, block.view, [...siblings, block]) };
}

/** The blocks from the root (exclusive) to this block, or null if it does not descend from the root. */
export function branchTo(tree: Tree, position: BlockPosition): readonly Block[] | null {
  const branch: Block[] = [];
  let end: BlockPosition = position;
  while (!isRoot(tree, end)) {
    const block = blockAt(tree, end);
    if (block === null) return null;
    branch.push(block);
    end = block.justify;
  }
  return branch.reverse();
}

/** Whether a block with this parent extends from `ancestor`. */
export function extendsFrom(tree: Tree, parent: BlockPosition, ancestor: BlockPosition): boolean {
  let position: BlockPosition = parent;
  while (position.view > ancestor.view) {
    const block = blockAt(tree, position);
    if (block === null) return false;
    position = block.justify;
  }
  return position.view === ancestor.view && position.block === ancestor.block;
}

/** Prunes the tree so that this block becomes its root. */
export function rootedAt(tree: Tree, block: Block): Tree {
  const root = { view: block.view, block: digestOf(block) };
  return { root, blocks: fromIndex(tree.blocks, block.view + 1) };
}

/** The highest QC whose block is in the tree. The candidates are the given QC and those that the blocks carry. */
export function highestAttached(tree: Tree, more: QC): QC | null {
  const carried = itemsFrom(tree.blocks).flatMap(({ item }) => item.map(({ justify }) => justify));
  let highest: QC | null = null;
  for (const qc of [more, ...carried]) {
    if (qc.view > (highest?.view ?? -1) && branchTo(tree, qc) !== null) highest = qc;
  }
  return highest;
}
