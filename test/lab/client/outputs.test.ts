import { expect, test, it } from "vitest";
import {
  appendText,
  excerpt,
  applyMessage,
  maxOutputs,
  noOutputs,
  updateDisplay,
  withoutQuestion,
} from "../../../src/lab/client/outputs/reduce.ts";
import { plotlyMime } from "../../../src/kernel/worker/display/plotly.ts";
import {
  bestMime,
  mimeText,
  tracebackParts,
  hideOverlappingTicks,
} from "../../../src/lab/client/outputs/parse.ts";

type Content = Readonly<Record<string, unknown>>;

/** The outputs after these messages, each given as [type, content]. */
function after(...messages: readonly (readonly [string, Content])[]) {
  return messages.reduce(
    (state, [type, content], index) => applyMessage(state, { id: String(index), type, content }),
    noOutputs,
  );
}

const out = (text: string): readonly [string, Content] => ["stream", { name: "stdout", text }];
const err = (text: string): readonly [string, Content] => ["stream", { name: "stderr", text }];
const shown = (text: string, id: string): readonly [string, Content] => [
  "display_data",
  { data: { "text/plain": text }, metadata: {}, transient: { display_id: id } },
];

test("applyMessage merges consecutive text on the same stream", () => {
  expect(after(out("a"), out("b\n"), err("c"), out("d")).outputs).toEqual([
    { output_type: "stream", name: "stdout", text: "ab\n" },
    { output_type: "stream", name: "stderr", text: "c" },
    { output_type: "stream", name: "stdout", text: "d" },
  ]);
});

test("clear_output clears at once, or with wait when the next output comes", () => {
  expect(after(out("a"), ["clear_output", { wait: false }]).outputs).toEqual([]);
  const waiting = after(out("a"), ["clear_output", { wait: true }]);
  expect(waiting.outputs).toHaveLength(1);
  expect(applyMessage(waiting, { id: "b", type: "stream", content: out("b")[1] }).outputs).toEqual([
    { output_type: "stream", name: "stdout", text: "b" },
  ]);
});

test("update_display_data replaces what was shown under its id, and nothing else", () => {
  const state = after(shown("old", "x"), shown("other", "y"));
  const updated = updateDisplay(state, shown("new", "x")[1]);
  expect(updated.outputs).toMatchObject([
    { data: { "text/plain": "new" } },
    { data: { "text/plain": "other" } },
  ]);
  expect(updateDisplay(state, shown("new", "z")[1])).toBe(state);
});

const asked = (prompt: string, password = false): readonly [string, Content] => [
  "input_request",
  { prompt, password },
];

test("input_request shows a prompt, and input_reply echoes it with the answer", () => {
  expect(after(out("a\n"), asked("Ward? ")).question).toEqual({
    id: "1",
    prompt: "Ward? ",
    isPassword: false,
  });
  const answered = after(asked("Ward? "), ["input_reply", { status: "ok", value: "Bandra" }], out("b"));
  expect(answered.question).toBeNull();
  expect(answered.outputs).toMatchObject([{ text: "Ward? Bandra\nb" }]);
});

test("input_reply masks a password and its length, and marks a declined prompt", () => {
  const secret = after(asked("PIN: ", true), ["input_reply", { status: "ok", value: "1234" }]);
  expect(secret.outputs).toMatchObject([{ text: "PIN: ········\n" }]);
  const declined = after(asked("Ward? "), ["input_reply", { status: "aborted" }]);
  expect(declined.outputs).toMatchObject([{ text: "Ward? (no answer)\n" }]);
});

test("an input prompt survives clear_output, but withoutQuestion removes it", () => {
  const state = after(out("a"), asked("Ward? "), ["clear_output", { wait: false }]);
  expect(state).toMatchObject({ outputs: [], question: { prompt: "Ward? " } });
  expect(withoutQuestion(state)).toEqual(noOutputs);
});

test("applyMessage keeps only the last maxOutputs outputs", () => {
  const many = Array.from({ length: maxOutputs + 5 }, (_, index) => shown(String(index), String(index)));
  const { outputs } = after(...many);
  expect(outputs).toHaveLength(maxOutputs);
  expect(outputs.at(-1)).toMatchObject({ data: { "text/plain": String(maxOutputs + 4) } });
});

test("applyMessage ignores other message types", () => {
  const state = after(out("a"));
  expect(applyMessage(state, { id: "c", type: "comm_open", content: {} })).toBe(state);
});

