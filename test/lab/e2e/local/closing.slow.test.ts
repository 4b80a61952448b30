import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { startLab, type Lab } from "../../../../src/lab/server/index.ts";
import { evaluate, publishes, startKernel } from "./jupyter-client.ts";
import { folderOfTest } from "../../../support/folders.ts";

let lab: Lab;
const sockets: Socket[] = [];
beforeEach(async () => {
  lab = await startLab({ port: 0, notebooks: join(import.meta.dirname, "fixtures"), work: folderOfTest() });
});
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
});

/** A program that asks for a WebSocket by hand, and then neither speaks nor closes. */
async function askForWebSocket(path: string): Promise<{ readonly socket: Socket; readonly answer: string }> {
  const socket = connect({ port: lab.port, host: "127.0.0.1", allowHalfOpen: true });
  sockets.push(socket);
  socket.on("error", () => undefined);
  socket.write(
    `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1:${lab.port}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n` +
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
  );
  const [answer] = (await once(socket, "data")) as [Buffer];
  return { socket, answer: answer.toString() };
}

test.each([
  ["no token", "/api/kernels/x/channels", "401"],
  ["broken escapes", "/%zz", "400"],
  ["no such address", "/nothing", "404"],
])("the lab closes a WebSocket that it has refused for %s", async (_, path, status) => {
  const { socket, answer } = await askForWebSocket(path);
  expect(answer).toContain(`HTTP/1.1 ${status}`);
  await once(socket, "end");
  await lab.close();
});

test("closing the lab stops a busy kernel, and does not wait for unresponsive connections", async () => {
  const url = new URL(lab.url);
  const kernel = await startKernel(url, "paxoslab");
  const pid = Number(await evaluate(kernel, "process.pid"));
  const silent = await askForWebSocket(
    `/api/kernels/${kernel.id}/channels?token=${url.searchParams.get("token")}`,
  );
  expect(silent.answer).toContain("101 Switching Protocols");
  const spinning = publishes(kernel, "stream");
  kernel.requestExecute({ code: "console.log('on'); while (true) {}" }).done.catch(() => undefined);
  await spinning;
  await lab.close();
  expect(() => process.kill(pid, 0)).toThrow("ESRCH");
  kernel.dispose();
});
