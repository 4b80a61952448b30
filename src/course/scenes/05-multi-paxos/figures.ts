/** The figures of the run in payday.ts. */
import type { Run } from "../../../engine/sim/index.ts";
import { show, voteSheet, type SheetFigure } from "../../../figures/index.ts";
import { milliseconds, type Time } from "../../../protocols/core/index.ts";
import { executedBy, forgetsSessions, type WardLog } from "../../scenarios/index.ts";
import { bandra, dadar, kurla } from "../../scenarios/wards.ts";
import { showSpaceTime } from "../output.ts";
import { electionTime, healedAt, paydayRun } from "./payday.ts";

/** Draws a payment entering the log. */
export function firstPayment(): {
  readonly payday: Run<WardLog>;
  readonly electedAt: Time;
  readonly healedAt: Time;
} {
  const payday = paydayRun();
  show(
    voteSheet(payday.trace, {
      title: "A payment of 120 enters slot 1",
      until: milliseconds(565),
      slots: { to: 1 },
    }),
  );
  return { payday, electedAt: electionTime(payday), healedAt };
}

/** Draws the log after Bandra's phase 1 and up to three commands, and the messages of the first commands. */
export function preparedLog(commands: number): void {
  const { trace } = paydayRun();
  show(
    voteSheet(trace, {
      title: "One promise guards every slot",
      until: milliseconds([490, 535, 575, 591][commands]!),
    }),
  );
  const phases = trace.events.filter(
    (event) =>
      "message" in event &&
      event.at < milliseconds(585) &&
      ["prepare", "promise", "accept", "accepted"].includes(event.message.kind),
  );
  showSpaceTime(
    { ...trace, events: phases },
    {
      title: "One phase 1, and then one round trip for each command",
      nodes: [bandra, kurla],
      from: milliseconds(195),
      to: milliseconds(560),
      scale: "compressed",
      messageLabels: true,
      words: {
        message: (message) => {
          const { kind, slot } = message as { kind: string; slot?: number };
          return slot === undefined ? kind : `${kind} slot ${slot}`;
        },
      },
      filter: ({ from, to }) => from + to === kurla,
    },
  );
}

/** Draws the log before Dadar's election, and as its promises showed it. */
export function logAtElection(): Readonly<Record<"beforeElection" | "afterPromises", SheetFigure>> {
  const payday = paydayRun();
  const until = electionTime(payday) - milliseconds(1);
  const beforeElection = voteSheet(payday.trace, {
    title: "What you could not see",
    until,
    slots: { from: 2 },
  });
  const afterPromises = voteSheet(payday.trace, { seenBy: "2:3" });
  show(beforeElection);
  show(afterPromises);
  return { beforeElection, afterPromises };
}

/** Draws slot 3 after the takeover. */
export function slotAfterTakeover(): SheetFigure {
  const payday = paydayRun();
  const until = electionTime(payday) + milliseconds(50);
  const sheet = voteSheet(payday.trace, {
    title: "A no-op settles slot 3",
    until,
    slots: { from: 3, to: 3 },
  });
  show(sheet);
  return sheet;
}

/** Draws the log after the partition has healed. */
export function healedLog(): void {
  show(voteSheet(paydayRun().trace, { title: "After the partition has healed", slots: { from: 3, to: 7 } }));
}

/** Shows what a replica does with each slot, with or without sessions. */
export function appliedSlots(hasSessions: boolean): ReturnType<typeof executedBy> {
  const applied = executedBy(dadar, paydayRun(hasSessions ? {} : forgetsSessions));
  show(
    applied.map((row) => ({
      slot: row.slot,
      command: row.holds,
      client: row["of client"],
      "the replica": row["the ward"],
    })),
  );
  return applied;
}
