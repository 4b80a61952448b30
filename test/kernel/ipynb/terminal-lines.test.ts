import { expect, test } from "vitest";
import { overwriteLines } from "../../../src/kernel/ipynb/terminal-lines.ts";

const green = "\u001b[32m";
const reset = "\u001b[0m";

test.each([
  ["a carriage return goes back, as progress bars expect", "10 %\r20 %\r100 %\ndone\r\n", "100 %\ndone\n"],
  ["the tail of a longer line stays visible", "long line\rshort", "shortline"],
  ["a backspace goes one to the left", "abc\bd", "abd"],
  ["repeated backspaces move further left", "abc\b\b\bxy", "xyc"],
  ["backspaces erase nothing by themselves", "abc\b\b", "abc"],
  ["backspaces stop at the start of the line", "a\n\b\b\bb", "a\nb"],
  ["a spinner leaves its last frame", "|\b/\b-\b\\\b ", " "],
  ["a grapheme cluster takes one column", "मुं\bब", "ब"],
  ["the rest of a line can be erased", "long line\r\u001b[Kshort", "short"],
  ["text without cursor movement is unchanged", `${green}a${reset}\tb`, `${green}a${reset}\tb`],
])("overwriteLines: %s", (_, text, shown) => {
  expect(overwriteLines(text)).toBe(shown);
});

test("overwriteLines gives colour codes no width, and carries them over to the next line", () => {
  expect(overwriteLines(`${green}10 %\r100 %\nnext${reset}`)).toBe(`${green}100 %\nnext${reset}`);
  expect(overwriteLines(`${green}ab${reset}\rc`)).toBe(`c${green}b${reset}`);
});
