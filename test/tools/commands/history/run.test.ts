import { readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readHistory } from "../../../../src/engine/history/index.ts";
import {
  judgeHistory,
  loadSpecification,
  type HistoryFlags,
} from "../../../../src/tools/commands/history/run.ts";
import { checkLinearizability } from "../../../../src/protocols/properties/index.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const folder = folderOfSuite();

/** Judges two pushes and a pop by such a file. */
async function judged(name: string, code: string, popped = "2"): Promise<string> {
  const file = join(folder, name);
  await writeFile(file, code);
  const operations = ["push 1", "push 2", "pop nil"].map((operation) => {
    const [f, value] = operation.split(" ");
    const end = f === "pop" ? popped : value;
    return `{:process 0, :type :invoke, :f :${f}, :value ${value}}\n{:process 0, :type :ok, :f :${f}, :value ${end}}`;
  });
  const { calls, specification } = readHistory(operations.join("\n"), await loadSpecification(file));
  return checkLinearizability(calls, specification).kind;
}

it("paxoslab history checks a stack against the specification in the docs", async () => {
  const code = await readFile(new URL("../../../../docs/examples/stack.ts", import.meta.url), "utf8");
  expect(await judged("stack.ts", code)).toBe("linearizable");
  expect(await judged("stack-again.ts", code, "1")).toBe("not linearizable");
});

it.each([
  ["nothing.ts", "export const x = 1;", "its default export must be a specification"],
  ["broken.ts", "export default {", "broken.ts cannot be loaded"],
  [
    "throws.ts",
    'export default { initial: () => 0, outcomes() { throw new Error("oh") } }',
    '`outcomes` threw for {"kind":"push","value":1}: oh',
  ],
  [
    "no-list.ts",
    "export default { initial: () => 0, outcomes: () => ({ state: 1 }) }",
    'must return a list such as [{ state, result }], but returned {"state":1}',
  ],
])("paxoslab history explains why the specification %s is invalid", async (name, code, words) => {
  await expect(judged(name, code)).rejects.toThrow(words);
});

it("paxoslab history rejects a file above 512 MB and states the limit", async () => {
  const file = join(folder, "huge.edn");
  await writeFile(file, "");
  await truncate(file, 600e6);
  await expect(judgeHistory(file, {})).rejects.toThrow("it is 573 MB, and the limit for a history is 512 MB");
});

/** Runs the command on a log of Jepsen, given as lines such as `0 ok read 1`. */
async function history(lines: readonly string[], flags: HistoryFlags = {}) {
  const file = join(folder, "history.txt");
  await writeFile(file, lines.map((line) => line.replace(/ (\w+) /, " :$1 :")).join("\n"));
  const write = vi.spyOn(process.stdout, "write").mockClear().mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  const code = await judgeHistory(file, flags);
  const text = String(write.mock.lastCall![0]).trimEnd();
  return { code, text, lastLine: text.split("\n").at(-1) };
}

it("paxoslab history traces a stale read to the cas that wrote the value", async () => {
  const { lastLine } = await history([
    "0 invoke write 7",
    "0 ok write 7",
    "1 invoke cas [7 2]",
    "2 invoke write 5",
    "2 ok write 5",
    "1 ok cas [7 2]",
    "1 invoke read nil",
    "1 ok read 2",
  ]);
  expect(lastLine).toMatchInlineSnapshot(
    `"No order of the calls explains client 1's result: read → 2. Completed before it was invoked: client 2, write 5. Its result could come from client 1, cas 7 to 2 → true (after client 0, write 7), but that call must have taken effect before client 2, write 5. It could have returned 5. The contradiction remains whether or not the other calls (2) took effect."`,
  );
});

describe("paxoslab history --initial", () => {
  const reading = (value: string) => ["0 invoke read nil", `0 ok read ${value}`];

  it.each([
    ["a read", reading("0"), "0"],
    ["a cas", ["0 invoke cas [0 4]", "0 ok cas [0 4]", ...reading("4")], "0"],
    ["a keyword", reading(":free"), ":free"],
    ["a string of digits", reading('"0"'), `'"0"'`],
    [
      "a register for each key",
      ["0 invoke read [1 nil]", "0 ok read [1 7]", "0 invoke read [2 nil]", "0 ok read [2 7]"],
      "7",
    ],
    ["a transaction of one step", ["0 invoke txn [[:r :x nil]]", "0 ok txn [[:r :x 0]]"], "0"],
    [
      "a transaction of two steps",
      ["0 invoke txn [[:r :x nil] [:r :y nil]]", "0 ok txn [[:r :x 0] [:r :y 0]]"],
      "0",
    ],
  ])("is suggested and accepted for %s", async (_, lines, argument) => {
    const { code, text } = await history(lines);
    expect([code, /add --initial (.*)/.exec(text)?.[1]]).toEqual([1, `${argument}.`]);
    expect((await history(lines, { initial: argument.replaceAll("'", "") })).code).toBe(0);
    expect((await history(lines, { initial: "99" })).code).toBe(1);
  });

  it("--unknown-initial instead allows a different initial value for each key", async () => {
    const readingKey = (key: number, value: number) => [
      `0 invoke read [${key} nil]`,
      `0 ok read [${key} ${value}]`,
    ];
    const warm = [...readingKey(1, 7), ...readingKey(2, 8)];
    expect(await history(warm)).toMatchObject({
      code: 1,
      lastLine: expect.stringContaining("--unknown-initial"),
    });
    expect((await history(warm, { unknownInitial: true })).code).toBe(0);
    expect(await history([...warm, ...readingKey(1, 8)], { unknownInitial: true })).toMatchObject({
      code: 1,
      lastLine: expect.stringContaining("It could have returned 7"),
    });
    await expect(history(warm, { unknownInitial: true, initial: "7" })).rejects.toThrow("Use either");
    await expect(history(["0 invoke add 1", "0 ok add 1"], { unknownInitial: true })).rejects.toThrow(
      "--unknown-initial is for registers and maps, but this history is checked as a set.",
    );
  });

  it("makes a read of nil a violation", async () => {
    const transaction = "[[:r :x nil] [:r :y nil]]";
    for (const lines of [reading("nil"), [`0 invoke txn ${transaction}`, `0 ok txn ${transaction}`]])
      expect((await history(lines, { initial: "0" })).code).toBe(1);
  });

  it("is not suggested for a value that was written or is already the initial value", async () => {
    const writing = (value: number) => [`0 invoke write ${value}`, `0 ok write ${value}`];
    const stale = [...writing(1), ...reading("0")];
    expect((await history([...writing(0), ...stale])).lastLine).toMatch(/^No order of the calls explains/);
    expect((await history(stale, { initial: "0" })).lastLine).toMatch(/^No order of the calls explains/);
  });

  it("rejects a malformed value, and a history of a set", async () => {
    await expect(history(reading("0"), { initial: "[1" })).rejects.toThrow("--initial needs one value");
    await expect(
      history(["0 invoke add 1", "0 ok add 1"], { initial: "0" }),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[CliError: --initial is for registers, maps, and transactions that only read and write. This history is checked as a set.]`,
    );
  });
});
