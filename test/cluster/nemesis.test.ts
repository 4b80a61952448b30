import { describe, expect, it } from "vitest";
import { generateFaults, type PlannedFault } from "../../src/cluster/nemesis.ts";
import type { FaultKind } from "../../src/cluster/names.ts";

/** The first 60 faults. */
function sampleFaults(
  kinds: readonly FaultKind[],
  nodes: number,
  seed: number,
  spared?: readonly number[],
): readonly PlannedFault[] {
  const faults: PlannedFault[] = [];
  for (const fault of generateFaults(kinds, nodes, seed, spared)) if (faults.push(fault) === 60) break;
  return faults;
}

describe("generateFaults", () => {
  it("gives the same faults for the same seed, and different ones for another", () => {
    expect(sampleFaults(["kill", "cut"], 5, 7)).toEqual(sampleFaults(["kill", "cut"], 5, 7));
    expect(sampleFaults(["kill", "cut"], 5, 7)).not.toEqual(sampleFaults(["kill", "cut"], 5, 8));
  });

  it("affects only a minority of nodes, except in power failures", () => {
    const faults = sampleFaults(["kill", "cut", "pause", "delay", "fill"], 5, 1);
    const [all, few] = [
      faults.filter(({ nodes }) => nodes.length === 5),
      faults.filter(({ nodes }) => nodes.length < 3),
    ];
    expect(all.length).toBeGreaterThan(0);
    expect(all.every(({ kind }) => kind === "kill")).toBe(true);
    expect(all.length + few.length).toBe(faults.length);
    expect(new Set(faults.map(({ kind }) => kind)).size).toBe(5);
  });

  it("makes every other kill a power failure, starting with the first", () => {
    const sizes = sampleFaults(["kill", "cut"], 3, 4)
      .filter(({ kind }) => kind === "kill")
      .map(({ nodes }) => nodes.length);
    expect(sizes.slice(0, 4)).toEqual([3, 1, 3, 1]);
  });

  it("generates kills twice as often as other faults, mostly of the leader", () => {
    const faults = sampleFaults(["kill", "cut", "pause"], 5, 2);
    expect(faults.filter(({ kind }) => kind === "kill")).toHaveLength(30);
    const kills = faults.filter(({ kind, nodes }) => kind === "kill" && nodes.length < 5);
    expect(kills.filter(({ targetsLeader: isForLeader }) => isForLeader).length).toBeGreaterThan(
      kills.length / 2,
    );
  });

  it("uses all three patterns of disk stalls in power failures", () => {
    const failures = sampleFaults(["kill"], 5, 3).filter(({ nodes }) => nodes.length === 5);
    expect(new Set(failures.map(({ stalls }) => stalls)).size).toBe(3);
  });

  it("never kills a spared node, but may partition it", () => {
    const faults = sampleFaults(["kill", "fill", "cut"], 3, 1, [0]);
    const hitting = faults.filter(({ nodes, spared }) => nodes.includes(0) || !spared.includes(0));
    expect(new Set(hitting.map(({ kind }) => kind))).toEqual(new Set(["cut"]));
    expect(faults.find(({ kind }) => kind === "kill")!.nodes).toEqual([1, 2]);
  });

  it("generates nothing if no kind of fault is enabled", () => {
    expect(sampleFaults([], 5, 1)).toEqual([]);
  });
});
