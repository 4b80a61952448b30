import { fastPaxosChecks } from "./fast-paxos-checks.ts";
import { harnessFor, type Harness } from "./harness.ts";
import { ledgerChecks, multiPaxosChecks } from "./log-checks.ts";
import { durablePaxosChecks, paxosChecks } from "./paxos-checks.ts";
import { pbftChecks } from "./pbft-checks.ts";
import type { Subject } from "./subject.ts";
import attacks from "./recorded.json" with { type: "json" };

const recorded = attacks as unknown as Readonly<Record<string, Subject["recorded"]>>;

/** Checks and attacks the listing of lesson 02. */
export const paxosHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: paxosChecks,
  notChecked: "crashes.",
  recorded: recorded["Paxos"]!,
});

/** Checks and attacks the listing of lesson 03. */
export const durablePaxosHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: durablePaxosChecks,
  notChecked: "lost or corrupted disks.",
  recorded: recorded["DurablePaxos"]!,
});

/** Checks and attacks the listing of lesson 05. */
export const multiPaxosHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: multiPaxosChecks,
  notChecked: "crashes.",
  recorded: recorded["MultiPaxos"]!,
});

/** Checks and attacks the listing of lesson 05b. */
export const ledgerHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: ledgerChecks,
  notChecked: "needless elections, and how the balance is kept.",
  recorded: recorded["Ledger"]!,
});

/** Checks and attacks the listing of lesson 08. */
export const fastPaxosHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: fastPaxosChecks,
  notChecked: "crashes, and a second coordinator.",
  recorded: recorded["FastPaxos"]!,
});

/** Checks and attacks the listing of lesson 09. */
export const pbftHarness: Harness = /* @__PURE__ */ harnessFor({
  checksOf: pbftChecks,
  notChecked:
    "a liar that reports a certificate, that a request is executed only once, and anything but the quorums with more than four replicas.",
  recorded: recorded["Replica"]!,
});

export type { Harness };
export { MultiPaxos } from "./log-program.ts";
export { Paxos } from "./program.ts";
export { paxosRun } from "./paxos-protocol.ts";
export { fastRoundSheet } from "./fast-paxos-checks.ts";
export { listedLogSheet } from "./log-protocol.ts";
export { listedPbftSheet } from "./pbft-protocol.ts";
export { commandInWords } from "./log-runs.ts";
export { playbackOfAttack } from "./attack.ts";
export { ClassSource, type ProcessClass } from "./class-source.ts";
export { withOutsiders } from "./rehearsal.ts";
export { type ScriptedRun, wardNames } from "./subject.ts";
