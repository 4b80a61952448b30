import { expect, it } from "vitest";
import { customWorkload } from "../../src/cluster/workload.ts";
import type { Servers } from "../../src/tools/protocol-file/servers.ts";
import { createRandom } from "../../src/protocols/core/index.ts";
import { fifoQueue, keyValueMap, typicalCalls } from "../../src/protocols/properties/index.ts";

const workload = (commands: readonly unknown[], specification: object) =>
  customWorkload({
    commands,
    specification: specification as Servers["specification"],
    operationOf: (command) => command,
    resultOf: (result) => result,
  } as Servers);

it("customWorkload uses the objects of the file's commands, with unique values", () => {
  const random = createRandom(1);
  const { next } = workload(Object.values(typicalCalls.queue).flat(), fifoQueue());
  const commands = Array.from({ length: 100 }, () => next(random) as Record<string, unknown>);
  expect(new Set(commands.map(({ queue }) => queue))).toEqual(new Set(["orders"]));
  const items = commands.flatMap((command) => ("item" in command ? [command["item"]] : []));
  expect(new Set(items).size).toBe(items.length);
  expect(items.length).toBeGreaterThan(30);
});

it("customWorkload leaves items in a queue and drains it in the final reads", () => {
  const random = createRandom(1);
  const { next, lastReads } = workload(Object.values(typicalCalls.queue).flat(), fifoQueue());
  const commands = Array.from({ length: 500 }, () => next(random) as { readonly kind: string });
  const added = commands.filter(({ kind }) => kind === "enqueue").length;
  expect(2 * added - commands.length).toBeGreaterThan(40);
  expect(lastReads()).toEqual(
    Array.from({ length: 2 * added - commands.length }, () => ({ kind: "dequeue", queue: "orders" })),
  );
});

it("customWorkload reads each key once in the final reads", () => {
  const get = (key: string) => ({ kind: "get", key });
  const put = { kind: "put", key: "x", value: "1" };
  expect(workload([put, get("x"), get("y"), get("x")], keyValueMap).lastReads()).toEqual([
    get("x"),
    get("y"),
  ]);
});
