/** The sheet of the opening game, which says only what follows from the player's own rules. */
import { withBox, withColumn, type Box, type Column, type Sheet } from "../../../figures/sheet/index.ts";
import { sameData } from "../../../protocols/core/index.ts";
import { boardSheet, itemOf, type BoardSheet } from "../../../tools/board/index.ts";
import { colaba, names, plans, voters, type FundVote, type Proposer } from "../vote/protocol.ts";
import type { Beat } from "./beat.ts";
import { factsOf, sentIn, tapsAt, wouldVote, type Position, type Tap } from "./position.ts";

/** In the order of the sheet's columns. */
const attemptsOf = ({ model }: Position) =>
  model.requests!.map(({ node, request }) => ({ node, ...request })).sort((a, b) => a.attempt - b.attempt);

function unmarked<Part extends Box | Column>(part: Part): Omit<Part, "fault"> {
  const { fault: _, ...rest } = part;
  return rest;
}

/**
 * Hatches an empty box if its voter would refuse to vote there, and no other. Paxos's rules are not the player's yet, so their red
 * marks go, and only a vote that has made an answer false is pointed out. A proposer that is asking shows the plan that it wants.
 */
export function underOwnRules(sheet: Sheet, position: Position): Sheet {
  const [attempts, sent, { signed }] = [attemptsOf(position), sentIn(position), factsOf(position)];
  const columns = sheet.columns.map(unmarked).map((column, index) => {
    const { node, attempt, value } = attempts[index]!;
    const isOpen = (voter: number): boolean =>
      !position.state.nodes[voter]!.isUp ||
      (column.proposed.length > 0
        ? wouldVote(position, voter, { attempt, plan: column.proposed[0]! })
        : plans.some((plan) => wouldVote(position, voter, { attempt, plan }, true)));
    const boxes = column.boxes.map(unmarked).map((box, row) => {
      const own = sent.filter((message) => message.node === voters[row]);
      const voted = own.findIndex((message) => message.kind === "vote" && message.attempt === attempt);
      const misled = own
        .slice(0, Math.max(0, voted))
        .find((message) => message.kind === "answer" && message.attempt > attempt);
      const rival = misled && sheet.columns[attempts.findIndex((one) => one.attempt === misled.attempt)]!;
      return {
        ...box,
        // An answer that came too late told its proposer nothing, and needs no mark of its own.
        ...(box.promise?.isCounted === false && { promise: { isCounted: true, reports: null } }),
        state: voted !== -1 || isOpen(voters[row]!) ? ("open" as const) : ("closed" as const),
        ...(rival &&
          signed.length === 2 && {
            ring: { text: `after answering ${rival.label || rival.owner}`, isWarning: true },
          }),
      };
    });
    const proposer = position.state.nodes[node]!.state as Proposer | undefined;
    const isAsking = proposer?.isAsking && proposer.attempt === attempt;
    return { ...column, boxes, ...(isAsking && { proposed: [value] }) };
  });
  return { ...sheet, columns };
}

/** What Colaba's answers tell it. What it must propose is left to the player. */
export function colabasView(position: Position, hasVerdicts: boolean): Sheet {
  const { sheet } = boardSheet(position, [], 0, { seenBy: colaba, hasVerdicts });
  const own = sheet.columns.findLastIndex(({ owner }) => owner === names[colaba]);
  return withColumn(sheet, own, { verdict: { kind: "withheld", values: [] } });
}

/** A column is kept for an attempt that the player can still begin, so that no target moves when they do. */
function ballotsAt(position: Position): readonly number[] {
  const facts = factsOf(position);
  return attemptsOf(position).flatMap(({ node, attempt }) =>
    facts[node === colaba ? "colaba" : "dadar"].attempt > 0 ? attempt : [],
  );
}

/** The sheet on which play has stopped. If the beat is over and nothing is signed, it says what each attempt lacks. */
export function finalSheet(position: Position, tapLength: number, isOver: boolean): Sheet {
  const hasVerdicts = isOver && factsOf(position).signed.length === 0;
  const { sheet } = boardSheet(position, [], tapLength, { ballots: ballotsAt(position), hasVerdicts });
  return underOwnRules(sheet, position);
}

/**
 * The sheet of a beat in play, with its targets.
 * @param tapLength the number of actions in the player's latest tap, or 0 before the first.
 */
export function sheetInPlay(
  { hindsight }: Beat,
  position: Position,
  tapLength: number,
  hint?: Tap,
): BoardSheet<FundVote> {
  const items = tapsAt(position).map((tap) => {
    const item = itemOf(position, tap);
    const tag = tap[0]!.kind === "deliver" ? "tap to deliver" : "tap to begin";
    const ring = sameData(tap, hint) && ({ emphasis: "hint", tag } as const);
    return { ...item, text: item.command, isOffered: true, ...ring };
  });
  const { sheet, targets } = boardSheet(position, items, tapLength, { ballots: ballotsAt(position) });
  if (hindsight === undefined || tapLength > 0) return { sheet: underOwnRules(sheet, position), targets };
  const guesses = targets.filter(({ column }) => column === 0);
  return {
    sheet: guesses.reduce(
      (view, { row }) => withBox(view, row!, 0, { ring: { text: "drains?" } }),
      colabasView(hindsight, false),
    ),
    targets: guesses,
  };
}
