import { fastPaxosStages } from "./fast-paxos-checks.ts";
import { harnessFor, type Harness, type Subject } from "./harness.ts";
import { durablePaxosStages, paxosStages } from "./paxos-checks.ts";
import { pbftStages } from "./pbft-checks.ts";
import attacks from "./recorded.json" with { type: "json" };

const recorded = attacks as unknown as Readonly<Record<string, Subject["recorded"]>>;

/** Checks and attacks the listing of lesson 02. */
export const paxosHarness: Harness = /* @__PURE__ */ harnessFor({
  stages: paxosStages,
  notChecked: "crashes, and progress in more than one run.",
  recorded: recorded["Paxos"]!,
});

/** Checks and attacks the listing of lesson 03. */
export const durablePaxosHarness: Harness = /* @__PURE__ */ harnessFor({
  stages: durablePaxosStages,
  notChecked: "lost or corrupted disks, and progress in more than one run.",
  recorded: recorded["DurablePaxos"]!,
});

/** Checks and attacks the listing of lesson 08. */
export const fastPaxosHarness: Harness = /* @__PURE__ */ harnessFor({
  stages: fastPaxosStages,
  notChecked: "crashes, a second coordinator, and progress in more than one run.",
  recorded: recorded["FastPaxos"]!,
});

/** Checks and attacks the listing of lesson 09. */
export const pbftHarness: Harness = /* @__PURE__ */ harnessFor({
  stages: pbftStages,
  notChecked:
    "more than four replicas, a liar that reports a certificate, that a request is executed only once, and progress in more than one run.",
  recorded: recorded["Replica"]!,
});

export type { Harness };
export { Paxos } from "./program.ts";
export { paxosRun } from "./paxos-protocol.ts";
