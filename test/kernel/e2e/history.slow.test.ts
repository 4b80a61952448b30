import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Kernel } from "../../../src/kernel/client/index.ts";
import { newSession } from "./session.ts";

async function ask(kernel: Kernel, content: Readonly<Record<string, unknown>>): Promise<unknown> {
  return (await kernel.request("shell", "history_request", content)).content["history"];
}

it("history_request finds the inputs of earlier kernel sessions", async () => {
  const { folder, kernel, run } = await newSession({ history: true });
  await run("const x = 1");
  await run("x + 1");
  await run("console.log('not kept')", { silent: true });
  await run("'nor this'", { storeHistory: false });
  await run("throw new Error('kept as well')");
  await kernel.restart();
  await run("const x = 1");
  const tail = { hist_access_type: "tail", n: 3, raw: true };
  expect(await ask(kernel, { ...tail, output: true })).toEqual([
    [1, 2, ["x + 1", "2"]],
    [1, 3, ["throw new Error('kept as well')", null]],
    [2, 1, ["const x = 1", null]],
  ]);
  expect(await ask(kernel, { hist_access_type: "range", session: -1, start: 1, stop: 3 })).toEqual([
    [1, 1, "const x = 1"],
    [1, 2, "x + 1"],
  ]);
  const search = { hist_access_type: "search", pattern: "*x*" };
  expect(await ask(kernel, { ...search, unique: true })).toEqual([
    [1, 2, "x + 1"],
    [2, 1, "const x = 1"],
  ]);
  expect(await ask(kernel, { ...search, n: 1 })).toEqual([[2, 1, "const x = 1"]]);
  expect((await readdir(join(folder, "history"))).toSorted()).toEqual(["1.jsonl", "2.jsonl"]);
});

it("with saved history disabled, history_request returns only the current session", async () => {
  const { kernel, run } = await newSession();
  await run("1");
  await kernel.restart();
  await run("2");
  expect(await ask(kernel, { hist_access_type: "tail", n: 9 })).toEqual([[1, 1, "2"]]);
});
