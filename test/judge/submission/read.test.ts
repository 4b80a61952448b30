import { expect, it } from "vitest";
import { answering, type Loader } from "../../../src/judge/submission/answering.ts";
import { prepareSubmission } from "../../../src/judge/submission/read.ts";
import { anyPort } from "../../../src/judge/core/index.ts";
import { portOfFunctions } from "../../../src/judge/core/port.ts";

interface Module {
  readonly answer: () => unknown;
}
const port = anyPort(portOfFunctions<Module>("mine.ts", ["answer"]));

/** What `answer()` of a solution answers, or the sentence that its author gets instead. */
function answerOf(text: string): unknown {
  const prepared = prepareSubmission(text, port);
  if (prepared.kind === "fault") return prepared.fault.sentence;
  // oxlint-disable-next-line no-eval -- only texts of this file run.
  const opened = answering(
    port,
    { "paxoslab/core": { seconds: (n: number) => n } },
    // oxlint-disable-next-line no-eval -- So does whoever judges a solution.
    (0, eval)(`${prepared.script}\n//# sourceURL=/mine.ts`) as Loader,
  );
  const loaded = JSON.parse(opened.open()) as { readonly threw?: { readonly sentence: string } };
  if (loaded.threw !== undefined) return loaded.threw.sentence;
  const reply = JSON.parse(opened.ask('{"call":"answer","args":[]}')) as {
    readonly answer?: unknown;
    readonly threw?: { readonly sentence: string };
  };
  return reply.threw?.sentence ?? reply.answer;
}

it.each([
  ["a function", "export function answer() { return 5; }"],
  ["an arrow", "export const answer = () => 5;"],
  ["a list at the end", "const five = (): number => 5;\nexport { five as answer };"],
  ["a pattern", "export const { answer, rest = 1 } = { answer: () => 5 };"],
  ["beside a default", "export default class {}\nexport const answer = () => 5;"],
  [
    "beside a default function",
    "export default function five() { return 5; }\nexport const answer = () => five();",
  ],
  [
    "with an import below",
    'export const answer = () => seconds(5);\nimport { seconds } from "paxoslab/core";',
  ],
  [
    "with a whole module",
    'import * as core from "paxoslab/core";\nexport const answer = () => core.seconds(5);',
  ],
  [
    "with names of Node",
    "const module = 1, require = 2, exports = 2;\nexport const answer = () => module + require + exports;",
  ],
  ["with an answer in brackets", "export const answer = () => ({ five: 5 }).five;"],
  [
    "with a loop without braces",
    "export const answer = () => { let n = 0; while (n < 5) n++; do n--; while (n > 5); return n + 1; };",
  ],
  [
    "with a label",
    "export function answer() { out: for (;;) for (const n of [5]) { if (n) break out; } return 5; }",
  ],
  [
    "without semicolons, with an arrow at the end of a loop",
    "export let answer\nfor (const n of [4, 5]) answer = () => n\nexport const other = 1",
  ],
  ["beside a default arrow", "export default () => 1\nexport const answer = () => 5"],
  [
    "beside a default function without a name",
    "export default function () {}\n[1].at(0)\nexport const answer = () => 5",
  ],
  [
    "without semicolons, with an import in between",
    'let n = 5\nimport { seconds } from "paxoslab/core"\n;[n] = [seconds(n)]\nexport const answer = () => n',
  ],
  [
    "without semicolons, with an import before brackets",
    'const five = 5\nimport { seconds } from "paxoslab/core"\n(seconds)(1)\nexport const answer = () => five',
  ],
  ["that was forgotten", "function five() { return 5; }\nconst answer = () => five();"],
  ["that is only the default", "export default function answer() { return 5; }"],
])("prepareSubmission reads an export: %s", (_, text) => {
  expect(answerOf(text)).toBe(5);
});

it.each([
  ["in a chat", "Here is my solution:\n\n```ts\nexport const answer = () => 5;\n```\n\nBest regards,\nAsha"],
  ["in a block that is not closed", "```\nexport const answer = () => 5;"],
  ["on a web page", "export const answer = () =&gt; (1 &lt; 2 &amp;&amp; 5);"],
  ["with back-ticks in a comment", "/*\n```\nanswer();\n```\n*/\nexport const answer = () => 5;"],
  ["with entities in a text", 'export const answer = () => ("&lt;" === "&" + "lt;" ? 5 : 0);'],
  [
    "with checks of its own",
    "export const answer = () => 5;\nconsole.assert(answer() === 5);\nconsole.time('x');",
  ],
])("prepareSubmission accepts a program %s", (_, text) => {
  expect(answerOf(text)).toBe(5);
});

it.each([
  ["\nexport const answer = () => “5”;", "“ is a word processor's quote; type \" instead (line 2)."],
  ["export const answer = () => 6 − 1;", "− is a word processor's dash; type - instead (line 1)."],
])("prepareSubmission reports a word processor's punctuation: %s", (text, sentence) => {
  expect(answerOf(text)).toBe(`mine.ts cannot be read: ${sentence}`);
});

it("prepareSubmission reports conflict markers only if the program does not parse", () => {
  expect(answerOf("\n<<<<<<< HEAD\nexport const answer = () => 5;")).toMatch(
    /^mine.ts .* Git conflict markers .*line 2/,
  );
  expect(answerOf("/*\n<<<<<<< HEAD\n*/ export const answer = () => 5;")).toBe(5);
});

it("a prepared submission stops at the step limit in loops and recursion, even inside try/catch", () => {
  const tooLong =
    "answer never ends, or takes far too long: no answer within 10 million loop iterations and calls. Is there an endless loop?";
  expect(answerOf("export const answer = () => { for (;;); };")).toBe(tooLong);
  expect(answerOf("export const answer = () => { try { for (;;); } catch { return 5; } };")).toBe(tooLong);
  expect(
    answerOf(
      "const f = (n: number): number => n < 2 ? n : f(n - 1) + f(n - 2);\nexport const answer = () => f(60);",
    ),
  ).toBe(tooLong);
});

it("a prepared submission reports an error at its original line number", () => {
  expect(
    answerOf("interface Lines {\n  no: 1;\n}\nexport const answer = () => {\n  throw new Error('here');\n};"),
  ).toBe("answer throws: Error: here (mine.ts, line 5)");
});
