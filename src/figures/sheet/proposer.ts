/** The sheet as one proposer knows it from its promises. */
import type { Head, History, Report } from "./history.ts";
import { distinct, hasVote, votesIn, type Box, type Column, type Sheet, type Verdict } from "./sheet.ts";

export function proposersSheet({ heads, rows, isMeeting }: History, own: number): Sheet {
  const { label, owner, isFast, reports } = heads[own]!;
  const earlier = columnsKnownTo(heads, own);
  const boxes = reports.map((last): Box => ({
    votes: [],
    state: "open",
    ...(last !== undefined && { promise: { isCounted: true, reports: last?.column ?? null } }),
  }));
  const verdict: Verdict = {
    kind: "next",
    values: distinct(earlier.flatMap((column) => column.verdict.values)),
  };
  return {
    rows: rows.map(({ name }, row) => ({ name, ...(reports[row] === undefined && { status: "silent" }) })),
    columns: [...earlier, { label, owner, isFast, proposed: [], boxes, verdict, status: "asking" }],
    isMeeting,
  };
}

/** The columns before the proposer's own. A report closes the boxes after its vote, and says nothing of those before it. */
export function columnsKnownTo(heads: readonly Head[], own: number): readonly Column[] {
  const { reports } = heads[own]!;
  const reported = reports.flatMap((last) => last ?? []).sort((a, b) => a.column - b.column);
  return heads.slice(0, own).map((head, column) => {
    const boxes = reports.map((last): Box => {
      if (last === undefined || (last !== null && column < last.column))
        return { votes: [], state: "unknown" };
      return last?.column === column
        ? { votes: [last.value], state: "open" }
        : { votes: [], state: "closed" };
    });
    const { label, owner, isFast } = head;
    const verdict = verdictOf(
      head,
      boxes,
      reported.filter((report) => report.column > column),
    );
    return { label, owner, isFast, proposed: isFast ? [] : votesIn(boxes), boxes, verdict };
  });
}

function verdictOf({ isFast, isWonBy }: Head, boxes: readonly Box[], later: readonly Report[]): Verdict {
  const seen = votesIn(boxes);
  const chosen = seen.filter((value) => isWonBy((row) => hasVote(boxes[row]!, value)));
  if (chosen.length > 0) return { kind: "chosen", values: chosen };
  const byCounting = (seen.length > 0 && !isFast ? seen : [...seen, null])
    .filter((value) => isWonBy((row) => boxes[row]!.state === "unknown" || hasVote(boxes[row]!, value)))
    .map((value) => value ?? later[0]?.value ?? null);
  // The induction step: had this column chosen a value, every later proposal would have it.
  const dissent = (value: string | null): Report | undefined =>
    later.find((report) => report.value !== value);
  const values = distinct(byCounting.filter((value) => dissent(value) === undefined));
  if (values.length > 0) return { kind: "maybe", values };
  return { kind: "dead", values, ...(byCounting.length > 0 && { because: dissent(byCounting[0]!)!.column }) };
}
