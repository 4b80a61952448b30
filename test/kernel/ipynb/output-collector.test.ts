import { beforeEach, expect, it } from "vitest";
import type { Message } from "../../../src/kernel/client/index.ts";
import { OutputCollector } from "../../../src/kernel/ipynb/run.ts";

let board: OutputCollector;
beforeEach(() => {
  board = new OutputCollector();
});

function receive(msg_type: string, content: Message["content"], cell = 0): void {
  const header = { msg_id: "1", msg_type, session: "s", username: "u", date: "", version: "5.4" };
  board.onMessage(cell, { header, parent_header: {}, metadata: {}, content, buffers: [] });
}

const display = (text: string, display_id?: string) => ({
  data: { "text/plain": text },
  metadata: {},
  transient: display_id === undefined ? {} : { display_id },
});

const texts = (cell = 0): readonly unknown[] =>
  board
    .outputsOf(cell)
    .map((output) =>
      "data" in output ? output.data["text/plain"] : "text" in output ? output.text : output.output_type,
    );

it("OutputCollector merges consecutive output of the same stream", () => {
  for (const text of ["a", "b"]) receive("stream", { name: "stdout", text });
  receive("stream", { name: "stderr", text: "c" });
  receive("stream", { name: "stdout", text: "d" });
  expect(texts()).toEqual(["ab", "c", "d"]);
});

it("OutputCollector keeps a result's execution count and drops transient data", () => {
  receive("execute_result", { ...display("7"), execution_count: 3 });
  expect(board.outputsOf(0)).toEqual([
    { output_type: "execute_result", execution_count: 3, data: { "text/plain": "7" }, metadata: {} },
  ]);
});

it("OutputCollector records errors", () => {
  receive("error", { ename: "RangeError", evalue: "no", traceback: ["RangeError: no"] });
  expect(board.outputsOf(0)).toEqual([
    { output_type: "error", ename: "RangeError", evalue: "no", traceback: ["RangeError: no"] },
  ]);
});

it("OutputCollector applies update_display_data to a display in an earlier cell", () => {
  receive("display_data", display("before", "d1"), 0);
  receive("display_data", display("other", "d2"), 0);
  receive("update_display_data", display("after", "d1"), 1);
  expect(texts(0)).toEqual(["after", "other"]);
  expect(texts(1)).toEqual([]);
});

it("OutputCollector applies clear_output at once, or at the next output with `wait`", () => {
  receive("stream", { name: "stdout", text: "a" });
  receive("clear_output", { wait: false });
  expect(texts()).toEqual([]);
  receive("stream", { name: "stdout", text: "b" });
  receive("clear_output", { wait: true });
  expect(texts()).toEqual(["b"]);
  receive("stream", { name: "stdout", text: "c" });
  receive("stream", { name: "stdout", text: "d" });
  expect(texts()).toEqual(["cd"]);
});
