import { execFileSync } from "node:child_process";
import { closeSync, openSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { expect, it, onTestFinished } from "vitest";
import { Incoming } from "../../../src/kernel/ipc.ts";
import { Outgoing } from "../../../src/kernel/worker/kernel-link.ts";
import { folderOfTest } from "../../support/folders.ts";

/** A file in the place of the pipe, whose content reaches the receiver in pieces. */
async function link(): Promise<{
  readonly outgoing: Outgoing;
  readonly descriptor: number;
  readonly deliver: (received: object[]) => Promise<Incoming<object>>;
}> {
  const path = join(folderOfTest(), "pipe");
  const descriptor = openSync(path, "w");
  onTestFinished(() => closeSync(descriptor));
  const deliver = async (received: object[]): Promise<Incoming<object>> => {
    const pipe = new PassThrough();
    const incoming = new Incoming<object>(pipe, (message) => received.push(message));
    const bytes = readFileSync(path);
    for (let at = 0; at < bytes.length; at += 1_000) pipe.write(bytes.subarray(at, at + 1_000));
    return incoming;
  };
  return { outgoing: new Outgoing(descriptor), descriptor, deliver };
}

const leftovers = (): readonly string[] =>
  readdirSync(tmpdir()).filter((name) => name.startsWith("paxoslab-output-"));

it("Outgoing delivers a burst of output in order, before the message that follows it", async () => {
  const { outgoing, deliver } = await link();
  const sent = Array.from({ length: 5_000 }, (_, line) => ({ line }));
  for (const message of sent) outgoing.send(message, true);
  outgoing.send({ kind: "done" }, false);
  for (const message of sent) outgoing.send(message, true);
  outgoing.send({ kind: "done" }, false);
  expect(leftovers().length).toBeGreaterThan(0);
  const received: object[] = [];
  await deliver(received);
  await expect.poll(() => received.length).toBe(2 * (sent.length + 1));
  expect(received).toEqual([...sent, { kind: "done" }, ...sent, { kind: "done" }]);
  expect(leftovers()).toEqual([]);
});

it("Outgoing delivers the end of a burst even if no further message follows", async () => {
  const { outgoing, deliver } = await link();
  const sent = Array.from({ length: 1_000 }, (_, line) => ({ line }));
  for (const message of sent) outgoing.send(message, true);
  const received: object[] = [];
  const incoming = await deliver(received);
  await expect.poll(() => received.length).toBe(sent.length);
  incoming.finish();
  expect(received).toEqual(sent);
});

it("Outgoing sends no duplicate if V8 terminates it between a write and its bookkeeping", async () => {
  const { descriptor, deliver } = await link();
  const sender = `
    import { runInNewContext } from "node:vm";
    import { Outgoing } from "${new URL("../../../src/kernel/worker/kernel-link.ts", import.meta.url).href}";
    const outgoing = new Outgoing(3);
    let line = 0;
    const print = () => outgoing.send({ line: line++ }, false);
    for (let round = 0; round < 100; round++)
      try { runInNewContext("for (;;) print()", { print }, { timeout: 1 }); }
      catch (error) { if (error.code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error; }
    outgoing.send({ line: "last" }, false);`;
  // Optimised code can hardly be terminated at that point, but a cell's first lines of output are not optimised.
  execFileSync(process.execPath, ["--no-opt", "--no-maglev", "--input-type=module", "-e", sender], {
    stdio: ["ignore", "ignore", "pipe", descriptor],
  });
  const received: { line: unknown }[] = [];
  await deliver(received);
  await expect.poll(() => received.at(-1)).toEqual({ line: "last" });
  expect(received.filter(({ line }, index) => line === received[index - 1]?.line)).toEqual([]);
});
