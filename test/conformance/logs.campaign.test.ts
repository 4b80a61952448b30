import { testLogOf } from "./log-suites.ts";

/** Those of which `npm test` runs only the first storms. */
for (const folder of ["multi-paxos", "raft", "zab", "viewstamped-replication", "hotstuff"]) testLogOf(folder);
