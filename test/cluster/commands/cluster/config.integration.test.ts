import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { resolveConfig, type ClusterConfig } from "../../../../src/cluster/commands/cluster/config.ts";

const flags = { nodes: 3, for: 1_000, seed: 1, clients: 1, rate: 1, reads: "linearizable" } as const;

it("resolveConfig accepts a protocol file or --target, but not both", async () => {
  expect((await resolveConfig(undefined, flags)).nemesis).toEqual(["kill", "cut", "pause"]);
  expect((await resolveConfig(undefined, { ...flags, target: "etcd" })).nemesis).toContain("cut");
  await expect(resolveConfig("hasty.ts", { ...flags, target: "etcd" })).rejects.toThrow(
    "Specify either hasty.ts or",
  );
});

it("resolveConfig rejects faults and options that the target does not support", async () => {
  const supported = process.platform === "win32" ? "kill,cut,delay" : "kill,cut,pause,delay";
  await expect(resolveConfig(undefined, { ...flags, target: "etcd", nemesis: ["fill"] })).rejects.toThrow(
    `The fault fill is not supported for etcd on this platform. Use none, or any of "${supported}".`,
  );
  await expect(resolveConfig(undefined, { ...flags, reads: "serializable" })).rejects.toThrow(
    "requires --target",
  );
});

it("resolveConfig takes the server count from the file, and cannot partition a single server", async () => {
  const store = fileURLToPath(new URL("../../../../docs/example-protocol/store.ts", import.meta.url));
  const { nodes: _, ...others } = flags;
  expect(await resolveConfig(store, others)).toMatchObject({
    nodes: 1,
    nemesis: ["kill", "pause"],
    mayFailOverOnce: false,
  });
  await expect(resolveConfig(store, flags)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[CliError: The protocol file sets the number of servers to 1. Remove --nodes.]`,
  );
  await expect(resolveConfig(store, { ...others, nemesis: ["cut"] })).rejects.toThrow(
    "remove cut from --nemesis",
  );
});

it("resolveConfig lists the properties of a file that a cluster cannot check", async ({ onTestFinished }) => {
  const pair = new URL("../../../../docs/examples/pair.js", import.meta.url);
  const folder = await mkdtemp(join(tmpdir(), "setting-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, "more.js");
  await writeFile(
    file,
    `import pair from ${JSON.stringify(pair.href)};
    const named = (name) => [{ name, holds: () => true }];
    export default {
      ...pair,
      properties: [...pair.properties, { name: "property", initial: 0, observe: () => 0, violation: () => null }],
      invariants: named("invariant"),
      stepInvariants: named("step invariant"),
      eventually: named("eventually"),
      sometimes: [{ name: "sometimes", event: () => true }],
    };`,
  );
  const { unchecked } = await resolveConfig(file, { ...flags, nodes: 2 });
  expect(unchecked).toEqual(["property", "invariant", "step invariant", "eventually", "sometimes"]);
});

it("resolveConfig takes the client timeout and the nodes that may crash from the file", async ({
  onTestFinished,
}) => {
  const pair = await readFile(new URL("../../../../docs/examples/pair.js", import.meta.url), "utf8");
  const folder = await mkdtemp(join(tmpdir(), "setting-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const settingWith = async (crashing: number, nemesis?: readonly ["kill"]): Promise<ClusterConfig> => {
    const file = join(folder, `pair-${crashing}.js`);
    const text = pair
      .replace("most: 1", `most: 1, nodes: [${crashing}]`)
      .replace("attempts: 2", "attempts: 2, timeout: 250_000");
    await writeFile(file, text);
    return resolveConfig(file, { ...flags, nodes: 2, ...(nemesis && { nemesis }) });
  };
  expect(await settingWith(1)).toMatchObject({
    spared: [0],
    timeout: 250,
    nemesis: ["kill", "cut", "pause"],
  });
  expect(await settingWith(2)).toMatchObject({ spared: [0, 1], nemesis: ["cut", "pause"] });
  await expect(settingWith(2, ["kill"])).rejects.toThrow("No server is listed in `crashes.nodes`");
});
