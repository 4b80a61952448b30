import { spawnSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { program } from "../../support/program.ts";
import { ClusterRuns, type Ran } from "./runs.ts";
import { needsLinux } from "../../support/needs.ts";

const runs = new ClusterRuns();
const { folder } = runs;
const run = (...args: readonly string[]): Promise<Ran> => runs.run(...args);
const hasty = await readFile(new URL("../../../docs/examples/hasty.js", import.meta.url), "utf8");
beforeAll(() => writeFile(join(folder, "hasty.ts"), hasty));
afterAll(() => runs.end());

/** Node 0 counts, in steps that it chooses, and has no disk. Node 1 does nothing. */
const counter = `import { withClients } from "paxoslab/check";
import { choose } from "paxoslab/core";
import { linearizability } from "paxoslab/properties";
const outcomes = (count) => [1, 2].map((more) => ({ state: count + more, result: count + more }));
const step = (count, { kind, from, message }, context) => {
  if (kind !== "message") return { state: count, effects: [] };
  const { state, result } = choose(context, outcomes(count));
  return { state, effects: [{ kind: "send", to: from, message: { kind: "reply", sequence: message.sequence, result } }] };
};
export default {
  ...withClients({ name: "counter", initial: () => 0, step }, { servers: 2, clients: { Bandra: [{ kind: "count" }] }, serverFor: () => 0 }),
  properties: [linearizability({ name: "counter", initial: () => 0, outcomes })],
  crashes: { most: 1, nodes: [1] },
};`;

describe("paxoslab cluster run", () => {
  it("Multi-Paxos stays linearizable and loses no acknowledged write under faults", async () => {
    const { code, out, err } = await run(
      "--for",
      "5s",
      "--seed",
      "7",
      "--html",
      "run.html",
      "--history",
      "run.jsonl",
    );
    expect(err + out).toContain("Linearizable, and no acknowledged write was lost");
    expect(code).toBe(0);
    expect(out).toMatch(/killed|paused|cut off/);
    const page = await readFile(join(folder, "run.html"), "utf8");
    expect(page).toContain("Cluster throughput and faults");
    expect(page.includes("disk stalled from")).toBe(out.includes("killed"));
    const [header, ...calls] = (await readFile(join(folder, "run.jsonl"), "utf8")).trim().split("\n");
    expect(JSON.parse(header!)).toMatchObject({ object: "ledger" });
    expect(calls.length).toBeGreaterThan(10);
    expect(runs.remains()).toEqual([]);
  });

  it("finds a linearizability violation in a protocol that replies before it persists", async () => {
    let { code, out } = await run("hasty.ts", "--for", "8s", "--nemesis", "kill", "--seed", "7");
    // On a busy machine, the disk may be done before the power fails.
    for (let seed = 8; code === 0 && seed < 20; seed++) {
      ({ code, out } = await run("hasty.ts", "--for", "8s", "--nemesis", "kill", "--seed", String(seed)));
    }
    expect(out).toContain("Not linearizable");
    expect(out).toMatch(
      /(?:The faults that followed|before the invalid result):\n.*(?:power failure|killed)/,
    );
    expect(code).toBe(1);
  });

  it("runs a protocol that is written as a class, whose saved fields survive a kill", async () => {
    await writeFile(
      join(folder, "primary.js"),
      `import { Process, protocolOf } from "paxoslab/core";
      export function protocol({ nodes, service }) {
        class Primary extends Process {
          static durable = ["state", "latest"];
          state = service.initial;
          latest = new Map();
          onExecute(call) {
            this.send(0, "apply", call);
          }
          onApply({ client, sequence, command }, from) {
            if (sequence > (this.latest.get(client)?.sequence ?? -1)) {
              const { state, result } = service.apply(this.state, command);
              this.state = state;
              this.latest.set(client, { client, sequence, result });
              this.save();
            }
            this.send(from, "answer", this.latest.get(client));
          }
          onAnswer(answer) {
            this.decide({ kind: "answered", ...answer });
          }
        }
        return protocolOf(Primary, nodes);
      }`,
    );
    const { code, out } = await run("primary.js", "--for", "8s", "--nemesis", "kill", "--seed", "7");
    expect([code, out]).toEqual([0, expect.stringMatching(/ran Primary[^]*killed/)]);
  });

  it.each([
    ["keeps state in a closure", "this.send(0, 'count', { count: this.next() })", "not in a closure"],
    ["sends a Map", "this.broadcast('count', { counts: new Map() })", "a message cannot hold a Set or a Map"],
  ])("refuses a class that %s", async (_, statement, message) => {
    await writeFile(
      join(folder, "lossy.js"),
      `import { Process, protocolOf } from "paxoslab/core";
      class Lossy extends Process {
        next = ((count) => () => ++count)(0);
        onExecute() { ${statement}; }
        onCount() {}
      }
      export const protocol = ({ nodes }) => protocolOf(Lossy, nodes);`,
    );
    const { code, err } = await run("lossy.js", "--for", "20s", "--nemesis", "none");
    expect([code, err]).toEqual([5, expect.stringContaining(message)]);
  });

  it("runs a model file with servers and clients, and detects the loss of unpersisted writes", async () => {
    const store = await readFile(new URL("../../../docs/example-protocol/store.ts", import.meta.url));
    await writeFile(join(folder, "store.ts"), store);
    // The run needs a write, a kill, a restart and a read. On a busy machine, the restart alone takes seconds.
    const { code, out } = await run("store.ts", "--for", "15s", "--nemesis", "kill", "--seed", "7");
    expect(out).toContain("1 node ran store");
    expect(out).toMatch(/Not linearizable: .*acknowledged/);
    expect(code).toBe(1);
  });

  it("kills only the nodes that may crash, and writes the history of a custom service", async () => {
    await writeFile(join(folder, "counter.js"), counter);
    const { out } = await run("counter.js", "--for", "3s", "--nemesis", "kill", "--history", "counter.jsonl");
    expect(new Set(out.match(/\S+ \S+ killed/g))).toEqual(new Set(["node 1 killed"]));
    expect(out).toContain("Linearizable");
    const judged = (...args: readonly string[]) =>
      spawnSync(process.execPath, [program, "history", "counter.jsonl", ...args], {
        cwd: folder,
        encoding: "utf8",
      });
    expect(judged().stderr).toContain('this history uses the custom object "counter": add --spec');
    expect(judged("--spec", "counter.js").stdout).toMatch(
      /^Linearizable: a sequential order explains all .* of counter/,
    );
  });

  it("a protocol that throws ends the run with its own error", async () => {
    await writeFile(
      join(folder, "broken.ts"),
      `export const protocol = { name: "broken", initial: () => 0, step() { throw new Error("no such ward"); } };`,
    );
    const { code, err } = await run("broken.ts", "--for", "5s");
    expect(err).toContain("no such ward");
    expect(err).toMatch(/broken\.ts, line 1\)\.\n$/);
    expect(code).toBe(5);
    expect(runs.remains()).toEqual([]);
  });

  it("rejects invalid arguments with a message and an exit code", async () => {
    await writeFile(join(folder, "empty.mjs"), "export {};");
    const cases = [
      [["nowhere.ts"], 4, "File or folder not found: nowhere.ts"],
      [["empty.mjs"], 4, "exports no protocol"],
      [["--nemesis", "flood"], 2, 'Unknown fault "flood"'],
      [["--for", "soon"], 2, "Expected a duration"],
      [["--html", "page.txt"], 2, "must end in .html"],
    ] as const;
    for (const [args, wanted, words] of cases) {
      const { code, err } = await run(...args);
      expect(err).toContain(words);
      expect(code).toBe(wanted);
    }
  });
});

it("cluster run --target etcd explains how to install etcd if it is missing", async () => {
  const { code, err } = await runs.start(["--target", "etcd"], { PATH: folder, Path: folder }).ended;
  expect(err).toMatchInlineSnapshot(`
    "paxoslab: etcd was not found on the PATH: \`sudo apt install etcd-server\` installs it on Debian and Ubuntu; for other ways, see https://etcd.io/docs/latest/install.
    "
  `);
  expect(err).toContain("https://etcd.io/docs/latest/install");
  expect(code).toBe(4);
});

describe("the child processes of cluster run", needsLinux, () => {
  it.each(["SIGINT", "SIGKILL"] as const)(
    "exit with it after %s, even while nodes are paused",
    async (signal) => {
      const { child, ended } = runs.start([
        "--for",
        "60s",
        "--nemesis",
        "pause",
        "--nodes",
        "3",
        "--seed",
        "3",
      ]);
      await expect.poll(() => runs.isSomePaused(), { interval: 50 }).toBe(true);
      child.kill(signal);
      await ended;
      await expect.poll(() => runs.alive()).toEqual([]);
      await expect.poll(() => runs.remains()).toEqual([]);
    },
  );
});
