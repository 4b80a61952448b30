import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { headline, verify } from "../../src/tools/verify/index.ts";
import { simulate } from "../../src/engine/sim/index.ts";
import { seconds } from "../../src/protocols/core/index.ts";
import { loadModel } from "../../src/tools/protocol-file/exported-model.ts";
import { loadProtocol, services } from "../../src/cluster/node/load-protocol.ts";

const example = async (name: string): Promise<string> =>
  readFile(new URL(`../../docs/examples/${name}`, import.meta.url), "utf8");
const pair = await example("pair.js");

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "cluster-page-"));
});
afterAll(async () => rm(folder, { recursive: true }));

async function verdictOn(name: string, code: string): Promise<string> {
  const path = join(folder, name);
  await writeFile(path, code);
  const { model } = await loadModel(path);
  return headline(await verify(model));
}

it("the protocol in docs/cluster.md holds, and its servers can run as a cluster", async () => {
  expect(await verdictOn("pair.mjs", pair)).toMatch(/^Held: Pair/);
  const path = join(folder, "pair.mjs");
  const { servers } = await loadProtocol({ kind: "file", path }, 5, services.ledger);
  expect(servers).toMatchObject({ count: 2, canRepeat: true });
  expect([1, 2, 3].map((attempt) => servers!.serverFor!(7, attempt))).toEqual([0, 0, 0]);
});

it("the protocol in docs/cluster.md violates linearizability if it does not persist", async () => {
  const forgetful = pair.replaceAll("this.save();", "");
  expect(forgetful).not.toBe(pair);
  expect(await verdictOn("forgetful.mjs", forgetful)).toMatch(/^Violated: linearizability/);
});

it("the hasty log of docs/cluster.md runs any service, and writes to its disk last", async () => {
  const path = join(folder, "hasty.mjs");
  await writeFile(path, await example("hasty.js"));
  const { protocol, servers } = await loadProtocol({ kind: "file", path }, 3, services.ledger);
  expect([protocol.name, servers]).toEqual(["hasty Paxos", undefined]);
  const { model } = await loadModel(path);
  const { events } = simulate({ protocol: model.protocol, nodes: 3, seed: 1, untilTime: seconds(5) }).trace;
  const kinds = events.map(({ kind }) => kind).join(" ");
  expect(kinds).toContain("send persist");
  expect(kinds).not.toContain("persist send");
});
