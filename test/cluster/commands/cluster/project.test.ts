import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { resolveConfig, resolveSource } from "../../../../src/cluster/commands/cluster/config.ts";

const flags = { for: 1_000, seed: 1, clients: 1, rate: 1, reads: "linearizable" } as const;
const folder = mkdtempSync(join(tmpdir(), "project-"));
beforeAll(() => void vi.stubEnv("PAXOSLAB_EXERCISES", folder));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const idle = `export const server = () => ({ name: "idle", initial: () => 0, step: (state) => ({ state, effects: [] }) });`;

it("resolveConfig takes the server count and workload from the project in the file name", async () => {
  const store = await resolveConfig(fileWith("any-name.js", idle), flags);
  expect([store.nodes, store.timeout, store.workload().object]).toEqual([5, 150, "key-value"]);
  expect(await resolveConfig(fileWith("kv-server.js", idle), flags)).toMatchObject({
    nodes: 1,
    nemesis: ["kill", "pause"],
  });
  const paxos = await resolveConfig(fileWith("paxos-server.js", idle), { ...flags, nodes: 3 });
  expect([paxos.nodes, paxos.workload().lastReads()]).toMatchObject([3, [{ kind: "propose" }]]);
});

it("resolveConfig rejects a server count that the project does not support", async () => {
  await expect(resolveConfig(fileWith("four.js", idle), { ...flags, nodes: 4 })).rejects.toThrow(
    "--nodes must be 3 or 5 for replicated-store, but got 4.",
  );
});

it("resolveConfig reports a `server` that throws or returns no protocol", async () => {
  const throwing = fileWith("throws.js", `export function server() { throw new Error("not yet"); }`);
  await expect(resolveConfig(throwing, flags)).rejects.toThrow(/`server\(.*\)` in .* throws Error: not yet/);
  const empty = fileWith("empty.js", "export function server() {}");
  await expect(resolveConfig(empty, flags)).rejects.toThrow("must return a protocol");
});

it("resolveSource finds a started project's file by the project's name or folder", async () => {
  await expect(resolveSource("replicated-store")).rejects.toThrow("You have not started replicated-store");
  mkdirSync(join(folder, "replicated-store"));
  const path = fileWith("replicated-store/replicated-store.ts", idle);
  for (const argument of ["replicated-store", "replicated-store.ts", join(folder, "replicated-store"), path])
    expect(await resolveSource(argument)).toEqual({ kind: "file", path });
  await expect(resolveSource("elsewhere/replicated-store.ts")).rejects.toThrow("not found");
});
