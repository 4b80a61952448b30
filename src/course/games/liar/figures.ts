/** The still sheets of lesson 09. Like its games, they show runs of the lesson's listing. */
import type { SheetFigure } from "../../../figures/index.ts";
import { pbftFigure, withBox, type PbftSheet, type TitledSheet } from "../../../figures/sheet/index.ts";
import type { NodeId, PbftVote } from "../../../protocols/core/index.ts";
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

/** Bandra proposes the drains to some backups, and the pumps to the others. */
function split(n: number, quorum: number, sides: readonly (readonly NodeId[])[]): PbftSheet {
  const cluster = { n, quorum, liar: 0 };
  const end = [drains, pumps].reduce((world, subject, side) => {
    const message = lyingPrePrepare(world, cluster, subject);
    const proposed = world.deliver(sides[side]!.map((to) => ({ from: 0, to, message })));
    const backups = sides[side]!;
    return vote(proposed, cluster, subject, backups, backups.length + 1 < quorum ? [] : backups);
  }, worldOf(cluster));
  return sheetOf(end, cluster);
}

const ringed = (sheet: PbftSheet, boxes: readonly (readonly [number, number])[], text: string): PbftSheet =>
  boxes.reduce((next, [row, column]) => withBox(next, row, column, { ring: { text } }) as PbftSheet, sheet);

const liarInBoth = (sheet: PbftSheet): PbftSheet =>
  ringed(
    sheet,
    [
      [0, 0],
      [0, 1],
    ],
    "the only replica in both quorums",
  );

function silence(): PbftSheet {
  const cluster = { n: 3, quorum: 3 };
  const end = vote(order(worldOf(cluster), 0, "drains", [0, 1]), cluster, drains, [0, 1]);
  return ringed(sheetOf(end, { ...cluster, liar: 2 }), [[2, 0]], "says nothing");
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

const figures: Readonly<Record<string, () => readonly TitledSheet[]>> = {
  "small quorums": () => [
    { title: "Three replicas, quorums of two", sheet: liarInBoth(split(3, 2, [[1], [2]])) },
    {
      title: "Five replicas, quorums of three",
      sheet: liarInBoth(
        split(5, 3, [
          [1, 2],
          [3, 4],
        ]),
      ),
    },
  ],
  "large quorums": () => [
    { title: "Three replicas, quorums of three", sheet: silence() },
    {
      title: "Four replicas, quorums of three",
      sheet: ringed(
        split(4, 3, [[1], [2, 3]]),
        [
          [2, 0],
          [3, 0],
        ],
        "needs one of these",
      ),
    },
  ],
  "view change": () => [
    { title: "Kurla wants the pumps, but the certificates bind it", sheet: viewChange() },
  ],
};

/**
 * One of the vote sheets of lesson 09.
 *
 * @throws RangeError for any other name.
 */
export function pbftSheet(name: "small quorums" | "large quorums" | "view change"): SheetFigure {
  if (Object.hasOwn(figures, name)) return pbftFigure(figures[name]!(), ["drains", "pumps"]);
  const known = formatList(Object.keys(figures).map((one) => `"${one}"`));
  throw new RangeError(`pbftSheet: there is no sheet ${JSON.stringify(name)}. The sheets are ${known}.`);
}
