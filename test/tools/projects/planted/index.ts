import { viewstampedBugs } from "./viewstamped.ts";
import { blindPaxosBugs } from "./blind-paxos.ts";
import { blindStoreBugs } from "./blind-stores.ts";
import type { PlantedBug } from "./bug.ts";
import { highRoundBugs } from "./high-rounds.ts";
import { kvServerBugs } from "./kv-server.ts";
import { ownVoteBugs } from "./own-votes.ts";
import { paxosServerBugs } from "./paxos-server.ts";
import { preVoteBugs } from "./pre-vote.ts";
import { storeBugs } from "./replicated-store.ts";
import { staleStateBugs } from "./stale-state.ts";
import { textbookBugs } from "./textbook.ts";
import { workloadBugs } from "./workloads.ts";

export const plantedBugs: readonly PlantedBug[] = [
  ...kvServerBugs,
  ...paxosServerBugs,
  ...ownVoteBugs.map((bug) => ({ ...bug, name: `own votes: ${bug.name}` })),
  ...highRoundBugs.map((bug) => ({ ...bug, name: `high rounds: ${bug.name}` })),
  ...staleStateBugs.map((bug) => ({ ...bug, name: `stale state: ${bug.name}` })),
  ...storeBugs,
  ...viewstampedBugs.map((bug) => ({ ...bug, name: `viewstamped: ${bug.name}` })),
  ...[...blindPaxosBugs, ...blindStoreBugs].map((bug) => ({ ...bug, name: `blind: ${bug.name}` })),
  ...preVoteBugs.map((bug) => ({ ...bug, name: `pre-vote: ${bug.name}` })),
  ...textbookBugs,
  ...workloadBugs,
];
