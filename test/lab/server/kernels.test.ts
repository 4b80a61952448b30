import { expect, onTestFinished, test, vi } from "vitest";
import {
  type ExitReason,
  type Kernel,
  type Message,
  type RequestChannel,
  KernelInterruptError,
  ownSpec,
} from "../../../src/kernel/client/index.ts";
import { newMessage, type JsonObject } from "../../../src/kernel/messaging/message.ts";
import { SpareKernel } from "../../../src/lab/server/kernels/registry.ts";
import { SharedKernel } from "../../../src/lab/server/kernels/shared-kernel.ts";
import { execFileSync } from "node:child_process";
import { TestServer } from "./server-for-tests.ts";
import { needsPosix } from "../../support/needs.ts";

/** A kernel that remembers what it is sent. */
function fakeKernel(): Kernel & { readonly received: string[]; readonly die: (reason: ExitReason) => void } {
  const received: string[] = [];
  const death = Promise.withResolvers<ExitReason>();
  const kernel: Partial<Kernel> = {
    isAlive: true,
    whenDead: death.promise,
    send: (_: RequestChannel, { header }: Message) => void received.push(header.msg_type),
    onMessage: () => () => undefined,
    kernelInfo: async () => ({ implementation: "fake" }),
    shutdown: async () => death.resolve({ kind: "shut-down" }),
  };
  return Object.assign(kernel as Kernel, { received, die: death.resolve });
}

const ask = (type: string): Message => newMessage(type, "page", {});

function onDemand(start: () => Promise<Kernel>) {
  const kernel = new SharedKernel("paxoslab", { info: { implementation: "paxoslab" }, start });
  const heard: Message[] = [];
  const client = (_: unknown, message: Message): void => void heard.push(message);
  kernel.connect(client);
  return { kernel, heard, send: (message: Message) => kernel.send(client, "shell", message) };
}

test("the lab answers kernel_info_request without starting a kernel", () => {
  const { kernel, heard, send } = onDemand(async () => expect.unreachable());
  const question = ask("kernel_info_request");
  send(question);
  expect(heard[1]).toMatchObject({
    header: { msg_type: "kernel_info_reply" },
    parent_header: { msg_id: question.header.msg_id },
    content: { implementation: "paxoslab" },
  });
  expect([kernel.isUnstarted, kernel.model.execution_state]).toEqual([true, "idle"]);
});

test.each([
  ["shutdown", [{ execution_state: "dead" }]],
  ["close", []],
] as const)("after a kernel's %s, a request gets the statuses %j", async (end, statuses) => {
  const { kernel, heard, send } = onDemand(async () => expect.unreachable());
  await kernel[end]();
  heard.length = 0;
  send(ask("inspect_request"));
  expect(heard.map(({ content }) => content)).toEqual(statuses);
});

test("the first execute_request starts the kernel, which receives all requests in order", async () => {
  const running = fakeKernel();
  const { kernel, send } = onDemand(async () => running);
  send(ask("execute_request"));
  send(ask("debug_request"));
  expect(kernel.isUnstarted).toBe(false);
  await expect.poll(() => running.received).toEqual(["execute_request", "debug_request"]);
  send(ask("complete_request"));
  expect(running.received.at(-1)).toBe("complete_request");
  running.die({ kind: "shut-down" });
  await expect.poll(() => kernel.model.execution_state).toBe("dead");
});

test("a kernel that fails to start is reported as dead with a warning, and a restart retries", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const start = vi.fn<() => Promise<Kernel>>().mockRejectedValue(new Error("There is no room on the disk."));
  const { kernel, heard, send } = onDemand(start);
  send(ask("execute_request"));
  await expect.poll(() => warn.mock.lastCall?.[0]).toContain("no room on the disk");
  send(ask("execute_request"));
  expect(heard.map(({ content }) => content["execution_state"])).toEqual(["dead", "dead"]);
  await kernel.restart();
  send(ask("execute_request"));
  await expect.poll(() => heard).toHaveLength(3);
  expect(start).toHaveBeenCalledTimes(2);
});

test("SpareKernel gives two concurrent callers different kernels", async () => {
  const started: Kernel[] = [];
  const spare = new SpareKernel(async () => {
    started.push(fakeKernel());
    return started.at(-1)!;
  });
  expect(await spare.info()).toEqual({ implementation: "fake" });
  expect(started).toHaveLength(1);
  const [first, second] = await Promise.all([spare.take(), spare.take()]);
  expect(first).not.toBe(second);
  expect(started).toEqual([first, second]);
});

test("SharedKernel rejects an unsupported interrupt with 501 and suggests a restart", async () => {
  const kernel: Partial<Kernel> = {
    spec: ownSpec(),
    whenDead: new Promise(() => undefined),
    onMessage: () => () => undefined,
    interrupt: () => Promise.reject(new KernelInterruptError("tslab")),
  };
  await expect(new SharedKernel("paxoslab", kernel as Kernel).interrupt()).rejects.toMatchObject({
    statusCode: 501,
    message: expect.stringContaining("Restart it instead, which clears its variables"),
  });
});

test("SharedKernel records a cell's outputs and input requests, but not replies", () => {
  let emit: Parameters<Kernel["onMessage"]>[0] = () => undefined;
  const kernel: Partial<Kernel> = {
    whenDead: new Promise(() => undefined),
    onMessage: (listener) => {
      emit = listener;
      return () => undefined;
    },
    isAlive: true,
    send: () => undefined,
  };
  const shared = new SharedKernel("paxoslab", kernel as Kernel);
  const ask = (metadata: JsonObject): Message => ({ ...newMessage("execute_request", "page", {}), metadata });
  const [nameless, ofCell] = [ask({}), ask({ cellId: "sum" })];
  for (const request of [nameless, ofCell]) {
    shared.send(() => undefined, "shell", request);
    const answer = (type: string): Message => ({
      ...newMessage(type, "kernel", {}),
      parent_header: request.header,
    });
    emit("iopub", answer("stream"));
    emit("stdin", answer("input_request"));
    emit("shell", answer("execute_reply"));
  }
  const requestId = ofCell.header.msg_id;
  expect(shared.executions.list()).toEqual([{ cellId: "sum", requestId, finished: false }]);
  const kept = shared.executions.get(requestId)?.messages.map(({ type }) => type);
  expect(kept).toEqual(["stream", "input_request"]);
});

test("loading the lab's start page starts a spare kernel", needsPosix, async () => {
  const server = await new TestServer().start();
  onTestFinished(async () => server.close());
  const before = kernels();
  expect((await server.ask("GET", "/api/status")).statusCode).toBe(200);
  expect(kernels()).toBe(before);
  expect((await server.ask("GET", "/")).statusCode).toBe(200);
  await expect.poll(kernels).toBe(before + 1);
});

/** How many kernels this process has started that still run. */
function kernels(): number {
  const listing = execFileSync("ps", ["-A", "-o", "ppid=,args="], { encoding: "utf8" });
  const own = listing.split("\n").filter((line) => Number(/^ *(\d+)/.exec(line)?.[1]) === process.pid);
  return own.filter((line) => /kernel\/main\.[jt]s/.test(line)).length;
}
