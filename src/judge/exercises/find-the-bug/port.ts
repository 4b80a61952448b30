import type { SuspectName } from "../../../course/systems/find-the-bug/index.ts";
import type { Port } from "../../core/port.ts";

/** For each implementation, the schedule of a run that breaks it. */
export type Schedules = Readonly<Record<SuspectName, () => string>>;

/** The schedules as lists of lines. The sandbox only returns them, and the judge replays them. */
export type ScheduleCalls = Readonly<Record<SuspectName, () => readonly string[]>>;

export const port: Port<Schedules, ScheduleCalls> = {
  file: "find-the-bug.ts",
  exports: ["acceptor", "disk", "proposer"],
  calls: {
    acceptor: ({ acceptor }) => linesIn(acceptor()),
    disk: ({ disk }) => linesIn(disk()),
    proposer: ({ proposer }) => linesIn(proposer()),
  },
  provides: {},
};

/** An answer may not contain control characters, so line breaks and tabs are removed here. */
const linesIn = (schedule: unknown): unknown =>
  typeof schedule === "string" ? schedule.split(/\r?\n/).map((line) => line.replaceAll("\t", " ")) : schedule;
