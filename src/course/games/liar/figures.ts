/** The still sheets of lesson 09. Like its games, they show runs of the lesson's listing. */
import type { SheetFigure } from "../../../figures/index.ts";
import { pbftFigure, type PbftSheet, type TitledSheet } from "../../../figures/sheet/index.ts";
import { nodes, type NodeId, type PbftVote } from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import { World } from "../world.ts";
import {
  collect,
  lyingPrePrepare,
  order,
  protocolFor,
  sheetOf,
  timeOut,
  type Cluster,
  type Replicas,
} from "./replicas.ts";

const [drains, pumps] = [
  { view: 0, value: "drains" },
  { view: 0, value: "pumps" },
];

const worldOf = (cluster: Cluster): Replicas => World.of(protocolFor(cluster), cluster.n);

/** The prepares reach some replicas, and then the commits reach some. */
function vote(
  world: Replicas,
  cluster: Cluster,
  subject: PbftVote,
  prepared: readonly NodeId[],
  committed = prepared,
): Replicas {
  const phase = (before: Replicas, kind: "prepare" | "commit", to: readonly NodeId[]): Replicas =>
    to.reduce((next, node) => collect(next, cluster, node, kind, subject), before);
  return phase(phase(world, "prepare", prepared), "commit", committed);
}

/**
 * Bandra proposes the drains to some backups and the pumps to the others, in the protocol without commits.
 *
 * @param counting the backups that get the prepares. Default: all.
 */
function split(
  n: number,
  quorum: number,
  [first, second]: readonly (readonly NodeId[])[],
  counting = nodes(n),
): PbftSheet {
  const cluster = { n, quorum, liar: 0, struck: ["H"] };
  const tell = (world: Replicas, subject: PbftVote, backups: readonly NodeId[]): Replicas => {
    const message = lyingPrePrepare(world, cluster, subject);
    const proposed = world.deliver(backups.map((to) => ({ from: 0, to, message })));
    const prepared = backups.length + 1 < quorum ? [] : backups.filter((node) => counting.includes(node));
    return vote(proposed, cluster, subject, prepared);
  };
  return sheetOf(tell(tell(worldOf(cluster), drains, first!), pumps, second!), cluster);
}

/** One ring around the boxes of these rows, in one column or in all. */
const ringed = (sheet: PbftSheet, text: string, rows: readonly number[], only?: number): PbftSheet => ({
  ...sheet,
  columns: sheet.columns.map((column, index) => ({
    ...column,
    boxes: column.boxes.map((box, row) =>
      rows.includes(row) && (only ?? index) === index ? { ...box, ring: { text } } : box,
    ),
  })),
});

function silence(): PbftSheet {
  const cluster = { n: 3, quorum: 3, struck: ["H"] };
  const end = vote(order(worldOf(cluster), 0, "drains", [0, 1]), cluster, drains, [0, 1]);
  return sheetOf(end, { ...cluster, liar: 2 });
}

/** Only Dadar executes the drains. Kurla has no certificate and wants the pumps, and it hears nothing from Dadar. */
function viewChange(): PbftSheet {
  const [cluster, others] = [{ n: 4, quorum: 3 }, [0, 1, 2]];
  const first = vote(order(worldOf(cluster), 0, "drains", [0, 1, 2, 3]), cluster, drains, [0, 2, 3], [3]);
  const left = others.reduce(timeOut, first);
  const informed = left.deliver(
    left.sent.filter(({ to, message }) => to === 1 && message.kind === "viewChange"),
  );
  const second = vote(order(informed, 1, "pumps", others), cluster, { ...drains, view: 1 }, others);
  return sheetOf(second, cluster);
}

const [inBoth, unseen] = ["the only replica in both quorums", "Kurla does not hear of this"];

// prettier-ignore
const figures: Readonly<Record<string, () => readonly TitledSheet[]>> = {
  "small quorums": () => [
    { title: "Three replicas, quorums of two", sheet: ringed(split(3, 2, [[1], [2]]), inBoth, [0]) },
    { title: "Five replicas, quorums of three", sheet: ringed(split(5, 3, [[1, 2], [3, 4]]), inBoth, [0]) },
  ],
  "large quorums": () => [
    { title: "Three replicas, quorums of three", sheet: ringed(silence(), "says nothing", [2]) },
    { title: "Four replicas, quorums of three", sheet: ringed(split(4, 3, [[1], [2, 3]]), "needs one of these", [2, 3], 0) },
  ],
  "two runs": () => [
    { title: "Dadar has executed the pumps", sheet: ringed(split(4, 3, [[1], [2, 3]], [3]), unseen, [3]) },
    { title: "Dadar has executed the drains", sheet: ringed(split(4, 3, [[1, 3], [2]], [3]), unseen, [3]) },
  ],
  "view change": () => [{ title: "Kurla wants the pumps, but the certificates bind it", sheet: viewChange() }],
  "overlap": () => [{ title: "Step 1: Andheri is in both quorums", sheet: ringed(ringed(viewChange(), "commits in v", [2], 0), "then reports to w", [2], 1) }],
  "selection": () => [{ title: "Steps 2 and 3: the highest certificate binds view w", sheet: ringed(ringed(viewChange(), "highest certificate", [2], 0), "can vote for nothing else", [0, 1, 2], 1) }],
};

/**
 * One of the vote sheets of lesson 09.
 *
 * @throws RangeError for any other name.
 */
export function pbftSheet(
  name: "small quorums" | "large quorums" | "two runs" | "view change" | "overlap" | "selection",
): SheetFigure {
  if (Object.hasOwn(figures, name)) return pbftFigure(figures[name]!(), ["drains", "pumps"]);
  const known = formatList(Object.keys(figures).map((one) => `"${one}"`));
  throw new RangeError(`pbftSheet: there is no sheet ${JSON.stringify(name)}. The sheets are ${known}.`);
}
