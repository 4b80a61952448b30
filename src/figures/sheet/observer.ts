/** The sheet as an observer of all messages sees it, with a mark wherever a rule is broken. */
import { closerOf, hiddenVotes, lateVote, rashProposal, votesOf, type Voter } from "./broken-rules.ts";
import type { Head, History } from "./history.ts";
import { distinct, hasVote, votesIn, type Box, type Sheet, type Verdict } from "./sheet.ts";

export function observersSheet({ heads, rows, closes, isMeeting }: History): Sheet {
  const columns = heads.map((head, column) => {
    const { label, owner, proposed, isFast, status } = head;
    const boxes = rows.map((voter, row) => boxOf(voter, column, head.reports[row], closes));
    const broken =
      proposed.length > 1 ? ({ kind: "two values" } as const) : rashProposal({ heads, closes }, column);
    return {
      label,
      owner,
      proposed,
      isFast,
      boxes,
      verdict: isMeeting ? signatureOf(head, boxes, rows) : verdictOf(head, boxes, rows),
      ...(status && { status }),
      ...(broken && { fault: broken }),
    };
  });
  return { rows: rows.map(({ name, status }) => ({ name, ...(status && { status }) })), columns, isMeeting };
}

function boxOf(
  voter: Voter,
  column: number,
  counted: Head["reports"][number],
  closes: History["closes"],
): Box {
  const votes = distinct(votesOf(voter, column).map(({ value }) => value!));
  const promise = voter.deeds.find((deed) => deed.kind === "promise" && deed.column === column);
  const last = counted === undefined ? promise?.last : counted;
  const broken =
    votes.length > 1
      ? ({ kind: "two votes" } as const)
      : (lateVote(voter, column, closes) ?? hiddenVotes(voter, column).at(-1))?.broken;
  return {
    votes,
    state: closerOf(voter, column, closes) === undefined ? "open" : "closed",
    ...(last !== undefined && {
      promise: { isCounted: counted !== undefined, reports: last?.column ?? null },
    }),
    ...(broken && { fault: broken }),
  };
}

function signatureOf(head: Head, boxes: readonly Box[], rows: readonly Voter[]): Verdict {
  if (head.isCounted) return { kind: "chosen", values: votesIn(boxes) };
  const verdict = verdictOf(head, boxes, rows);
  return verdict.kind === "chosen" ? { ...verdict, kind: "open" } : verdict;
}

/** Assumes that every acceptor keeps its promises from now on. */
function verdictOf(
  { proposed, isFast, isWonBy }: Head,
  boxes: readonly Box[],
  rows: readonly Voter[],
): Verdict {
  const known = distinct([...proposed, ...votesIn(boxes)]);
  const chosen = known.filter((value) => isWonBy((row) => hasVote(boxes[row]!, value)));
  if (chosen.length > 0) return { kind: "chosen", values: chosen };
  const isFree = (row: number): boolean => boxes[row]!.votes.length === 0 && boxes[row]!.state === "open";
  const values = (known.length > 0 && !isFast ? known : [...known, null]).filter((value) =>
    isWonBy((row) => hasVote(boxes[row]!, value) || isFree(row)),
  );
  if (values.length === 0) return { kind: "dead", values };
  const down = [...rows.keys()].filter((row) => rows[row]!.status === "crashed" && isFree(row));
  const canGoOn = values.some((value) =>
    isWonBy((row) => hasVote(boxes[row]!, value) || (isFree(row) && !down.includes(row))),
  );
  return { kind: "open", values, ...(!canGoOn && { needs: down }) };
}
