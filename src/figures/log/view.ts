import {
  compareBallots,
  formatBallot,
  sameData,
  withNode,
  type Ballot,
  type NodeSet,
  type QuorumSystem,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import type { LogEntry, LogOnDisk, LogOptions, LogTerms, Moment, SlotSpan } from "./options.ts";

/** A slot in a node's log. */
export type LogCell<Command> =
  | { readonly kind: "empty" }
  /** Replaced by a snapshot. */
  | { readonly kind: "cut" }
  /** On the node's disk, but not known to be chosen. */
  | { readonly kind: "accepted"; readonly entry: LogEntry<Command> }
  /** Known to be chosen, and executed. */
  | { readonly kind: "applied"; readonly entry: LogEntry<Command> };

export interface LogRow<Command> {
  readonly name: string;
  readonly isUp: boolean;
  /** All slots below this one are applied. */
  readonly applied: number;
  readonly cell: (slot: number) => LogCell<Command>;
}

/** The logs of all nodes at one moment. */
export interface LogPanel<Command> extends Moment {
  readonly rows: readonly LogRow<Command>[];
  /** For each slot, the entries that a quorum accepted in a single ballot. More than one violates agreement. */
  readonly chosen: ReadonlyMap<number, readonly LogEntry<Command>[]>;
  /** One past the highest slot in any node's log. */
  readonly end: number;
}

/** Reads the logs at the given moments from a trace. */
export function panelsOf<V extends ProtocolTypes, Command>(
  trace: Trace<V>,
  options: LogOptions<V, Command>,
): readonly LogPanel<Command>[] {
  const { at = [{ at: trace.events.at(-1)?.at ?? 0 }], see } = options;
  const logs = trace.names.map((): ReplicaLog<Command> => ({ disk: emptyLog, applied: 0, isUp: true }));
  const votes: Votes<Command> = new Map();
  const panels: LogPanel<Command>[] = [];
  let next = 0;
  for (const moment of at.toSorted((a, b) => a.at - b.at)) {
    for (; next < trace.events.length && trace.events[next]!.at <= moment.at; next++) {
      const event = trace.events[next]!;
      if (!("node" in event)) continue;
      const log = logs[event.node]!;
      if (event.kind === "crash") log.isUp = false;
      else if (event.kind === "start") [log.isUp, log.applied] = [true, 0];
      else if (event.kind === "persist") {
        log.disk = see.disk(event.value);
        for (const entry of log.disk.entries) {
          const name = `${entry.slot} ${formatBallot(entry.ballot)}`;
          const known = votes.get(name) ?? { entry, nodes: [] };
          votes.set(name, { ...known, nodes: withNode(known.nodes, event.node) });
        }
      } else if (event.kind === "decide") {
        const observed = see.event(event.decision);
        if (observed !== null) log.applied = observed.kind === "applied" ? observed.slot + 1 : observed.slot;
      }
    }
    panels.push(panel(moment, trace.names, logs, chosenBy(votes, options.quorums)));
  }
  return panels;
}

interface ReplicaLog<Command> {
  disk: LogOnDisk<Command>;
  applied: number;
  isUp: boolean;
}

const emptyLog: LogOnDisk<never> = { start: 0, entries: [] };

function panel<Command>(
  moment: Moment,
  names: readonly string[],
  logs: readonly ReplicaLog<Command>[],
  chosen: LogPanel<Command>["chosen"],
): LogPanel<Command> {
  const rows = logs.map(({ disk, applied, isUp }, node): LogRow<Command> => {
    const entries = new Map(disk.entries.map((entry) => [entry.slot, entry]));
    const cell = (slot: number): LogCell<Command> => {
      if (slot < disk.start) return { kind: "cut" };
      const entry = entries.get(slot);
      if (entry === undefined) return { kind: "empty" };
      return { kind: slot < applied ? "applied" : "accepted", entry };
    };
    return { name: names[node] ?? `node ${node}`, isUp, applied, cell };
  });
  const end = Math.max(
    0,
    ...logs.map(({ disk }) => Math.max(disk.start, ...disk.entries.map(({ slot }) => slot + 1))),
  );
  return { ...moment, rows, chosen, end };
}

/** Which nodes have accepted which entry at which ballot. */
type Votes<Command> = Map<string, { readonly entry: LogEntry<Command>; readonly nodes: NodeSet }>;

function chosenBy<Command>(votes: Votes<Command>, quorums: QuorumSystem | undefined) {
  const chosen = new Map<number, LogEntry<Command>[]>();
  for (const { entry, nodes } of votes.values()) {
    const known = chosen.get(entry.slot) ?? [];
    if (quorums?.isPhase2Quorum(nodes) && !known.some((other) => isSame(other, entry)))
      chosen.set(entry.slot, [...known, entry]);
  }
  return chosen;
}

const isSame = <Command>(a: LogEntry<Command>, b: LogEntry<Command>): boolean =>
  a.other === b.other && sameData(a.commands, b.commands);

/** Slots in which two nodes have applied different entries, or quorums have accepted different ones. */
export function conflictsIn<Command>({ rows, chosen, end }: LogPanel<Command>): ReadonlySet<number> {
  const conflicts = new Set<number>();
  for (let slot = 0; slot < end; slot++) {
    const applied = rows.flatMap(({ cell }) => {
      const observed = cell(slot);
      return observed.kind === "applied" ? [observed.entry] : [];
    });
    const settled = [...applied, ...(chosen.get(slot) ?? [])];
    if (settled.some((entry) => !isSame(entry, settled[0]!))) conflicts.add(slot);
  }
  return conflicts;
}

/** The ballots that have a colour, in ascending order. */
export function ballotsIn<Command>(drawing: LogDrawing<Command>): readonly Ballot[] {
  const ballots = cellsIn(drawing)
    .flatMap((cell) => ("entry" in cell ? cell.entry.ballot : []))
    .map((ballot) => drawing.speech.colouredAs?.(ballot) ?? ballot);
  return [...new Map(ballots.map((ballot) => [formatBallot(ballot), ballot])).values()].toSorted(
    compareBallots,
  );
}

/** Every cell of every panel, including the slots outside the drawn range. */
export const cellsIn = <Command>({ panels }: LogDrawing<Command>): readonly LogCell<Command>[] =>
  panels.flatMap(({ rows, end }) => rows.flatMap(({ cell }) => slotsOf({ from: 0, to: end - 1 }).map(cell)));

export interface LogDrawing<Command> {
  readonly title: string;
  readonly subtitle: string | undefined;
  readonly alt: string;
  readonly panels: readonly LogPanel<Command>[];
  readonly from: number;
  readonly to: number;
  readonly names: readonly string[];
  readonly speech: LogTerms;
  readonly words: (command: Command) => string;
  readonly hasChosen: boolean;
  readonly spans: readonly SlotSpan[];
  readonly width: number;
  readonly columns: number;
}

export const slotsOf = ({ from, to }: { readonly from: number; readonly to: number }): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);
