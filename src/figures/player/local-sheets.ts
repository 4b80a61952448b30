/** The sheets of a log as one node knows them. They are read from that node's own events, so nothing else can leak into them. */
import type { LogAct, LogSheetLens, NodeId } from "../../protocols/core/index.ts";
import { compareSheetBallots, defaultLabel, type Log } from "../sheet/history.ts";
import { readLog, type LogPlace, type LogView } from "../sheet/log.ts";
import { distinct, type Box, type Column, type Sheet } from "../sheet/sheet.ts";

type Lens = LogSheetLens<unknown, unknown>;

/** An act that the node has sent or received. */
type KnownAct = LogAct & { readonly by: NodeId };

/**
 * The sheets begin at the first slot that the node has not applied. They have no verdicts, which are for the learner to find.
 *
 * @param ends for each sheet, the number of events that it shows.
 */
export function localSheets(
  node: NodeId,
  seen: Log,
  ends: readonly number[],
  lens: Lens,
  slots: Pick<LogView, "from" | "to"> = {},
): readonly Sheet[] {
  const applied = seen.events
    .slice(0, ends[0])
    .flatMap((event) => (event.kind === "decide" ? (lens.applied(event.decision)?.slot ?? []) : []));
  const acts = actsIn(seen, lens);
  const view = { from: Math.max(-1, ...applied) + 1, ...slots, seenBy: campaignOf(node, acts) };
  const last = readLog(seen, lens, view);
  const rest = last.sheet.slots!.find(({ isRest }) => isRest)?.number;
  // The node may know the highest ballot only from a heartbeat, which has no box.
  const highest = highestIn(acts)?.ballot;
  const places = [
    ...last.places,
    ...last.sheet.slots!.flatMap(({ number }) =>
      highest === undefined ? [] : { slot: number, ballot: highest },
    ),
  ];
  return ends.map((end) => {
    const sheet = sheetKnownTo(node, { ...seen, events: seen.events.slice(0, end) }, lens, places);
    return {
      ...sheet,
      slots: sheet.slots!.map(({ number, applied: values }) => ({
        number,
        ...(number === rest && { isRest: true as const }),
        verdict: { kind: "withheld", values: [] },
        // Whether a value was chosen in time depends on votes that the node has not seen.
        applied: values.map((one) => one && { value: one.value }),
      })),
    };
  });
}

const actsIn = ({ events }: Log, lens: Lens): readonly KnownAct[] =>
  events.flatMap((event) =>
    event.kind === "send" || event.kind === "deliver"
      ? lens.read(event.message).map((act) => ({ ...act, by: "from" in event ? event.from : event.node }))
      : [],
  );

/** The latest act in the highest ballot. */
const highestIn = (acts: readonly KnownAct[]): KnownAct | undefined =>
  acts.toSorted((a, b) => compareSheetBallots(a.ballot, b.ballot)).at(-1);

/** The label of the ballot for which the node is collecting promises, if it has heard of none that is higher. */
function campaignOf(node: NodeId, acts: readonly KnownAct[]): string | undefined {
  const latest = highestIn(acts.filter(isLeaders));
  return latest?.kind === "ask" && latest.by === node ? defaultLabel(latest.ballot) : undefined;
}

const isLeaders = ({ kind }: LogAct): boolean => kind !== "promise" && kind !== "vote";

function sheetKnownTo(node: NodeId, seen: Log, lens: Lens, places: readonly LogPlace[]): Sheet {
  const acts = actsIn(seen, lens);
  const seenBy = campaignOf(node, acts);
  const reading = readLog(seen, lens, { places, seenBy });
  const columns = reading.sheet.columns.map(({ label, slot, status, proposed, boxes }, index): Column => {
    const own = acts.filter(({ ballot }) => compareSheetBallots(ballot, reading.places[index]!.ballot) === 0);
    const leader = own.find(isLeaders)?.by;
    const inSlot = own.filter((act) => "slot" in act && act.slot === slot);
    const values = distinct([...proposed, ...boxes.flatMap(({ votes }) => votes)]);
    const boxOf = ({ votes, state }: Box, row: number): Box => {
      if (lens.voters[row] === node) return { votes, state };
      const hasVoted = inSlot.some(({ kind, by }) => kind === "vote" && by === lens.voters[row]);
      return hasVoted ? { votes: values, state: "open" } : { votes: [], state: "unknown" };
    };
    return {
      label,
      slot: slot!,
      owner: leader === undefined ? null : seen.names[leader]!,
      proposed: values,
      isFast: false,
      boxes: seenBy === undefined ? boxes.map(boxOf) : boxes,
      verdict: { kind: "withheld", values: [] },
      ...(status === "asking" && { status }),
    };
  });
  const rows = reading.sheet.rows.map((row, index) =>
    lens.voters[index] === node ? row : { ...row, isUnseen: true as const },
  );
  return { ...reading.sheet, rows, columns };
}
