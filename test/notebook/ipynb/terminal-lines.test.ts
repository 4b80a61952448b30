import { expect, test } from "vitest";
import { overwriteLines } from "../../../src/notebook/ipynb/terminal-lines.ts";

const green = "\u001b[32m";
const reset = "\u001b[0m";

test.each([
  ["a carriage return goes back, as progress bars expect", "10 %\r20 %\r100 %\ndone\r\n", "100 %\ndone\n"],
  ["what is longer stays to be seen", "long line\rshort", "shortline"],
  ["a backspace goes one to the left", "abc\bd", "abd"],
  ["repeated backspaces go on", "abc\b\b\bxy", "xyc"],
  ["backspaces erase nothing by themselves", "abc\b\b", "abc"],
  ["backspaces stop at the start of the line", "a\n\b\b\bb", "a\nb"],
  ["a spinner leaves its last picture", "|\b/\b-\b\\\b ", " "],
  ["a letter is one place with its marks", "मुं\bब", "ब"],
  ["the rest of a line can be erased", "long line\r\u001b[Kshort", "short"],
  ["text without them stays as it is", `${green}a${reset}\tb`, `${green}a${reset}\tb`],
])("%s", (_, text, shown) => {
  expect(overwriteLines(text)).toBe(shown);
});

test("colour codes take no space, and carry over to the next line", () => {
  expect(overwriteLines(`${green}10 %\r100 %\nnext${reset}`)).toBe(`${green}100 %\nnext${reset}`);
  expect(overwriteLines(`${green}ab${reset}\rc`)).toBe(`c${green}b${reset}`);
});
