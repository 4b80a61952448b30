import { historyOf, observersSheet, type Box, type Column, type Sheet } from "../../figures/sheet/index.ts";
import {
  milliseconds,
  sameBallot,
  type Ballot,
  type Duration,
  type SheetLens,
} from "../../protocols/core/index.ts";
import { singleDecreeSheet } from "../../protocols/single-decree/index.ts";
import { inFlight, names, proposers, quorums, refusalsIn, type DuelRun } from "./duel-run.ts";

export const inMs = (duration: Duration): number => duration / milliseconds(1);

/**
 * The refused ballots form the pile. Two columns follow it, one for each proposer, with the lower ballot on the left.
 *
 * @param places the number of ballots for which the pile keeps room.
 */
export function duelSheet(run: DuelRun, places: number, isOver: boolean): Sheet {
  const events = run.world.events.filter((event) => event.kind === "send" || event.kind === "deliver");
  const history = historyOf({ names, events }, singleDecreeSheet(quorums) as SheetLens<unknown>);
  const sheet = observersSheet(history);
  const columns = sheet.columns.map((column, index) =>
    withMessages(column, history.heads[index]!.ballot as Ballot, run),
  );
  const size = refusalsIn(run).length;
  const idle = proposers.filter((node) => !columns.slice(size).some(({ owner }) => owner === names[node]));
  const button = run.backoff && !isOver ? `wait ${inMs(run.backoff.until - run.now)} ms` : undefined;
  const reserved = idle.map((node): Column => ({
    label: "",
    owner: names[node]!,
    proposed: [],
    isFast: false,
    boxes: sheet.rows.map(() => ({ votes: [], state: "open" })),
    verdict: { kind: "withheld", values: [] },
    status: "reserved",
    ...(button && { button }),
  }));
  return { ...sheet, columns: [...columns, ...reserved], pile: { size, places } };
}

function withMessages(column: Column, ballot: Ballot, run: DuelRun): Column {
  const message = inFlight(run).find((one) => sameBallot(one.message.ballot, ballot))?.message;
  const marks: Partial<Box> = {
    isRefused: refusalsIn(run).some((nack) => sameBallot(nack.ballot, ballot)),
    ...(message && {
      waiting: message.kind === "accept" ? { kind: "propose", value: message.value } : { kind: "ask" },
    }),
  };
  const accept = run.broadcasts.find(
    (one) => one.message.kind === "accept" && sameBallot(one.message.ballot, ballot),
  );
  // Without a backoff no time passes, so there are no delays to show.
  const isTimed = run.rules.retry.backoff(1).min > 0;
  return {
    ...column,
    // The promises arrive together, so none of them is late.
    boxes: column.boxes.map(({ promise, ...box }) => ({
      ...box,
      ...marks,
      ...(promise && { promise: { ...promise, isCounted: true } }),
    })),
    ...(accept && isTimed && { held: inMs((accept.arrivedAt ?? run.now) - accept.sentAt) }),
  };
}
