import { expect, it } from "vitest";
import { readHistory, type AnySpecification } from "../../../src/engine/history/index.ts";
import { checkLinearizability } from "../../../src/protocols/properties/index.ts";

/** `0 invoke enqueue 1` is {:process 0, :type :invoke, :f :enqueue, :value 1}. */
const edn = (...lines: readonly string[]): string =>
  lines
    .map((line) => {
      const [, process, type, f, value = "nil"] = /^(\S+) (\S+) (\S+)(?: (.+))?$/.exec(line)!;
      return `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;
    })
    .join("\n");

const judged = (text: string, own?: AnySpecification): string => {
  const { object, calls, specification } = readHistory(text, own);
  return `${checkLinearizability(calls, specification).kind}: ${object}`;
};

it.each<[string, readonly string[], right: string, wrong: string]>([
  ["a set", ["0 invoke add 1", "0 ok add 1", "1 invoke read"], "1 ok read #{1}", "1 ok read #{}"],
  ["a set", ["0 invoke add 1", "0 ok add 1", "1 invoke read"], "1 ok read [1]", "1 ok read [2]"],
  [
    "a queue, first in, first out",
    ["0 invoke enqueue 1", "0 ok enqueue 1", "0 invoke enqueue 2", "0 ok enqueue 2", "1 invoke dequeue"],
    "1 ok dequeue 1",
    "1 ok dequeue 2",
  ],
  [
    "a queue, first in, first out",
    ["0 invoke enqueue 1", "0 ok enqueue 1", "1 invoke drain"],
    "1 ok drain [1]",
    "1 ok drain [1 1]",
  ],
  ["a mutex", ["0 invoke acquire", "0 ok acquire", "1 invoke acquire"], "1 info acquire", "1 ok acquire"],
  [
    "transactions",
    ["0 invoke txn [[:append 7 1]]", "0 ok txn [[:append 7 1]]", "1 invoke txn [[:r 7 nil]]"],
    "1 ok txn [[:r 7 [1]]]",
    "1 ok txn [[:r 7 nil]]",
  ],
  [
    "transactions",
    [
      "0 invoke txn [[:append 7 1] [:append 8 1]]",
      "0 info txn [[:append 7 1] [:append 8 1]]",
      "1 invoke txn [[:r 7 nil] [:r 8 nil]]",
    ],
    "1 ok txn [[:r 7 [1]] [:r 8 [1]]]",
    "1 ok txn [[:r 7 [1]] [:r 8 []]]",
  ],
  [
    "transactions",
    ["0 invoke txn [[:w 7 1]]", "0 ok txn [[:w 7 1]]", "1 invoke txn [[:r 7 nil]]"],
    "1 ok txn [[:r 7 1]]",
    "1 ok txn [[:r 7 nil]]",
  ],
  [
    "transactions",
    [
      "0 invoke txn [[:read :x nil] [:read :y nil]]",
      "0 ok txn [[:read :x 0] [:read :y 0]]",
      "0 invoke txn [[:write :x 3]]",
      "0 ok txn [[:write :x 3]]",
      "1 invoke txn [[:read :x nil] [:read :y nil]]",
    ],
    "1 ok txn [[:read :x 3] [:read :y 0]]",
    "1 ok txn [[:read :x 0] [:read :y 0]]",
  ],
  [
    "a register",
    ["0 invoke write [7 1]", "0 ok write [7 1]", "1 invoke read [7 nil]"],
    "1 ok read [7 1]",
    "1 ok read [7 2]",
  ],
])("readHistory recognises %s from its operations: %j", (object, begun, right, wrong) => {
  expect(judged(edn(...begun, right))).toBe(`linearizable: ${object}`);
  expect(judged(edn(...begun, wrong))).toBe(`not linearizable: ${object}`);
});

it.each([
  [["0 invoke jump 1"], "Line 1: unknown operation jump; expected one of read, write, cas"],
  [
    ["0 invoke enqueue 1", "1 invoke acquire"],
    "Line 2: no built-in object supports acquire together with enqueue.",
  ],
  [["0 invoke drain"], "Line 1: a drain without an :ok cannot be checked"],
])("readHistory explains why it rejects unsupported operations: %j", (lines, words) => {
  expect(() => readHistory(edn(...lines))).toThrow(words);
});

it("a history can be checked against a custom specification with any operations", () => {
  const counter = {
    name: "counter",
    initial: () => 0,
    outcomes: (sum: number, { value }: { readonly value: number }) => [
      { state: sum + value, result: sum + value },
    ],
  } as object as AnySpecification;
  const add = (result: number): string =>
    edn("0 invoke add 2", "0 ok add 2", "0 invoke add 3", `0 ok add ${result}`);
  expect(judged(add(5), counter)).toBe("linearizable: counter");
  expect(judged(add(3), counter)).toBe("not linearizable: counter");
  const own = (result: number): string =>
    `{"object":"anything"}\n{"client":0,"operation":{"value":2},"invokedAt":0,"returnedAt":1,"result":${result}}`;
  expect([judged(own(2), counter), judged(own(1), counter)]).toEqual([
    "linearizable: counter",
    "not linearizable: counter",
  ]);
});

it("readHistory pairs the nemesis's start and stop lines into fault intervals", () => {
  const calls = ["0 invoke write 1", "0 ok write 1"];
  const { faults } = readHistory(
    edn(
      ...calls,
      ":nemesis info start-partition",
      ":nemesis info start-partition :majority",
      ...calls,
      ":nemesis info kill",
      ...calls,
      ":nemesis info stop-partition",
      ":nemesis info stop-partition",
      ":nemesis info bump-clock",
      ...calls,
    ),
  );
  expect(faults).toEqual([
    { words: "start-partition majority", from: 2, to: 10 },
    { words: "kill", from: 6, to: null },
    { words: "bump-clock", from: 11, to: 11 },
  ]);
});

it("an explanation gives the key if there are several objects, and formats results per object", () => {
  const explained = (...lines: readonly string[]): string => {
    const { calls, specification } = readHistory(edn(...lines));
    const verdict = checkLinearizability(calls, specification);
    return verdict.kind === "not linearizable" ? verdict.counterexample.explanation : verdict.kind;
  };
  expect(
    explained(
      "0 invoke write [1 5]",
      "0 ok write [1 5]",
      "1 invoke write [2 6]",
      "1 ok write [2 6]",
      "0 invoke read [1 nil]",
      "0 ok read [1 6]",
    ),
  ).toContain("client 0's result: read (key 1) → 6. It could have returned 5.");
  expect(
    explained(
      "0 invoke txn [[:append :x 1]]",
      "0 ok txn [[:append :x 1]]",
      "0 invoke txn [[:append :x 2] [:r :x nil] [:r :y nil]]",
      "0 ok txn [[:append :x 2] [:r :x [2]] [:r :y nil]]",
    ),
  ).toMatchInlineSnapshot(
    `"No order of the calls explains client 0's result: append 2 to :x, read :x → [2], read :y → null. Completed before it was invoked: client 0, append 1 to :x. It could have returned append 2 to :x, read :x → [1, 2], read :y → null."`,
  );
});

it.each([
  ["a write", ["0 invoke write 1", "0 ok write 2", "1 invoke read"], "1 ok read 2", "1 ok read 1"],
  [
    "a cas",
    ["0 invoke write 1", "0 ok write 1", "0 invoke cas [1 2]", "0 ok cas [1 3]", "1 invoke read"],
    "1 ok read 3",
    "1 ok read 2",
  ],
  ["an add", ["0 invoke add nil", "0 ok add 5", "1 invoke read"], "1 ok read #{5}", "1 ok read #{}"],
  [
    "an enqueue",
    ["0 invoke enqueue nil", "0 ok enqueue 5", "1 invoke dequeue"],
    "1 ok dequeue 5",
    "1 ok dequeue nil",
  ],
  [
    "a write that returns nothing",
    ["0 invoke write 1", "0 ok write", "1 invoke read"],
    "1 ok read 1",
    "1 ok read",
  ],
  [
    "a write that times out",
    ["0 invoke write 1", "0 info write 2", "1 invoke read"],
    "1 ok read 1",
    "1 ok read 2",
  ],
])("a successful call takes its value from its completion, if that has one: %s", (_, lines, right, wrong) => {
  expect(judged(edn(...lines, right))).toMatch(/^linearizable/);
  expect(judged(edn(...lines, wrong))).toMatch(/^not linearizable/);
});

it.each(["[:a [1 2]]", "[:a 1 2]"])("a cas on a key may be written as %s", (cas) => {
  const lines = ["0 invoke write [:a 1]", "0 ok write [:a 1]", `0 invoke cas ${cas}`, `0 ok cas ${cas}`];
  expect(judged(edn(...lines, "1 invoke read [:a nil]", "1 ok read [:a 2]"))).toMatch(/^linearizable/);
  expect(judged(edn(...lines, "1 invoke read [:a nil]", "1 ok read [:a 1]"))).toMatch(/^not linearizable/);
});

it("the history of a counter is refused with a pointer to --spec", () => {
  expect(() => judged(edn("0 invoke add 1", "0 ok add 1", "0 invoke read", "0 ok read 1"))).toThrow("--spec");
});
