import { runs, schedules } from "../planted/find-the-bug.ts";

const nextWard: Readonly<Record<string, string>> = { Bandra: "Kurla", Kurla: "Andheri", Andheri: "Bandra" };

const inOtherWards = (schedule: string): string =>
  schedule.replace(/Bandra|Kurla|Andheri/g, (ward) => nextWard[ward]!).replaceAll("1:0", "1:1");

/** Other runs that break the implementations, and other ways to type them. */
export const variants = schedules({
  "types short names in small letters, with numbers and comments": {
    acceptor: runs.acceptor
      .split("\n")
      .map((line, index) => `${index + 1}. ${line.replace(/([BKA])[a-z]+/g, "$1").toLowerCase()} # ${index}`)
      .join("\r\n"),
  },
  "uses the names of the phases in the paper": {
    proposer: runs.proposer
      .replaceAll("deliver prepare", "deliver 1a")
      .replaceAll("deliver promise", "deliver 1b")
      .replaceAll("deliver accept", "deliver 2a"),
  },
  "does the same in other wards": {
    disk: inOtherWards(runs.disk),
    proposer: inOtherWards(runs.proposer),
  },
  "goes on after the property is broken, and tells the clerk": {
    disk: `${runs.disk}\ndeliver accepted from Andheri to the clerk\nno step at all`,
  },
  "tells the clerk on the way, so that he learns two values": {
    proposer: runs.proposer.replace(
      "deliver promise 1:0 from Bandra",
      "deliver accepted from Kurla to clerk\ndeliver accepted from Andheri to clerk\ndeliver promise 1:0 from Bandra",
    ),
  },
  "breaks the first with a second ballot of the same ward": { acceptor: runs.acceptorAgain },
});
