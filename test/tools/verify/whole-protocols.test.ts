import { describe, expect, it } from "vitest";
import { swarm } from "../../../src/engine/sim/index.ts";
import { SettingError, StormSightings, wholeProtocols } from "../../../src/tools/verify/index.ts";
import { subjectNamed } from "../../../src/tools/verify/whole-protocols.ts";

describe("complete protocols under random faults", () => {
  it.each([...wholeProtocols])("%s decides in most runs and violates no property", (_, make) => {
    const test = make();
    const sightings = new StormSightings(test.sometimes);
    const { failure } = swarm({
      ...test,
      properties: [...test.properties, sightings.property],
      untilIdle: 400,
      runs: 15,
      onRun: () => sightings.next(),
    });
    expect(failure).toBeNull();
    const { decided, sometimes } = sightings.counts;
    expect(decided).toBeGreaterThan(10);
    expect(sometimes.filter(({ storms }) => storms === 0)).toEqual([]);
  });
});

it("subjectNamed rejects an unknown model and lists the valid names", () => {
  expect(() => subjectNamed("nonsense", {})).toThrow(SettingError);
  expect(() => subjectNamed("nonsense", {})).toThrowErrorMatchingInlineSnapshot(
    `[SettingError: Unknown model nonsense; expected one of single-decree, multi-paxos, raft, viewstamped-replication, zab, fast-paxos, pbft, hotstuff, naive-first-come, naive-majority, two-phase-commit, paxos-commit, register-paxos, message-set-paxos, duel, patient-duel, election, patient-election.]`,
  );
});
