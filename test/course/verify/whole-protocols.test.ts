import { describe, expect, it } from "vitest";
import { swarm } from "../../../src/engine/sim/index.ts";
import { SettingError, StormSightings, wholeProtocols } from "../../../src/course/verify/index.ts";
import { subjectNamed } from "../../../src/course/verify/whole-protocols.ts";

describe("whole protocols in random storms", () => {
  it.each([...wholeProtocols])("%s serves its clients in most of them, and breaks nothing", (_, make) => {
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

it("an unknown name is refused with the names there are", () => {
  expect(() => subjectNamed("nonsense", {})).toThrow(SettingError);
  expect(() => subjectNamed("nonsense", {})).toThrowErrorMatchingInlineSnapshot(
    `[SettingError: Unknown model nonsense; expected one of single-decree, multi-paxos, raft, viewstamped-replication, zab, fast-paxos, pbft, hotstuff, naive-first-come, naive-majority, two-phase-commit, paxos-commit, register-paxos, message-set-paxos, duel, patient-duel, election, patient-election.]`,
  );
});
