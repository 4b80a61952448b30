import { join } from "node:path";
import { expect, it } from "vitest";
import { paxoslab } from "../../support/cli.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { notErasable } from "../../support/not-erasable.ts";

const coin = (onRequest = "") => `import { unchanged } from "paxoslab/core";
import { majorityOfThree } from "./tally.ts";
interface Input {
  readonly kind: string;
}
enum Side { Heads, Tails }
function step(state: Side, input: Input) {
  if (input.kind !== "request") return unchanged(state);
  ${onRequest}
  return { state: Side.Tails, effects: [{ kind: "decide", decision: majorityOfThree }] };
}
export default {
  protocol: { name: "a coin", initial: () => Side.Heads, step },
  nodes: 1,
  requests: [{ node: 0, request: "toss" }],
  properties: [{ name: "anything goes", initial: 0, observe: (seen: number) => seen, violation: () => null }],
};
`;

/** Writes a protocol beside the file that it imports, and returns its path. */
function fileWith(text: string): string {
  const files = { "coin.ts": text, "tally.ts": `${notErasable}export { majorityOfThree };` };
  return join(writeFiles(folderOfTest(), files), "coin.ts");
}

it("verify checks a file with enums, parameter properties and namespaces", async () => {
  const { code, stdout, stderr } = await paxoslab("verify", fileWith(coin()));
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^Held: a coin/);
  expect(code).toBe(0);
});

it("verify --random and --explore accept such a file", async () => {
  const file = fileWith(coin());
  const random = await paxoslab("verify", file, "--no-types", "--random", "3");
  expect(random.stderr).toBe("");
  expect(random.stdout).toContain("No violation in 3 randomised fault runs");
  const explored = await paxoslab("verify", file, "--no-types", "--explore", `${file}.html`);
  // It would also say if the model did not load in a browser.
  expect(explored.stderr).toBe(`Wrote ${file}.html\n`);
});

it.each([
  ["an enum", "enum A { b }"],
  ["a namespace", "namespace A.B { export let c = 1; }"],
  ["a parameter property", "class A {\n constructor(\n // The size.\n /* Odd. */ readonly b?: number) {} }"],
  ["an import alias", "import Format = Intl.NumberFormat;"],
  ["an assertion in angle brackets", "const a = <unknown>1;"],
])("verify loads a file whose only syntax to compile is %s", async (_, text) => {
  const file = fileWith(`${text}\nthrow new Error("it ran");`);
  expect((await paxoslab("verify", file, "--no-types")).stderr).toContain("cannot be loaded: it ran");
});

it.each([
  ["a step that throws", 'throw new Error("lost");', /coin\.ts:9:9: .*lost/s],
  ["a syntax error", "const = 1;", /coin\.ts cannot be loaded: line 9: /],
  ["a conflict", "\n<<<<<<< HEAD\n=======\n>>>>>>> theirs", /coin\.ts cannot be loaded: .*conflict/],
])("verify locates %s in a compiled file", async (_, line, message) => {
  expect((await paxoslab("verify", fileWith(coin(line)), "--no-types")).stderr).toMatch(message);
});

it("verify reports a type error in a compiled file", async () => {
  const { stdout, stderr } = await paxoslab("verify", fileWith(coin("const side: Side = 5;")));
  expect(stdout + stderr).toContain("coin.ts:9:9 TS2322");
});
