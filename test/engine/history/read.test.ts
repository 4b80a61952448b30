import { describe, expect, it } from "vitest";
import {
  formatHistory,
  nothingToJudge,
  readHistory,
  type AnyCall,
} from "../../../src/engine/history/index.ts";
import { checkLinearizability } from "../../../src/protocols/properties/index.ts";

const judged = (text: string): string => {
  const { calls, specification } = readHistory(text);
  return checkLinearizability(calls, specification).kind;
};

/** A read after a write returns `value`. */
const edn = (value: string): string => `
{:process 0, :type :invoke, :f :write, :value 3, :time 10, :index 0}
{:process 0, :type :ok, :f :write, :value 3, :time 20, :index 1}
{:process :nemesis, :type :info, :f :kill, :value nil}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value ${value}}`;

describe("readHistory", () => {
  it("reads a register history in Jepsen's EDN", () => {
    expect(judged(edn("3"))).toBe("linearizable");
    expect(judged(edn("nil"))).toBe("not linearizable");
    expect(judged(`[${edn("nil").trim()}]`)).toBe("not linearizable");
  });

  it("accepts any fault name, even `constructor`", () => {
    const { faults } = readHistory(edn("3").replace(":kill", ":constructor"));
    expect(faults).toEqual([{ words: "constructor", from: 2, to: 2 }]);
  });

  it("treats each key as a separate register", () => {
    const keyed = edn("[7 nil]")
      .replaceAll(":value 3", ":value [8 3]")
      .replace(":f :read, :value nil", ":f :read, :value [7 nil]");
    expect(judged(keyed)).toBe("linearizable");
    expect(judged(keyed.replaceAll("[7 nil]", "[8 nil]"))).toBe("not linearizable");
  });

  it("drops :fail calls from a Jepsen log, and lets :info calls take effect", () => {
    const log = (end: string): string => `Test begins
INFO  jepsen.util - 0	:invoke	:write	3
INFO  jepsen.util - 0	:${end}	:write	:timed-out
INFO  jepsen.util - 1	:invoke	:read	nil
INFO  jepsen.util - 1	:ok	:read	3`;
    expect(judged(log("info"))).toBe("linearizable");
    expect(judged(log("fail"))).toBe("not linearizable");
  });

  it("reads appends to a map whose values start as empty strings", () => {
    const map = (text: string): string => `
{:process 0, :type :invoke, :f :append, :key "a", :value "x"}
{:process 0, :type :ok, :f :append, :key "a", :value "x"}
{:process 0, :type :invoke, :f :get, :key "a", :value nil}
{:process 0, :type :ok, :f :get, :key "a", :value "${text}"}`;
    expect(judged(map("x"))).toBe("linearizable");
    expect(judged(map(""))).toBe("not linearizable");
  });

  const operations = edn("3").trim().split("\n");
  const json = [
    { process: 0, type: "invoke", f: "write", value: 3 },
    { process: 0, type: "ok", f: "write", value: 3 },
    { process: "nemesis", type: "info", f: "kill" },
    { process: 1, type: "invoke", f: "read", value: null },
    { process: 1, type: "ok", f: "read", value: 3 },
  ];

  it.each<readonly [string, string]>([
    ["a list", `(${operations.join("\n")})`],
    ["a vector over several lines", `[${operations.join("\n ").replaceAll(", ", ",\n  ")}]`],
    ["records", operations.map((line) => `#jepsen.history.Op${line}`).join("\n")],
    ["maps with a namespace", operations.map((line) => `#:op${line}`).join("\n")],
    ["texts for keywords", edn("3").replaceAll(/:(read|write|invoke|ok|nemesis)\b/g, '"$1"')],
    ["lines with notes", `; a run\n${operations.join(" ; yes\n")}\n#_{:type :odd}`],
    ["JSON lines", json.map((operation) => JSON.stringify(operation)).join("\n")],
    ["a JSON array", JSON.stringify(json)],
    ["JSON over several lines", JSON.stringify(json, null, 2)],
    [
      "JSON values over several lines",
      json.map((operation) => JSON.stringify(operation, null, 2)).join("\n"),
    ],
  ])("reads the same history written as %s", (_, text) => {
    expect(readHistory(text).calls).toHaveLength(2);
    expect(judged(text)).toBe("linearizable");
    const wrong = text.replace(/3(?=\D*$)/, "4");
    expect(judged(wrong)).toBe("not linearizable");
  });

  it("accepts sequential operations without :process", () => {
    const pairs = (read: string): string => `
{:index 0 :type :invoke :value [[:append 4 1] [:append 5 1]]}
{:index 1 :type :ok     :value [[:append 4 1] [:append 5 1]]}
{:index 2 :type :invoke :value [[:r 4 nil]]}
{:index 3 :type :ok     :value [[:r 4 ${read}]]}`;
    expect(judged(pairs("[1]"))).toBe("linearizable");
    expect(judged(pairs("nil"))).toBe("not linearizable");
  });

  it("distinguishes integers beyond 2^53", () => {
    const large = edn("9007199254740993").replaceAll(":value 3", ":value 9007199254740992");
    expect(judged(large)).toBe("not linearizable");
  });

  it("reads a mutex history, in which two owners are a violation", () => {
    const both = (type: string): string =>
      [0, 1].map((process) => `{:process ${process}, :type ${type}, :f :acquire, :value nil}`).join("\n");
    expect(judged(`${both(":invoke")}\n${both(":ok")}`)).toBe("not linearizable");
    expect(judged(both(":invoke"))).toBe("linearizable");
  });

  it.each([
    [edn("3").replaceAll(":ok", ":fail"), "all 2 calls of the history failed"],
    [edn("3").replaceAll(":ok", ":info"), "no call of the history has returned"],
    [edn("3").split("\n").slice(0, 3).join("\n"), "no call of the history has read anything"],
    ["{:process :nemesis, :type :info, :f :kill}", "the history has no calls"],
    ['{"object":"register"}', "the history has no calls"],
    [edn("3"), null],
  ])("with nothingToJudge, detects whether a history is vacuous: %j", (text, why) => {
    expect(nothingToJudge(readHistory(text))).toBe(why);
  });

  it("reads back the output of formatHistory", () => {
    const calls: readonly AnyCall[] = [
      {
        client: 0,
        operation: { kind: "open", account: "fund", amount: 5 },
        invokedAt: 1,
        returnedAt: 2,
        result: "ok",
      },
      { client: 0, operation: { kind: "balance", account: "fund" }, invokedAt: 3, returnedAt: null },
    ];
    expect(readHistory(formatHistory("ledger", calls)).calls).toEqual(calls);
  });

  it.each([
    ["", "The file is empty."],
    ["; nothing but a note", "The file contains no operations"],
    ["hello", "Line 1: hello is not an operation; expected something like {:process 0"],
    ['{:process 0, :type :invoke, :f :read, :value "x}', "Line 1: unterminated value"],
    ["{:process 0, :type :invoke, :f :jump, :value 1}", "Line 1: unknown operation jump"],
    ["\n{:process 0, :type :ok, :f :read, :value 1}", "Line 2: process 0 has not invoked anything."],
    ['{"object":"tree"}', "Line 1: the first value must name the object"],
    ['{"object":"ledger"}\n{"client":1}', "Line 2: a call needs"],
    [
      '{"object":"ledger"}\n{"client":1,"operation":{"kind":"open","amount":1},"invokedAt":1,"returnedAt":2,"result":"ok"}',
      "Line 2: the operation open has no account.",
    ],
    ["{:process 0, :f :read, :value nil}", "Line 1: the operation has no :type;"],
    [
      "{:type :invoke, :f :read}\n{:type :invoke, :f :read}",
      "Line 2: the read on line 1 has not completed, so both operations need a :process to match them with their completions.",
    ],
    [
      "{:type :invoke, :f :read}\n{:type :ok, :f :read, :value 1}\n{:process 1, :type :invoke, :f :read}",
      "Line 3: either every operation must have a :process, or none.",
    ],
    ["{:type :ok, :f :read, :value 1}", "Line 1: this completion has no matching invocation."],
    [
      "{:process 0, :type :invoked, :f :read}",
      "Line 1: :type must be one of invoke, ok, fail, info; got :invoked.",
    ],
    ['{:process "a", :type :invoke, :f :read}', "Line 1: :process must be a number or :nemesis; got a."],
    [
      "{:process 0, :type :invoke, :f :txn, :value [[:append 1 2] [:inc 1 nil]]}",
      "Line 1: a step of a transaction must be :append, :r (read) or :w (write); got :inc.",
    ],
    [
      "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}",
      "Line 2: process 0 invokes read, but its read on line 1 has not completed.",
    ],
    [
      "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read}",
      "Line 2: a successful read needs a :value.",
    ],
    [
      "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :write, :value 1}",
      "Line 2: process 0 invoked read, but this line completes write.",
    ],
    [`${edn("3")}\n{:process 1, :type :inv`, "Line 7: unterminated value: the file is truncated"],
    ['{"process":0,"type":"invoke","f":"read"}\n{"process":0,"ty', "Line 2: unterminated value"],
  ])("reports where and why input is invalid: %j", (text, words) => {
    expect(() => readHistory(text)).toThrow(words);
  });
});
