import { readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readHistory } from "../../../../src/engine/history/index.ts";
import { judgeHistory, loadSpecification } from "../../../../src/programs/cli/history/run.ts";
import { checkLinearizability } from "../../../../src/protocols/properties/index.ts";
import { folderOfSuite } from "../../../folders.ts";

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

it("judges a stack by the example of the docs", async () => {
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
    'must return a list such as [{ state, result }], and returned {"state":1}',
  ],
])("says what is wrong with %s", async (name, code, words) => {
  await expect(judged(name, code)).rejects.toThrow(words);
});

it("names the limit of a file that no string can hold", async () => {
  const file = join(folder, "huge.edn");
  await writeFile(file, "");
  await truncate(file, 600e6);
  await expect(judgeHistory(file, {})).rejects.toThrow("it is 573 MB, and the limit for a history is 512 MB");
});
