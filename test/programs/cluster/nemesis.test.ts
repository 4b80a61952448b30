import { describe, expect, it } from "vitest";
import { generateFaults, type PlannedFault } from "../../../src/programs/cluster/nemesis.ts";
import type { FaultKind } from "../../../src/programs/cluster/names.ts";

/** The first 60 faults. */
function some(
  kinds: readonly FaultKind[],
  nodes: number,
  seed: number,
  spared?: readonly number[],
): readonly PlannedFault[] {
  const faults: PlannedFault[] = [];
  for (const fault of generateFaults(kinds, nodes, seed, spared)) if (faults.push(fault) === 60) break;
  return faults;
}

describe("the faults of a cluster", () => {
  it("are the same for the same seed, and others for another", () => {
    expect(some(["kill", "cut"], 5, 7)).toEqual(some(["kill", "cut"], 5, 7));
    expect(some(["kill", "cut"], 5, 7)).not.toEqual(some(["kill", "cut"], 5, 8));
  });

  it("leave a majority alone, except for power failures", () => {
    const faults = some(["kill", "cut", "pause", "delay", "fill"], 5, 1);
    const [all, few] = [
      faults.filter(({ nodes }) => nodes.length === 5),
      faults.filter(({ nodes }) => nodes.length < 3),
    ];
    expect(all.length).toBeGreaterThan(0);
    expect(all.every(({ kind }) => kind === "kill")).toBe(true);
    expect(all.length + few.length).toBe(faults.length);
    expect(new Set(faults.map(({ kind }) => kind)).size).toBe(5);
  });

  it("begin with a power failure, and every second kill is one", () => {
    const sizes = some(["kill", "cut"], 3, 4)
      .filter(({ kind }) => kind === "kill")
      .map(({ nodes }) => nodes.length);
    expect(sizes.slice(0, 4)).toEqual([3, 1, 3, 1]);
  });

  it("are kills twice as often as others, mostly of the leader", () => {
    const faults = some(["kill", "cut", "pause"], 5, 2);
    expect(faults.filter(({ kind }) => kind === "kill")).toHaveLength(30);
    const kills = faults.filter(({ kind, nodes }) => kind === "kill" && nodes.length < 5);
    expect(kills.filter(({ targetsLeader: isForLeader }) => isForLeader).length).toBeGreaterThan(
      kills.length / 2,
    );
  });

  it("stall the disks of the leader, and those of a majority with it and without it", () => {
    const failures = some(["kill"], 5, 3).filter(({ nodes }) => nodes.length === 5);
    expect(new Set(failures.map(({ stalls }) => stalls)).size).toBe(3);
  });

  it("kill no node that is spared, but may cut it off", () => {
    const faults = some(["kill", "fill", "cut"], 3, 1, [0]);
    const hitting = faults.filter(({ nodes, spared }) => nodes.includes(0) || !spared.includes(0));
    expect(new Set(hitting.map(({ kind }) => kind))).toEqual(new Set(["cut"]));
    expect(faults.find(({ kind }) => kind === "kill")!.nodes).toEqual([1, 2]);
  });

  it("are none if none are wanted", () => {
    expect(some([], 5, 1)).toEqual([]);
  });
});
