import { spawn } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { address, type ConnectionInfo } from "../../../src/notebook/kernel/messaging/connection.ts";
import { newWireKernel } from "./wire-client.ts";

/** Milliseconds. The goal is 50; this is for machines that do ten other things at the same time. */
const generous = 5_000;

it.each([
  ["a loop", "while (true) {}"],
  ["a flood of prints", "for (let i = 0; ; i++) console.log('line', i)"],
  ["a flood of large prints", "const text = 'x'.repeat(1e6); while (true) console.log(text)"],
  ["a flood of displays", "for (;;) display({ 'text/plain': 'x'.repeat(1000) }, { raw: true })"],
  ["big allocations", "while (true) new Array(1e7).fill({}).map(() => ({}))"],
  ["a loop of awaits", "for (;;) await null"],
  [
    "work in native code",
    "import { pbkdf2Sync } from 'node:crypto'; pbkdf2Sync('a', 'b', 1e7, 64, 'sha512')",
  ],
])("control answers during %s", async (_, code) => {
  const { client, connection } = await newWireKernel({ topic: "status" });
  readAll(connection);
  const cell = await client.start(code);
  await client.until(() => client.about(cell).states.includes("busy"));
  await sleep(150);
  const times: number[] = [];
  for (let i = 0; i < 6; i++) {
    const request = client.newRequest("kernel_info_request");
    const start = performance.now();
    await client.send("control", request);
    await client.until(() => client.about(request).reply !== undefined);
    times.push(performance.now() - start);
    await sleep(20);
  }
  expect(client.about(cell).reply, "the cell still runs").toBeUndefined();
  expect(Math.max(...times)).toBeLessThan(generous);
});

/** Another client, in a process of its own, so that ours has time to look at the clock. */
function readAll(connection: ConnectionInfo): void {
  const program = `
    import { Subscriber } from "zeromq";
    const socket = new Subscriber({ receiveHighWaterMark: 0 });
    socket.subscribe();
    socket.connect(${JSON.stringify(address(connection, "iopub"))});
    for await (const frames of socket);`;
  const reader = spawn(process.execPath, ["--input-type=module", "-e", program], {
    cwd: import.meta.dirname,
    stdio: "ignore",
  });
  onTestFinished(() => void reader.kill("SIGKILL"));
}
