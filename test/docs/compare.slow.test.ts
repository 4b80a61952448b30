import { readFile } from "node:fs/promises";
import { stripTypeScriptTypes } from "node:module";
import { expect, test, vi } from "vitest";
import { compare } from "../../src/api/compare.ts";
import { milliseconds } from "../../src/api/core.ts";
import { Paxos } from "../../src/api/scenarios.ts";

const page = await readFile(new URL("../../docs/compare.md", import.meta.url), "utf8");
const AsyncFunction = (async () => undefined).constructor as new (
  ...code: string[]
) => (...values: unknown[]) => Promise<void>;

test("the examples of docs/compare.md print what the page shows, and display their figures", async () => {
  const code = Array.from(page.matchAll(/```ts\n(.*?)```/gs), ([, block]) => block).join("\n");
  const [log, show] = [vi.fn<(...values: unknown[]) => void>(), vi.fn<(figure: { kind?: string }) => void>()];
  await new AsyncFunction(
    "compare",
    "Paxos",
    "milliseconds",
    "console",
    "show",
    stripTypeScriptTypes(code).replaceAll(/^import.*$/gm, ""),
  )(compare, Paxos, milliseconds, { log }, show);
  expect(log.mock.calls.map((values) => `${values.join(" ")}\n`).join("")).toBe(
    /```text\n(.*?)```/s.exec(page)![1],
  );
  expect(show.mock.calls.slice(1).map(([{ kind }]) => kind)).toEqual(["sheet", "sheet"]);
});

test("the results that docs/compare.md explains", async () => {
  const { rows } = await compare(["Multi-Paxos", "Fast Paxos", "Zab", "PBFT", "HotStuff"], {
    fault: ["none", "follower crashes", "leader crashes"],
  });
  const wait = (name: string, fault: string) =>
    rows.find((row) => row.protocol === name && row.fault === fault)!.wait!;
  expect(wait("Fast Paxos", "leader crashes")).toBeLessThan(25);
  for (const slower of ["Zab", "PBFT"])
    expect(wait(slower, "leader crashes")).toBeGreaterThan(wait("Multi-Paxos", "leader crashes") + 100);
  expect(wait("HotStuff", "follower crashes")).toBeGreaterThan(200);
  expect((await compare(["Viewstamped Replication"], { disk: 30, runs: 5 })).rows[0]!.writes).toBe(0);
});
