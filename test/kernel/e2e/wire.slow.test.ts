import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { Dealer, Request } from "zeromq";
import { address } from "../../../src/kernel/messaging/connection.ts";
import {
  sign,
  type JsonObject,
  type Message,
  type RequestChannel,
} from "../../../src/kernel/messaging/message.ts";
import { corruptMessages } from "./wire-attacks.ts";
import { newWireKernel, sharedWireKernel, type WireClient } from "./wire-client.ts";
import { needsLinux } from "../../support/needs.ts";

const kernel = sharedWireKernel();

const channels = ["shell", "control", "stdin"] as const;

/** What the attacks are made of: each would be noticed if it were obeyed. */
function targets(client: WireClient): Readonly<Record<RequestChannel, readonly Message[]>> {
  const intrude = { code: "globalThis.intruded = true", silent: false, stop_on_error: false };
  return {
    shell: [
      client.newRequest("execute_request", intrude),
      client.newRequest("shutdown_request", { restart: false }),
      client.newRequest("kernel_info_request"),
    ],
    control: [client.newRequest("shutdown_request"), client.newRequest("kernel_info_request")],
    stdin: [client.newRequest("input_reply", { status: "ok", value: "intruded" })],
  };
}

it(
  "the kernel drops 10,000 unsigned or corrupt messages and still answers valid ones",
  needsLinux,
  async () => {
    const { client, connection, log, process: kernel } = await newWireKernel();
    const honest = new Set(client.heard.map(({ message }) => message.parent_header.msg_id));
    const ask = async (channel: "shell" | "control"): Promise<void> => {
      const request = client.newRequest("kernel_info_request");
      honest.add(request.header.msg_id);
      await client.send(channel, request);
      expect((await client.conversation(request)).reply).toMatchObject({ status: "ok" });
    };
    /** Strikes as often on each of the sockets. */
    const attack = async (onEach: number): Promise<void> => {
      const on = targets(client);
      for (const channel of channels) {
        for (const frames of await corruptMessages(on[channel], connection.key, onEach))
          await client.sendFrames(channel, frames);
      }
      await floodHeartbeat(connection.hb_port, await corruptMessages(on.shell, connection.key, onEach));
      // What comes on one socket is heard in order: when these are answered, all the others have been heard.
      await ask("shell");
      await ask("control");
    };

    await attack(1_000);
    const before = await residentMb(kernel.pid);
    await attack(3_334);
    expect((await residentMb(kernel.pid)) - before, "megabytes grown").toBeLessThan(100);

    const strangers = client.heard.filter(({ message }) => !honest.has(message.parent_header.msg_id));
    expect(strangers.filter(({ message }) => message.header.msg_type !== "iopub_welcome")).toEqual([]);
    const intruded = await client.execute("'intruded' in globalThis");
    expect(intruded.result).toBe("false");
    expect(kernel.exitCode).toBeNull();
    expect(log().split("\n").length, "lines in its log").toBeLessThan(200);

    // Not one of them was overlooked: once the log has room again, it tells how many it left out.
    const loggedDropCount = (): number => {
      const leftOut = [...log().matchAll(/Earlier lines dropped by the rate limit: (\d+)/g)].map(
        ([, count]) => Number(count),
      );
      return leftOut.reduce((sum, count) => sum + count, (log().match(/Dropped a message/g) ?? []).length);
    };
    let sent = channels.length * (1_000 + 3_334);
    const unreported = async (): Promise<number> => {
      const missing = sent - loggedDropCount();
      await client.sendFrames("shell", [Buffer.from("one more")]);
      sent += 1;
      return missing;
    };
    await expect.poll(unreported).toBe(0);
  },
);

it("the kernel survives non-ZeroMQ noise on its sockets", async () => {
  const { client } = kernel;
  const { connection } = client;
  const noises = await fc.sample(fc.uint8Array({ minLength: 1, maxLength: 2_000 }), {
    numRuns: 100,
    seed: 1998,
  });
  const ports = [connection.shell_port, connection.control_port, connection.iopub_port, connection.hb_port];
  await Promise.all(
    noises.map(async (noise, index) => {
      const socket = connect(ports[index % ports.length]!, connection.ip);
      // The kernel hangs up as soon as it sees what that is; we may still be writing.
      socket.on("error", () => undefined);
      await new Promise<void>((resolve) => socket.end(noise, resolve));
      socket.destroy();
    }),
  );
  expect((await client.execute("6 * 7")).result).toBe("42");
});

const anything = fc.oneof(
  fc.jsonValue({ maxDepth: 3 }),
  fc.constantFrom(null, -1, 1e300, "", "\u0000\ud800", [], {}),
);

