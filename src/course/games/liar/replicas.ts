/** Replicas that run lesson 09's listing, and what a liar can make them do. */
import { isAt, readPbft, type PbftSheet } from "../../../figures/sheet/index.ts";
import {
  nodes,
  protocolOf,
  type NodeId,
  type PbftAct,
  type PbftReport,
  type PbftVote,
  type Protocol,
} from "../../../protocols/core/index.ts";
import { Replica } from "../../listings/pbft-program.ts";
import type { ListedPbft as V } from "../../listings/pbft-protocol.ts";
import type { Envelope, World } from "../world.ts";

export const names = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"];

export interface Cluster {
  readonly n: number;
  readonly quorum: number;
  readonly liar?: NodeId;
  /** The letters of the lines that the replicas lack. */
  readonly struck?: readonly string[];
}

export type Replicas = World<V>;

export function protocolFor({ n, quorum, struck = [] }: Cluster): Protocol<V> {
  class Variant extends Replica {
    override get quorum(): number {
      return quorum;
    }
    override has(letter: string): boolean {
      return !struck.includes(letter);
    }
  }
  return protocolOf(Variant, n) as unknown as Protocol<V>;
}

/** Until the lesson has found the reason for commits, its replicas lack line H, and so execute on their own certificate. */
export const hasNoCommits = ({ struck = [] }: Cluster): boolean => struck.includes("H");

export const correctIn = ({ n, liar }: Cluster): readonly NodeId[] =>
  nodes(n).filter((node) => node !== liar);

/** What a replica has broadcast, in order. */
export const saidBy = ({ sent }: Replicas, node: NodeId): readonly PbftAct[] =>
  sent.flatMap(({ from, to, message }) => (from === node && to === node ? message : []));

export const executionsIn = ({ events }: Replicas): readonly (PbftVote & { readonly node: NodeId })[] =>
  events.flatMap((event) => (event.kind === "decide" ? { ...event.decision, node: event.node } : []));

export const hasExecuted = (world: Replicas, node: NodeId): boolean =>
  executionsIn(world).some((one) => one.node === node);

/** The messages of one kind for this view and value that correct replicas have sent to a replica. */
export const sentTo = (
  { sent }: Replicas,
  node: NodeId,
  kind: Exclude<PbftAct["kind"], "viewChange">,
  vote: PbftVote,
): readonly Envelope<V>[] =>
  sent.filter(({ to, message }) => to === node && message.kind === kind && isAt(vote, message));

export const timeOut = (world: Replicas, node: NodeId): Replicas =>
  world.step(node, { kind: "timer", timer: "timeout" });

/** A correct primary gets a request, and its pre-prepare reaches these replicas. */
export function order(world: Replicas, primary: NodeId, value: string, to: readonly NodeId[]): Replicas {
  const asked = world.step(primary, { kind: "request", request: { kind: "request", value } });
  return asked.deliver(asked.sent.slice(world.sent.length).filter((one) => to.includes(one.to)));
}

/**
 * The liar's best pre-prepare. Its own report hides any certificate, and it encloses the quorum that says least. If it has no
 * quorum, it encloses only the harmless reports.
 */
export function lyingPrePrepare(
  { sent }: Replicas,
  { quorum, liar }: Cluster,
  { view, value }: PbftVote,
): Extract<PbftAct, { readonly kind: "prePrepare" }> {
  const heard = sent.flatMap(({ to, message }): readonly PbftReport[] =>
    to === liar && message.kind === "viewChange" && message.view === view
      ? [{ view, signer: message.signer, certificate: message.certificate }]
      : [],
  );
  const harmless = [{ view, signer: liar!, certificate: null }, ...heard.filter((one) => !one.certificate)];
  const all = [...harmless, ...heard.filter((one) => one.certificate)];
  const reports = view === 0 ? [] : all.length < quorum ? harmless : all.slice(0, quorum);
  return { kind: "prePrepare", view, value, reports };
}

/** Hands a replica the correct replicas' prepares or commits, and then the liar's, until it acts on them. */
export function collect(
  world: Replicas,
  { liar }: Cluster,
  node: NodeId,
  kind: "prepare" | "commit",
  { view, value }: PbftVote,
): Replicas {
  // A primary's prepare is its pre-prepare.
  const lies =
    liar === undefined || (kind === "prepare" && view % world.states.length === liar)
      ? []
      : [{ from: liar, to: node, message: { kind, view, value } }];
  let next = world;
  for (const envelope of [...sentTo(world, node, kind, { view, value }), ...lies]) {
    next = next.deliver([envelope]);
    if (next.events.at(-1)!.kind !== "deliver") break;
  }
  return next;
}

/** @param columns a game's columns, which have their values from the start. */
export function sheetOf({ events }: Replicas, cluster: Cluster, columns?: readonly PbftVote[]): PbftSheet {
  const { n, quorum, liar } = cluster;
  return readPbft(
    {
      ...(hasNoCommits(cluster) && { hasNoCommits: true }),
      names: names.slice(0, n),
      liars: liar === undefined ? [] : [liar],
      events: events.filter(
        (event) => event.kind === "send" || event.kind === "deliver" || event.kind === "decide",
      ),
    },
    { quorum, read: (message) => message as PbftAct },
    columns?.map((column) => ({ ...column, isOffered: true })),
  ).sheet;
}
