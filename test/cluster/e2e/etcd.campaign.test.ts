import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { ClusterRuns } from "./runs.ts";
import { needs, needsLinux, whyNoProgram } from "../../support/needs.ts";

const runs = new ClusterRuns();
afterAll(() => runs.end());

const etcd = ["--target", "etcd", "--nodes", "3"] as const;

describe("paxoslab cluster run --target etcd", needs(whyNoProgram("etcd", "etcd-server")), () => {
  it("finds etcd linearizable under kills, partitions, pauses and delays", async () => {
    const faults = ["--nemesis", "kill,cut,pause,delay", "--for", "20s"];
    const { code, out, err } = await runs.run(...etcd, ...faults, "--history", "etcd.jsonl");
    expect(out + err).toContain("Linearizable, and no acknowledged write was lost");
    expect(out).toMatch(/3 nodes ran etcd \d/);
    expect(out).toMatch(/killed|paused|cut off/);
    expect(code).toBe(0);
    const [header, ...calls] = (await readFile(join(runs.folder, "etcd.jsonl"), "utf8")).trim().split("\n");
    expect(JSON.parse(header!)).toMatchObject({ object: "key-value" });
    expect(calls.length).toBeGreaterThan(50);
    expect(runs.remains()).toEqual([]);
  });

  it("finds a stale read with --reads serializable", async () => {
    const faults = ["--reads", "serializable", "--nemesis", "cut", "--for", "20s"];
    // On a busy machine it may happen that nobody reads from a server while it is cut off.
    let ran = await runs.run(...etcd, ...faults, "--seed", "1");
    for (const seed of ["2", "3"]) {
      if (ran.code === 0) ran = await runs.run(...etcd, ...faults, "--seed", seed);
    }
    const { code, out } = ran;
    expect(out).toContain("Not linearizable");
    // The search may blame the stale read, or the write that it contradicts.
    expect(out).toMatch(/No sequential order of the calls explains this result:\n.*\bget\b/);
    expect(code).toBe(1);
  });

  it("reports a server that is killed from outside while it is paused", needsLinux, async () => {
    const { ended } = runs.start([...etcd, "--nemesis", "pause"]);
    await expect.poll(() => runs.isSomePaused(), { interval: 50 }).toBe(true);
    process.kill(runs.paused()[0]!, "SIGKILL");
    const { code, err } = await ended;
    expect(err).toMatch(/paxoslab: Node \d was killed by SIGKILL/);
    expect(code).toBe(5);
  });

  it("stops waiting for a leader if a server is killed during start-up", needsLinux, async () => {
    const { ended } = runs.start([...etcd, "--nemesis", "none"]);
    process.kill(await runs.started("--name=node-1"), "SIGKILL");
    const killedAt = performance.now();
    const { code, err } = await ended;
    expect(err).toContain("Node 1 was killed by SIGKILL");
    expect(code).toBe(5);
    // The wait for a leader would take a minute.
    expect(performance.now() - killedAt).toBeLessThan(30_000);
    expect(runs.alive()).toEqual([]);
  });

  it("leaves nothing behind when it is killed", needsLinux, async () => {
    const { child, ended } = runs.start([...etcd, "--nemesis", "pause"]);
    await expect.poll(() => runs.isSomePaused(), { interval: 50 }).toBe(true);
    child.kill("SIGKILL");
    await ended;
    await expect.poll(() => runs.alive()).toEqual([]);
    await expect.poll(() => runs.remains()).toEqual([]);
  });
});
