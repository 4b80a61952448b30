import { describe, expect, it, test } from "vitest";
import { sanitize } from "../../../../src/kernel/ipynb/html/sanitize.ts";
import { renderHtml } from "../../../../src/kernel/ipynb/index.ts";
import { codeCell, markdownCell, notebookOf } from "../example.ts";

describe("sanitize strips HTML that could affect the surrounding page", () => {
  it.each([
    ["a style sheet", "<style>.run { inset: 0 }</style>", ""],
    ["an upper-case STYLE tag", "<STYLE>.run { inset: 0 }</STYLE>", ""],
    [
      "fixed positioning",
      '<p style="position: fixed; inset: 0; color: red">a</p>',
      '<p style="color: red">a</p>',
    ],
    ["an escaped CSS property", '<p style="p\\osition: fixed">a</p>', "<p>a</p>"],
    ["a transform and a negative margin", '<p style="transform: scale(99); margin: -50em">a</p>', "<p>a</p>"],
    ["a huge size", '<p style="height: 1e9px; width: 99999px; padding: 500vh">a</p>', "<p>a</p>"],
    ["CSS functions", '<p style="width: calc(9px * 9999); color: var(--a)">a</p>', "<p>a</p>"],
    ["a URL in a style", '<p style="background: url(https://example.org)">a</p>', "<p>a</p>"],
    ["a class of the page", '<p class="outputs mine">a</p>', '<p class="mine">a</p>'],
    ["an id of the page", '<p id="lab:page">a</p>', "<p>a</p>"],
    ["a label for a button", '<label for="x">a</label>', "a"],
    ["a form", '<form action="/"><button popovertarget="x">a</button><input autofocus></form>', "a"],
    ["a base element", '<base href="https://example.org">', ""],
    ["a link that looks like a button", '<a href="#a" style="padding: 1em">a</a>', '<a href="#a">a</a>'],
    ["a javascript: URL", '<a href=" java\nscript:alert(1)">a</a>', "<a>a</a>"],
    ["an event handler", '<img src="a.png" onerror="alert(1)">', '<img src="a.png">'],
    ["a dialog", "<dialog open>a</dialog>", "a"],
    [
      "styles in SVG",
      '<svg><style>p { inset: 0 }</style><path d="M0 0"/></svg>',
      '<svg><path d="M0 0"/></svg>',
    ],
    ["styles in MathML", '<math><mtext style="position: fixed">a</mtext></math>', "a"],
    ["unmatched closing tags", "</section></main><b>a</b></div>", "<b>a</b>"],
  ])("%s", (_, html, safe) => {
    expect(sanitize(html).html).toBe(safe);
  });
});

test.each([
  '<table><tbody><tr><td style="text-align: right; font-variant-numeric: tabular-nums">1</td></tr></tbody></table>',
  '<div style="display: flex; gap: 0 0.75em"><progress max="1" value="0.5"></progress></div>',
  '<svg viewBox="0 0 9 9" width="9"><circle cx="4" cy="4" r="3" fill="#1d5f86"/></svg>',
  '<details open><summary>Hint</summary><img src="data:image/png;base64,AA=="></details>',
])("sanitize leaves safe HTML unchanged: %s", (html) => {
  expect(sanitize(html)).toEqual({ html, isWhole: true });
});

test("renderHtml puts an output with a style sheet into a sandboxed iframe, unsanitised", async () => {
  const html = '<style>p { color: red }</style><p class="x">"a"</p>';
  const output = { output_type: "display_data", data: { "text/html": html }, metadata: {} } as const;
  const page = await renderHtml(notebookOf(codeCell("1", [output])));
  expect(page).toMatch(
    /<iframe class="framed" sandbox="allow-scripts"[^>]*&lt;p class=&quot;x&quot;&gt;&quot;a&quot;/,
  );
  expect(page).not.toContain("<style>p {");
});

test("renderHtml keeps KaTeX's styles, but strips them from HTML that imitates KaTeX", async () => {
  const imitated = '<span class="katex"><span style="top: -9em; position: relative">x</span></span>';
  const page = await renderHtml(notebookOf(markdownCell(`$x^2$ ${imitated}`)));
  expect(page.match(/class="katex"/g)).toHaveLength(1);
  expect(page).toMatch(/style="top:-/);
  expect(page).not.toContain("top: -9em");
});
