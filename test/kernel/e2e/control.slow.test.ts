import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { address, type ConnectionInfo } from "../../../src/kernel/messaging/connection.ts";
import { newWireKernel } from "./wire-client.ts";
import { folderOfTest } from "../../support/folders.ts";

it.each([
  ["a loop", "while (true) {}"],
  ["a flood of prints", "for (let i = 0; ; i++) console.log('line', i)"],
  ["a flood of large prints", "const text = 'x'.repeat(1e6); while (true) console.log(text)"],
  ["a flood of displays", "for (;;) display({ 'text/plain': 'x'.repeat(1000) }, { raw: true })"],
  ["big allocations", "while (true) new Array(1e7).fill({}).map(() => ({}))"],
  ["a loop of awaits", "for (;;) await null"],
  [
    "work in native code",
    "import { pbkdf2Sync } from 'node:crypto'; pbkdf2Sync('a', 'b', 1e9, 64, 'sha512')",
  ],
])("the control channel replies during %s", async (_, code) => {
  const { client, connection } = await newWireKernel({ topic: "status" });
  readAll(connection);
  // The cell cannot announce itself on iopub, where this client must not receive the floods.
  const begun = join(folderOfTest(), "begun");
  const cell = await client.start(`require("node:fs").writeFileSync(${JSON.stringify(begun)}, ""); ${code}`);
  await expect.poll(() => existsSync(begun)).toBe(true);
  for (let i = 0; i < 6; i++) {
    const request = client.newRequest("kernel_info_request");
    await client.send("control", request);
    await client.until(() => client.about(request).reply !== undefined);
    expect(client.about(request).reply).toMatchObject({ status: "ok" });
  }
  expect(client.about(cell).reply, "the cell still runs").toBeUndefined();
});

/** Another client, in a process of its own, which receives the floods. */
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
