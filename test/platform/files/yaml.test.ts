import { expect, it } from "vitest";
import { parseYaml } from "../../../src/platform/files/yaml/parse.ts";
import { parseYamlDocument } from "../../../src/platform/files/yaml/document.ts";

it("parseYaml accepts non-breaking spaces and a Markdown code fence", () => {
  expect(parseYaml("```yaml\ntitle:\u00A0An evening\nsteps: [1, 2]\n```\n")).toEqual({
    title: "An evening",
    steps: [1, 2],
  });
});

it.each([
  ["title: Quorums: an evening", 'Line 1: put the text in quotes: title: "Quorums: an evening"'],
  ["steps:\n  - notes: @all", 'Line 2: put the text in quotes: notes: "@all"'],
  ["late: { perDay: 12,5% }", "Line 1: 12,5% has a comma; write 12.5%."],
  ["{ student: Rao, Asha }", 'Line 1: a string that contains a comma needs quotes: "Rao, Asha"'],
])("parseYaml suggests a correction for %s", (text, sentence) => {
  expect(() => parseYaml(text)).toThrow(new RangeError(sentence));
});

it("parseYaml accepts an alias that is used 2,000 times", () => {
  const text = `date: &monday 2026-10-05\nextensions: [${"*monday, ".repeat(2_000)}]`;
  expect(parseYaml(text)).toEqual({ date: "2026-10-05", extensions: Array(2_000).fill("2026-10-05") });
});

const doublings = Array.from({ length: 30 }, (_, nth) => `a${nth + 1}: &a${nth + 1} [*a${nth}, *a${nth}]`);

it.each([
  [
    "aliases that multiply",
    `a0: &a0 x\n${doublings.join("\n")}`,
    "It exceeds the limit of 1,000,000 values with",
  ],
  ["an alias inside its own anchor", "a: &a [*a]", "It exceeds the limit of 100 levels of nesting"],
  ["too many aliases", `[&a x, ${"*a, ".repeat(5_001)}]`, "It exceeds the limit of 5,000 aliases"],
  ["deep brackets", "[".repeat(100_000), "It exceeds the limit of 100 levels of nesting"],
  ["deep lists", `${"- ".repeat(100_000)}x`, "It exceeds the limit of 100 levels of nesting"],
  ["a key that appears twice", "a: 1\nb:\n  a: 2\na: 3", "Map keys must be unique at line 4, column 1."],
  ["an alias before its anchor", "a: *b\nc: &b 1", 'Line 1: put the text in quotes: a: "*b"'],
])("parseYaml rejects %s", (_, text, sentence) => {
  expect(() => parseYaml(text)).toThrow(sentence);
});

it("parseYamlDocument enforces its token limit", () => {
  const limits = { tokens: 5, values: 100, aliases: 0 };
  expect(parseYamlDocument("[1, 2]", {}, limits).toJS()).toEqual([1, 2]);
  expect(() => parseYamlDocument("[1, 2, 3]", {}, limits)).toThrow("It exceeds the limit of 5 tokens");
});