test("appendText drops the middle of a huge output and says how much is missing", () => {
  let text = "first\n";
  for (let at = 0; at < 40; at++) text = appendText(text, "x".repeat(100_000));
  text = appendText(text, "\nlast");
  expect(text.length).toBeLessThan(1_300_000);
  expect(text).toMatch(/^first\n/);
  expect(text).toMatch(/\nlast$/);
  const missing = Number(/… (\d+) characters left out …/.exec(text)?.[1]);
  const marks = /\n… \d+ characters left out …\n/.exec(text)?.[0].length ?? 0;
  expect(text.length - marks + missing).toBe("first\n".length + 40 * 100_000 + "\nlast".length);
});

test("the excerpt of a long text is its last lines", () => {
  const text = Array.from({ length: 1000 }, (_, index) => `line ${index}\n`).join("");
  const { text: end, hiddenLines } = excerpt(text, 200);
  expect(end.split("\n")[0]).toBe("line 800");
  expect(hiddenLines).toBe(800);
  for (const text of ["short\ntext", "\nfirst is blank", "\n", "\n\n\na\n", ""])
    expect(excerpt(text)).toEqual({ text, hiddenLines: 0 });
  expect(excerpt("x".repeat(50_000)).text).toHaveLength(30_000);
});

test("bestMime prefers Plotly to HTML, and HTML to images and plain text", () => {
  const plain = { "text/plain": "p" };
  expect(bestMime({ ...plain, "text/html": "h", [plotlyMime]: {} })).toBe(plotlyMime);
  expect(bestMime({ ...plain, "image/png": "i", "text/html": "h" })).toBe("text/html");
  expect(bestMime(plain)).toBe("text/plain");
  expect(bestMime({ "application/x-unknown": 1 })).toBeUndefined();
  expect(mimeText(["a\n", "b"])).toBe("a\nb");
});

test("tracebackParts separates code frames from messages", () => {
  const traceback = [
    "In [2]:2:7 TS2322: Type 'string' is not assignable to type 'number'.",
    "   1 | // How many?",
    '>  2 | const yes: number = "a | b";',
    "     |       ^",
    "  10 |",
    "1 type error: the cell was not run.",
    "    at f (In [3]:2:9)",
  ].join("\n");
  expect(tracebackParts(traceback, "TypeScriptError")).toEqual([
    { kind: "headline", text: "In [2]:2:7 TS2322: Type 'string' is not assignable to type 'number'." },
    {
      kind: "frame",
      lines: [
        { number: "1", code: "// How many?", isMarked: false },
        { number: "2", code: 'const yes: number = "a | b";', isMarked: true },
        { number: "", code: "      ^", isMarked: false },
        { number: "10", code: "", isMarked: false },
      ],
    },
    { kind: "text", text: "1 type error: the cell was not run.\n    at f (In [3]:2:9)" },
  ]);
});

test("tracebackParts finds the headline by the error's name", () => {
  const parts = tracebackParts("> 1 | decide(113)\nRangeError: only 113\n    at In [3]:1:1", "RangeError");
  expect(parts.map(({ kind }) => kind)).toEqual(["frame", "headline", "text"]);
});

test("tracebackParts does not mistake a message with | for a code frame", () => {
  const text = "expected a | b\n x | y\n| 1 | 2 |";
  expect(tracebackParts(text, "Error")).toEqual([{ kind: "text", text }]);
});

const doubled = [1, 2, 4, 8, 16, 32];
const axis = { tickvals: doubled, ticktext: doubled.map(String) };

it("hideOverlappingTicks hides labels that would overlap", () => {
  expect(hideOverlappingTicks(axis, 265).ticktext).toEqual(["1", "", "4", "8", "16", "32"]);
  expect(hideOverlappingTicks(axis, 900)).toEqual(axis);
});

it("hideOverlappingTicks accounts for a logarithmic axis", () => {
  const logarithmic = { ...axis, type: "log" } as const;
  expect(hideOverlappingTicks(logarithmic, 265)).toEqual(logarithmic);
});

it("hideOverlappingTicks leaves a category axis unchanged", () => {
  const names = {
    type: "category",
    tickvals: ["no crash", "one crash"],
    ticktext: ["no crash", "one crash"],
  } as const;
  expect(
    hideOverlappingTicks({ ...names, tickvals: [...names.tickvals], ticktext: [...names.ticktext] }, 50),
  ).toEqual(names);
});
