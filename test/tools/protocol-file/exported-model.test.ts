import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { FileError } from "../../../src/tools/protocol-file/import.ts";
import { loadModel } from "../../../src/tools/protocol-file/exported-model.ts";

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "subject-"));
});
afterAll(async () => rm(folder, { recursive: true }));

const protocol = "{ name: 'idle', initial: () => 0, step: (state) => ({ state, effects: [] }) }";
const idleClass = 'import { Process } from "paxoslab/core"; class Idle extends Process {}';

describe("loadModel", () => {
  const loadFile = async (name: string, code: string): ReturnType<typeof loadModel> => {
    const path = join(folder, name);
    await writeFile(path, code);
    return loadModel(path);
  };

  it.each([
    ["by-names.mjs", `export const protocol = ${protocol}; export const nodes = 2;`],
    [
      "both.mjs",
      `export const protocol = ${protocol}; export default { protocol, nodes: ["Bandra", "Kurla"] };`,
    ],
    ["by-default.mjs", `export default { protocol: ${protocol}, nodes: ["Bandra", "Kurla"] };`],
  ])("%s: loads a model from named exports or the default export", async (name, code) => {
    const subject = await loadFile(name, code);
    expect(subject).toMatchObject({ model: { protocol: { name: "idle" } } });
  });

  it.each([
    ["empty.mjs", "export {};", "exports no protocol"],
    ["number.mjs", "export default 7;", "exports no protocol"],
    ["half.mjs", "export const protocol = {}; export const nodes = 1;", "lacks a function `step`"],
    ["class.mjs", `${idleClass} export default { protocol: Idle, nodes: 1 };`, "`protocolOf(Idle, n)`"],
    ["only-class.mjs", `${idleClass} export default Idle;`, "`protocolOf(Idle, n)`"],
    ["function.mjs", "export const protocol = () => 7;", "must return a protocol"],
    ["throwing.mjs", "export const protocol = ({ quorums }) => quorums.size;", "throws TypeError"],
    ["no-nodes.mjs", `export const protocol = ${protocol};`, "must export `nodes`"],
    ["no-node.mjs", `export const protocol = ${protocol}; export const nodes = [];`, "must export `nodes`"],
    ["syntax.mjs", "export const = 1;", "cannot be loaded"],
    ["throws.mjs", "throw new Error('ouch');", "cannot be loaded: ouch"],
  ])("rejects %s with an explanation", async (name, code, sentence) => {
    const attempt = loadFile(name, code);
    await expect(attempt).rejects.toThrow(FileError);
    await expect(attempt).rejects.toThrow(sentence);
  });

  it("reports unknown exports and rejects misspelt ones", async () => {
    const own = `export const protocol = ${protocol}; export const nodes = 2;`;
    const { unknownExports } = await loadFile("more.mjs", `${own} export const quorum = () => 2;`);
    expect(unknownExports).toEqual(["quorum"]);
    await expect(loadFile("misspelt.mjs", `${own} export const property = [];`)).rejects.toThrow(
      "unknown export `property`; did you mean `properties`?",
    );
  });

  it("rejects a part of the model that is exported where it would be ignored", async () => {
    const parts = `protocol: ${protocol}, nodes: 2`;
    const [first, second] = ["() => true", "() => false"];
    await expect(
      loadFile("beside.mjs", `export default { ${parts} }; export const invariants = [${second}];`),
    ).rejects.toThrow("exports `invariants` by name, where it would be ignored");
    await expect(
      loadFile(
        "two-lists.mjs",
        `export default { ${parts}, invariants: [${first}] }; export const invariants = [${second}];`,
      ),
    ).rejects.toThrow("exports `invariants` by name, where it would be ignored");
    await expect(
      loadFile(
        "inside.mjs",
        `export const protocol = ${protocol}, nodes = 2; export default { protocol, nodes, crashes: { most: 1 } };`,
      ),
    ).rejects.toThrow("exports `crashes` in its default export, where it would be ignored");
    const { model } = await loadFile(
      "used.mjs",
      `export const invariants = [${first}]; export default { ${parts}, invariants: [...invariants, ${second}] };`,
    );
    expect(model.invariants).toHaveLength(2);
  });

  it("rejects a missing file", async () => {
    await expect(loadModel(join(folder, "missing.ts"))).rejects.toThrow(
      `File not found: ${join(folder, "missing.ts")}`,
    );
  });
});
