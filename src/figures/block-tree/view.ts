import { digestOf } from "../../protocols/byzantine/index.ts";
import { itemsFrom } from "../../protocols/core/index.ts";
import type { Block, Digest, HotStuff } from "../../protocols/hotstuff/index.ts";
import type { Run } from "../../engine/sim/index.ts";
import { formatValue } from "../words.ts";
import { formatCount } from "../../text/index.ts";

/** A block and its status at the end of a run. */
export interface TreeBlock {
  readonly digest: Digest;
  readonly view: number;
  /** The block's commands, formatted for display; empty if it has none. */
  readonly content: string;
  /** Null for the genesis block. */
  readonly parent: Digest | null;
  /** Whether it has a quorum certificate. */
  readonly isCertified: boolean;
  /** The names of the nodes that voted for the block. */
  readonly votes: readonly string[];
  /** The names of the nodes that are locked on the block. */
  readonly locked: readonly string[];
  /** The names of the nodes that have executed the block. */
  readonly executed: readonly string[];
}

const genesisDigest = "genesis";

/** All blocks proposed up to view `to`, sorted by view, so that a parent precedes its children. */
export function collectBlocks(
  run: Pick<Run<HotStuff>, "trace" | "states">,
  to: number,
): readonly TreeBlock[] {
  const { names, events } = run.trace;
  const name = (node: number): string => names[node] ?? `node ${node}`;
  const blocks = new Map<Digest, Block>();
  const certified = new Set<Digest>([genesisDigest]);
  const votes = new Map<Digest, Set<string>>();
  const add = (block: Block): void => {
    blocks.set(digestOf(block), block);
    certified.add(block.justify.block);
  };
  for (const event of events) {
    if (event.kind !== "send") continue;
    const { message } = event;
    if (message.kind === "generic") add(message.block);
    if (message.kind === "vote")
      votes.set(message.block, (votes.get(message.block) ?? new Set()).add(name(event.node)));
    if (message.kind === "new-view" || message.kind === "catch-up") certified.add(message.justify.block);
    if (message.kind !== "blocks") continue;
    message.blocks.forEach(add);
    certified.add(message.certificate.block);
  }
  // A Byzantine node's state may have a different shape.
  const states = run.states.map((state): Partial<HotStuff["state"]> => state ?? {});
  const nodesWhere = (predicate: (state: Partial<HotStuff["state"]>) => boolean): readonly string[] =>
    states.flatMap((state, node) => (predicate(state) ? [name(node)] : []));
  const genesis: TreeBlock = {
    digest: genesisDigest,
    view: 0,
    content: "",
    parent: null,
    isCertified: false,
    votes: [],
    locked: [],
    executed: [],
  };
  const proposed = [...blocks].map(([digest, { view, commands, justify }]) => ({
    digest,
    view,
    content: commands.map(({ command }) => formatValue(command)).join(", "),
    parent: justify.block,
    isCertified: certified.has(digest),
    votes: [...(votes.get(digest) ?? [])],
    locked: nodesWhere(({ lockedQC }) => lockedQC?.block === digest),
    executed: nodesWhere(
      ({ log }) => log !== undefined && itemsFrom(log).some(({ item }) => digestOf(item) === digest),
    ),
  }));
  return [genesis, ...proposed.filter(({ view }) => view <= to).sort((a, b) => a.view - b.view)];
}

/** A block with its position in a grid that has a column for each view and a row for each branch. */
export interface PlacedBlock extends TreeBlock {
  readonly column: number;
  readonly row: number;
  /** Whether it belongs to more than one branch. */
  readonly isShared: boolean;
}

export function placeBlocks(blocks: readonly TreeBlock[]): readonly PlacedBlock[] {
  const views = [...new Set(blocks.map(({ view }) => view))];
  const childrenOf = (digest: Digest) => blocks.filter(({ parent }) => parent === digest);
  const rows = new Map<Digest, number>();
  let last = -1;
  /** The first child stays in the row of its parent. */
  const walk = (block: TreeBlock, row: number): void => {
    rows.set(block.digest, row);
    last = Math.max(last, row);
    childrenOf(block.digest).forEach((child, index) => walk(child, index === 0 ? row : last + 1));
  };
  walk(blocks[0]!, 0);
  const hasFork = (digest: Digest): boolean => {
    const children = childrenOf(digest);
    return children.length > 1 || children.some((child) => hasFork(child.digest));
  };
  return blocks.flatMap((block) => {
    const row = rows.get(block.digest);
    if (row === undefined) return [];
    return { ...block, column: views.indexOf(block.view), row, isShared: hasFork(block.digest) };
  });
}

/** Describes a block in one line, for tooltips and alt text. */
export function describeBlock(block: PlacedBlock, blocks: readonly PlacedBlock[]): string {
  const { view, content, parent, isCertified, votes, locked, executed } = block;
  if (parent === null) return "Genesis: the block that every replica starts with.";
  const before = blocks.find(({ digest }) => digest === parent);
  const facts = [
    `extends ${before === undefined || before.view === 0 ? "genesis" : `block ${before.view}`}`,
    isCertified ? "with a certificate" : `with ${formatCount(votes.length, "vote")} and no certificate`,
    ...(locked.length === 0 ? [] : [`locked: ${locked.join(", ")}`]),
    ...(executed.length === 0 ? [] : [`executed by ${executed.join(", ")}`]),
  ];
  return `Block ${view}${content === "" ? "" : ` (${content})`}: ${facts.join("; ")}.`;
}
