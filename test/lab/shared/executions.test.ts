import { expect, test } from "vitest";
import { Executions } from "../../../src/lab/shared/executions.ts";
import type { RecordedMessage } from "../../../src/lab/host/lessons.ts";

const message = (id: string, type: string, content: RecordedMessage["content"]): RecordedMessage => ({
  id,
  type,
  content,
  date: "2026",
});
const printed = (text: string) => message(`stream-${text}`, "stream", { text });
const idle = message("idle", "status", { execution_state: "idle" });

test("Executions keeps the messages and status of each cell's latest execution", () => {
  const executions = new Executions();
  executions.begin("sum", "r1");
  executions.add("r1", printed("42"));
  expect(executions.list()).toEqual([{ cellId: "sum", requestId: "r1", finished: false }]);
  executions.add("r1", idle);
  expect(executions.get("r1")).toMatchObject({
    finished: true,
    messages: [{ type: "stream" }, { type: "status" }],
  });

  executions.begin("sum", "r2");
  expect(executions.get("r1")).toBeUndefined();
  expect(executions.list()).toEqual([{ cellId: "sum", requestId: "r2", finished: false }]);
});

test("Executions limits a runaway cell's output, but keeps its error and final status", () => {
  const executions = new Executions();
  executions.begin("flood", "r1");
  const megabyte = "x".repeat(1_000_000);
  for (let at = 0; at < 20; at++) executions.add("r1", printed(megabyte));
  executions.add("r1", message("e", "error", { ename: "Interrupted" }));
  executions.add("r1", idle);
  const types = executions.get("r1")?.messages.map(({ type }) => type) ?? [];
  expect(types.filter((type) => type === "stream").length).toBeLessThan(10);
  expect(types.slice(-2)).toEqual(["error", "status"]);
});

test("Executions marks a running execution as finished when the kernel dies", () => {
  const executions = new Executions();
  executions.begin("sum", "r1");
  executions.kernelEnded();
  expect(executions.list()).toEqual([{ cellId: "sum", requestId: "r1", finished: true, isOld: true }]);
});

test("Executions records input requests and replies, but not passwords", () => {
  const executions = new Executions();
  executions.begin("sum", "r1");
  const ask = (id: string, password: boolean) =>
    executions.add("r1", message(id, "input_request", { prompt: "?", password }));
  const kept = () => executions.get("r1")?.messages.map(({ type, content }) => [type, content["value"]]);
  ask("q1", false);
  expect(kept()).toEqual([["input_request", undefined]]);
  executions.answer({ date: "2026", content: { value: "Bandra" } });
  ask("q2", true);
  executions.answer({ date: "2026", content: { value: "monsoon" } });
  executions.answer({ date: "2026", content: { value: "to nobody" } });
  expect(kept()).toEqual([
    ["input_request", undefined],
    ["input_reply", "Bandra"],
    ["input_request", undefined],
    ["input_reply", undefined],
  ]);
});
