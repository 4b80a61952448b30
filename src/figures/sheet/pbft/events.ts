/** Reads a run of PBFT as what each replica has said, heard and executed. It never looks at a node's state. */
import {
  sameData,
  type NodeId,
  type PbftAct,
  type PbftSheetLens,
  type PbftVote,
} from "../../../protocols/core/index.ts";
import { isRecord } from "../../../text/index.ts";
import type { Log } from "../history.ts";
import type { PbftSheet, Phase } from "./sheet.ts";

export interface PbftRun extends Log, Pick<PbftSheet, "hasNoCommits"> {
  readonly liars: readonly NodeId[];
}

/** `at` is the position of the event, which is negative if it happened before the run began. */
export type Said = PbftAct & { readonly by: NodeId; readonly at: number };
export type Heard = Said & { readonly to: NodeId };
export type Execution = PbftVote & { readonly by: NodeId; readonly at: number };

export interface PbftHistory {
  /** The first copy of each message that a correct replica has sent, or that has reached one from a liar. */
  readonly said: readonly Said[];
  /** The messages that have reached correct replicas. */
  readonly heard: readonly Heard[];
  readonly executions: readonly Execution[];
}

export function pbftHistoryOf({ events, liars }: PbftRun, lens: PbftSheetLens<unknown>): PbftHistory {
  const { earlier = [] } = lens;
  const [said, heard, executions]: [Said[], Heard[], Execution[]] = [[], [], []];
  const say = (one: Said): void => {
    if (!said.some((other) => other.by === one.by && sameData({ ...other, at: one.at }, one))) said.push(one);
  };
  for (const [index, event] of [...earlier, ...events].entries()) {
    if (!("node" in event) || liars.includes(event.node)) continue;
    const at = index - earlier.length;
    const act = event.kind === "send" || event.kind === "deliver" ? lens.read(event.message) : undefined;
    if (act !== undefined && event.kind === "send") say({ ...act, by: event.node, at });
    if (act !== undefined && event.kind === "deliver") {
      heard.push({ ...act, by: event.from, to: event.node, at });
      if (liars.includes(event.from)) say({ ...act, by: event.from, at });
    }
    const vote = event.kind === "decide" ? executedIn(event.decision, event.node, heard) : undefined;
    if (vote !== undefined) executions.push({ ...vote, by: event.node, at });
  }
  return { said, heard, executions };
}

/** A decision that names no view belongs to that of the last message about its value that the replica has heard. */
function executedIn(decision: unknown, node: NodeId, heard: readonly Heard[]): PbftVote | undefined {
  if (!isRecord(decision) || typeof decision["value"] !== "string") return undefined;
  const { view, value } = decision;
  if (typeof view === "number") return { view, value };
  const last = heard.findLast((one) => one.to === node && "value" in one && one.value === value);
  return { view: last?.view ?? 0, value };
}

/** The place of a column. It has no value if replicas have only asked for its view. */
export interface PbftPlace {
  readonly view: number;
  readonly value: string | null;
  /** A game shows the value before anybody has sent it. */
  readonly isOffered?: true;
}

export const isAt = (place: PbftPlace, { view, value }: PbftPlace): boolean =>
  place.view === view && place.value === value;

/** The messages of one phase for the value of a column. */
export const votesAt = <One extends Said>(
  place: PbftPlace,
  phase: Phase,
  all: readonly One[],
): readonly One[] =>
  all.filter(
    (one: Said) =>
      one.kind !== "viewChange" && (one.kind === "commit") === (phase === "commit") && isAt(place, one),
  );