it("requests are answered, whatever JSON they hold", async () => {
  const { client } = kernel;
  const fieldsOf = {
    execute_request: ["code", "silent", "store_history", "user_expressions", "stop_on_error"],
    complete_request: ["code", "cursor_pos"],
    inspect_request: ["code", "cursor_pos", "detail_level"],
    is_complete_request: ["code"],
    history_request: ["hist_access_type", "n", "session", "start", "stop", "pattern", "output"],
    comm_info_request: ["target_name"],
    interrupt_request: ["subshell_id", "sent_before"],
    delete_subshell_request: ["subshell_id"],
    debug_request: ["type", "seq", "command", "arguments"],
  };
  for (const [type, fields] of Object.entries(fieldsOf)) {
    const channel = /interrupt|subshell|debug/.test(type) ? "control" : "shell";
    const contents = fc.record(Object.fromEntries(fields.map((field) => [field, anything])), {
      requiredKeys: [],
    });
    const requests = (await fc.sample(contents, { numRuns: 60, seed: 1998 })).map((content: JsonObject) =>
      client.newRequest(type, content),
    );
    for (const request of requests) await client.send(channel, request);
    const answers = await Promise.all(requests.map(async (request) => client.conversation(request)));
    for (const { messages } of answers) {
      expect(messages.filter((heard) => heard.channel === channel)).toHaveLength(1);
    }
  }
  expect((await client.execute("6 * 7")).result).toBe("42");
});

it("a correctly signed but malformed message is logged and dropped", async () => {
  const { client, connection, log } = await newWireKernel();
  const tower = (height: number): string => `{"tower":${"[".repeat(height)}${"]".repeat(height)}}`;
  const header = JSON.stringify(client.newRequest("comm_msg").header);
  const bad: readonly (readonly (string | Buffer)[])[] = [
    [header, "{}", "{}", "["],
    [header, "{}", "{}", "[]"],
    [header, "{}", "{}", "null"],
    [header, "1", "{}", "{}"],
    ["{}", "{}", "{}", "{}"],
    [`{"msg_id":1,"msg_type":"kernel_info_request"}`, "{}", "{}", "{}"],
    [Buffer.from([0xff, 0xfe]), "{}", "{}", "{}"],
    [tower(1e6), "{}", "{}", "{}"],
    ["", "", "", ""],
  ];
  for (const channel of channels) {
    for (const texts of bad) await client.sendFrames(channel, signedFrames(texts, connection.key));
  }
  // A tower in the content is JSON like any other: it reaches whoever reads comms.
  await client.sendFrames("shell", signedFrames([header, "{}", "{}", tower(1e6)], connection.key));
  expect((await client.execute("6 * 7")).result).toBe("42");
  await expect
    .poll(() => log().match(/Dropped a message on (shell|control|stdin)/g))
    .toHaveLength(3 * bad.length);
});

function signedFrames(texts: readonly (string | Buffer)[], key: string): readonly Buffer[] {
  const dictionaries = texts.map((text) => Buffer.from(text));
  return [Buffer.from("<IDS|MSG>"), Buffer.from(sign(dictionaries, key)), ...dictionaries];
}

/** Sends all this to the heartbeat, which gives back whatever it gets. */
async function floodHeartbeat(port: number, messages: readonly (readonly Buffer[])[]): Promise<void> {
  const heart = new Dealer({
    linger: 0,
    sendHighWaterMark: 0,
    receiveHighWaterMark: 0,
    receiveTimeout: 5_000,
  });
  onTestFinished(() => heart.close());
  heart.connect(`tcp://127.0.0.1:${port}`);
  for (const frames of messages) await heart.send([...frames]);
  await heart.send(["", "last"]);
  for (let beat = ""; beat !== "last";) beat = String((await heart.receive()).at(-1));
}

/** The memory that a process takes, in megabytes. */
async function residentMb(pid: number | undefined): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, "utf8");
  return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1]) / 1024;
}

it("a client that subscribes a moment after its first cell gets all of its output", async () => {
  const { client, connection } = await newWireKernel({ topic: null });
  const cell = await client.start("console.log(42)");
  // A heartbeat on a new connection gives the kernel the time to receive the cell.
  const heart = new Request({ linger: 0 });
  onTestFinished(() => heart.close());
  heart.connect(address(connection, "hb"));
  await heart.send("ping");
  await heart.receive();
  client.subscribe("");
  const conversation = await client.conversation(cell);
  expect([conversation.states, conversation.text]).toEqual([["busy", "idle"], "42\n"]);
});

it("a client that never subscribes gets its reply", async () => {
  const { client } = await newWireKernel({ topic: null });
  const cell = await client.start("1");
  await client.until(() => client.about(cell).reply !== undefined);
  expect(client.about(cell).reply).toMatchObject({ status: "ok" });
});
