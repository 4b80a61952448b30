/** The lessons and exercises of the path "The course", which the lab and the terminal both follow. */
export const coreSteps: readonly string[] = [
  "01-bmc-meeting",
  "02-single-decree",
  "acceptor",
  "proposer",
  "03-failures",
  "04-duels",
  "paxos-server",
  "05-multi-paxos",
  "leader",
  "replica",
  "08-fast-paxos",
  "09-byzantine",
  "pbft-backup",
];
