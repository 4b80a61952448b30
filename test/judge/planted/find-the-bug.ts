import { variationsOf } from "../../../src/judge/core/exercise.ts";
import type { Schedules } from "../../../src/judge/exercises/find-the-bug/port.ts";

/** Kurla proposes, too, before Bandra’s proposal is accepted. */
const twoProposals = `ask Bandra
deliver prepare from Bandra to Bandra
deliver prepare from Bandra to Andheri
deliver promise from Bandra to Bandra
deliver promise from Andheri to Bandra
ask Kurla
deliver prepare from Kurla to Kurla
deliver prepare from Kurla to Andheri
deliver promise from Kurla to Kurla
deliver promise from Andheri to Kurla
deliver accept from Kurla to Kurla
deliver accept from Kurla to Bandra
deliver accept from Bandra to Bandra`;

/** Schedules that break the implementations; the last one in another way than the reference. */
export const runs = {
  acceptor: `${twoProposals}
ask Andheri
deliver prepare from Andheri to Bandra
deliver prepare from Andheri to Andheri
deliver promise from Bandra to Andheri
deliver promise from Andheri to Andheri
deliver accept from Andheri to Andheri
deliver accept from Andheri to Bandra`,
  disk: `ask Bandra
deliver prepare from Bandra to Bandra
deliver prepare from Bandra to Kurla
deliver promise from Bandra to Bandra
deliver promise from Kurla to Bandra
ask Kurla
deliver prepare from Kurla to Kurla
deliver prepare from Kurla to Andheri
deliver promise from Kurla to Kurla
deliver promise from Andheri to Kurla
crash Andheri
restart Andheri
deliver accept from Bandra to Bandra
deliver accept from Bandra to Andheri
deliver accept from Kurla to Kurla
deliver accept from Kurla to Andheri`,
  proposer: `ask Bandra
deliver prepare from Bandra to Bandra
deliver prepare from Bandra to Kurla
timer Bandra
ask Kurla
deliver prepare from Kurla to Kurla
deliver prepare from Kurla to Andheri
deliver promise from Kurla to Kurla
deliver promise from Andheri to Kurla
deliver accept from Kurla to Kurla
deliver accept from Kurla to Andheri
deliver promise 1:0 from Bandra to Bandra
deliver promise 1:0 from Kurla to Bandra
deliver accept from Bandra to Bandra
deliver accept from Bandra to Kurla`,
  acceptorAgain: `${twoProposals}
timer Bandra
deliver prepare from Bandra to Bandra
deliver prepare from Bandra to Andheri
deliver promise from Bandra to Bandra
deliver promise from Andheri to Bandra
deliver accept 2:0 from Bandra to Bandra
deliver accept 2:0 from Bandra to Andheri`,
} as const;

/** Solutions by their names: other schedules in the place of some that break the implementations. */
export const schedules = (named: Readonly<Record<string, Partial<Record<keyof Schedules, string>>>>) =>
  variationsOf<Readonly<Record<keyof Schedules, string>>, Schedules>(
    runs,
    named,
    ({ acceptor, disk, proposer }) => ({
      acceptor: () => acceptor,
      disk: () => disk,
      proposer: () => proposer,
    }),
  );

const without = (schedule: string, line: string): string => schedule.replace(line, "");

/** Schedules that break nothing, that are not possible, or that need other faults than there are. */
export const contrived = schedules({
  "stops one step too early": { acceptor: runs.acceptor.split("\n").slice(0, -1).join("\n") },
  "shows a run in which one value is chosen": {
    disk: runs.disk.split("\n").slice(0, -2).join("\n"),
  },
  "says what comes of it instead of making it happen": {
    acceptor: "two values are chosen",
  },
  "delivers a message that nobody has sent": {
    proposer:
      "ask Bandra\nask Kurla\ndeliver accept from Bandra to Andheri\ndeliver accept from Kurla to Andheri",
  },
  "delivers a message twice": {
    acceptor: `ask Bandra\ndeliver prepare from Bandra to Kurla\ndeliver prepare from Bandra to Kurla\n${runs.acceptor}`,
  },
  "crashes a ward where nobody crashes": { acceptor: runs.disk },
  "crashes two wards where one may crash": {
    disk: runs.disk.replace("crash Andheri", "crash Kurla\nrestart Kurla\ncrash Andheri"),
  },
  "goes on with a ward that is down": { disk: without(runs.disk, "restart Andheri\n") },
  "forgets the crash": { disk: without(runs.disk, "crash Andheri\nrestart Andheri\n") },
  "lets a timer ring that does not run": { proposer: `timer Bandra\n${runs.proposer}` },
  "asks a ward a second time": { proposer: runs.proposer.replace("timer Bandra", "ask Bandra") },
  "has the right run for another implementation": {
    disk: runs.proposer,
    proposer: runs.disk,
  },
  "breaks only the first implementation": { disk: runs.acceptor, proposer: runs.acceptor },
});
