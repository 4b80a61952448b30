import { commonMembers, fastPaxosLabels, show, voteSheet, type SheetFigure } from "../../../figures/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { contention, nearAndFar } from "../../scenarios/index.ts";
import { showSpaceTime } from "../output.ts";
import { halfHeardRace, mixedRace, overturnedRace } from "./race.ts";

type Contention = ReturnType<typeof contention.run>;

/** Draws the messages of a classic and a fast round with a single client. */
export function classicAndFastRound(): Readonly<Record<"classicAlone" | "alone", Contention>> {
  const classicAlone = contention.run({ rounds: "classic", proposers: 1 });
  const alone = contention.run({ proposers: 1 });
  for (const [kind, { trace, summary }] of [
    ["classic", classicAlone],
    ["fast", alone],
  ] as const) {
    showSpaceTime(trace, {
      ...fastPaxosLabels,
      from: milliseconds(95),
      to: milliseconds(135),
      colourBy: "value",
      title: `In a ${kind} round, Desai waits for ${summary.delays} message delays`,
    });
  }
  return { classicAlone, alone };
}

/** Draws a fast round with votes for two values. */
export function mixedRound(): SheetFigure {
  const sheet = voteSheet(mixedRace().trace, { title: "One round, with votes for two values" });
  show(sheet);
  return sheet;
}

/** Draws a run with a Mayor who follows the most votes. */
export function mostVotesRecovery(): SheetFigure {
  const title = "The Mayor follows the most votes, and two values are chosen";
  const sheet = voteSheet(overturnedRace().trace, { title });
  show(sheet);
  return sheet;
}

/** Draws what the three reported votes tell the Mayor. */
export function reportedVotes(): SheetFigure {
  const sheet = voteSheet(halfHeardRace().trace, {
    title: "What three votes tell the Mayor",
    seenBy: "round 2",
  });
  show(sheet);
  return sheet;
}

/** Draws how a phase 1 quorum and two fast quorums overlap. */
export function threeQuorums(): void {
  show(
    commonMembers(
      ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba"],
      {
        "phase 1 quorum": ["Bandra", "Kurla", "Andheri"],
        "fast quorum for the drains": ["Bandra", "Kurla", "Dadar", "Colaba"],
        "fast quorum for the pumps": ["Bandra", "Andheri", "Dadar", "Colaba"],
      },
      { title: "The three quorums leave out at most 2 + 1 + 1 = 4 of the 5 acceptors" },
    ),
  );
}

/** Draws the votes of a collision and of the recovery that follows it. */
export function collision(): { readonly collided: Contention; readonly collisionSheet: SheetFigure } {
  const collided = contention.run({
    between: nearAndFar(milliseconds(8), milliseconds(10)),
    recovery: "coordinated",
  });
  const collisionSheet = voteSheet(collided.trace, { title: "Three votes against two, and a classic round" });
  show(collisionSheet);
  return { collided, collisionSheet };
}
