import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { needsLinux, needsPosix } from "../../support/needs.ts";
import { ClusterRuns } from "./runs.ts";

const runs = new ClusterRuns();
afterAll(() => runs.end());

/** Writes a protocol that never answers, and runs a statement when a client's request reaches node 1. */
function silentProtocol(statement: string): string {
  writeFileSync(
    join(runs.folder, "silent.js"),
    `import { renameSync, writeFileSync } from "node:fs";
    export const protocol = {
      name: "silent",
      initial: () => 0,
      step(state, { kind }, { self }) {
        if (kind === "request" && self === 1) { ${statement}; }
        return { state, effects: [] };
      },
    };`,
  );
  return "silent.js";
}

/** Starts a run, and resolves when its faults are over and it is waiting for responses that never come. */
async function startFinalRecovery() {
  const file = join(runs.folder, "pid");
  rmSync(file, { force: true });
  const protocol = silentProtocol(`globalThis.first ??= Date.now();
    if (Date.now() - first > 500) { writeFileSync("new", String(process.pid)); renameSync("new", "pid"); }`);
  const started = runs.start([protocol, "--nodes", "2", "--for", "100ms", "--nemesis", "none"]);
  await expect.poll(() => existsSync(file)).toBe(true);
  return { ...started, pidOfNode1: Number(readFileSync(file, "utf8")) };
}

describe("cluster run ends with exit code 5 and no verdict if a node", () => {
  it.each([0, 7])("exits by itself with code %i", async (status) => {
    const { code, out, err } = await runs.run(silentProtocol(`process.exit(${status})`), "--nodes", "2");
    expect(err).toContain(`paxoslab: Node 1 exited unexpectedly with exit code ${status}.\n`);
    expect([code, out]).toEqual([5, ""]);
    expect(runs.remains()).toEqual([]);
  });

  it("is killed during the final recovery", async () => {
    const { ended, pidOfNode1 } = await startFinalRecovery();
    process.kill(pidOfNode1, "SIGTERM");
    const { code, out, err } = await ended;
    expect(err).toContain(
      process.platform === "win32"
        ? "Node 1 exited unexpectedly with exit code 1."
        : "Node 1 was killed by SIGTERM, which did not come from the nemesis.",
    );
    expect([code, out]).toEqual([5, ""]);
  });

  it("is killed during start-up", needsLinux, async () => {
    const { ended } = runs.start(["--nodes", "3", "--nemesis", "none"]);
    process.kill(await runs.started("node/main"), "SIGKILL");
    const { code, out, err } = await ended;
    expect(err).toMatch(/Node \d was killed by SIGKILL/);
    expect([code, out]).toEqual([5, ""]);
    expect(runs.alive()).toEqual([]);
  });

  it("is killed while the nemesis has paused it", needsLinux, async () => {
    const { ended } = runs.start(["--nodes", "3", "--nemesis", "pause", "--seed", "3"]);
    await expect.poll(() => runs.isSomePaused(), { interval: 50 }).toBe(true);
    process.kill(runs.paused()[0]!, "SIGKILL");
    const { code, out, err } = await ended;
    expect(err).toMatch(/Node \d was killed by SIGKILL/);
    expect([code, out]).toEqual([5, ""]);
    expect(runs.alive()).toEqual([]);
  });
});

describe("cluster run reports no failure", () => {
  it("of a node that stops because the nemesis has filled its disk", async () => {
    const { out, err } = await runs.run("--nodes", "3", "--for", "4s", "--nemesis", "fill");
    expect(err).not.toContain("paxoslab:");
    expect(out).toMatch(/disk of node \d full[^]*Linearizable/);
  });

  it("if it is interrupted during the final recovery", needsPosix, async () => {
    const { child, ended } = await startFinalRecovery();
    child.kill("SIGINT");
    const { code, out, err } = await ended;
    expect(err).not.toContain("paxoslab:");
    expect([code, out]).toEqual([130, ""]);
  });

  it("if its watchdog is killed, and still removes its files", needsLinux, async () => {
    const { ended } = runs.start(["--nodes", "1", "--for", "1s", "--nemesis", "none"]);
    process.kill(await runs.started("watchdog"), "SIGKILL");
    const { code, out } = await ended;
    expect([code, out]).toEqual([0, expect.stringContaining("Linearizable")]);
    expect(runs.remains()).toEqual([]);
  });
});
