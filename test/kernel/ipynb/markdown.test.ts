import { describe, expect, it } from "vitest";
import { createMarkdown, highlightCode, titlesIn } from "../../../src/kernel/ipynb/markdown.ts";
import { sanitize } from "../../../src/kernel/ipynb/html/sanitize.ts";
import { latexAsMarkdown } from "../../../src/kernel/ipynb/tex.ts";

const html = (markdown: string): string => createMarkdown().render(markdown).html;

const sanitized = (markdown: string): string =>
  createMarkdown((all) => sanitize(all).html).render(markdown).html;

describe("Markdown formulas", () => {
  it("render inline between $ and as a block between $$", () => {
    expect(html("of $n$ nodes")).toMatch(/^<p>of <span class="katex">.*<\/span> nodes<\/p>/s);
    expect(html("$$\nn = 2f + 1\n$$")).toContain('class="katex-display"');
  });

  it("are not detected in dollar amounts", () => {
    expect(html("It costs $5 and then $6.")).toBe("<p>It costs $5 and then $6.</p>\n");
    expect(html("₹500 or \\$5 or \\$6")).toBe("<p>₹500 or $5 or $6</p>\n");
  });

  it("with a syntax error are shown as source, with the error", () => {
    expect(html("$\\frac{1$")).toMatch(/class="katex-error" title="ParseError[^"]*"[^>]*>\\frac\{1</);
  });
});

/** The text of the rendered Markdown, in which a formula is `[inline]`, `[displayed]` or `[invalid]`. */
const outline = (markdown: string): string =>
  html(markdown)
    .replaceAll(/<span class="katex-error".*?<\/span>/gs, "[invalid]")
    .replaceAll(/<math([^>]*)>.*?<\/math>/gs, (_, attributes: string) =>
      attributes.includes("block") ? "[displayed]" : "[inline]",
    )
    .replaceAll(
      /<span class="katex-html".*?<\/span>(?=[^<]*(?:<\/?(?:p|li|div|code)\b|<span class="katex(?:-display)?">))/gs,
      "",
    )
    .replaceAll(/<[^>]*>/g, "")
    .replaceAll(/\s+/g, " ")
    .trim();

describe("Jupyter-style TeX in Markdown", () => {
  const environments = {
    align: String.raw`a_1 &= b \label{one} \\ c_1 &= d \nonumber`,
    "align*": "a &= b\n\n+ c\n- d",
    equation: String.raw`a = \mbox{one} \tag{1}`,
    eqnarray: String.raw`a &=& b \nonumber \\ c &=& d`,
    gather: String.raw`a \\ b`,
    multline: String.raw`a \\ + b`,
  };

  it.each(Object.entries(environments))("displays %s with dollars and without", (name, body) => {
    const formula = `\\begin{${name}}\n${body}\n\\end{${name}}`;
    for (const written of [formula, `$$${formula}$$`, `$$\n${formula}\n$$`])
      expect(outline(`Before\n${written}\nafter`)).toBe("Before [displayed] after");
  });

  it.each([
    [String.raw`\begin{cases} 1 & a \\ 0 & b \end{cases}`, "[displayed]"],
    [String.raw`\begin{pmatrix} \begin{pmatrix} 1 \end{pmatrix} & 0 \end{pmatrix}`, "[displayed]"],
    [String.raw`So $\begin{align} a &= b \end{align}$ holds`, "So [displayed] holds"],
    [String.raw`Of \(n\) or \\(m\\) or $ k $ nodes`, "Of [inline] or [inline] or [inline] nodes"],
    [
      String.raw`So \[ a = b \] and \\[c\\] and $$d$$ hold`,
      "So [displayed] and [displayed] and [displayed] hold",
    ],
    ["$$a$$ holds\n\nMore", "[displayed] holds More"],
    ["> \\begin{align}\n> a &= b\n> \\end{align}", "[displayed]"],
    ['<div class="alert">\nOf $n$ nodes\n</div>', "Of [inline] nodes"],
    ["<div><code>$a$</code> if $a<b$ or $c>d$</div>", "$a$ if [inline] or [inline]"],
    ["So $$\na\n+ b\n$$ holds", "So [displayed] holds"],
    ["```math\na\n```", "[displayed]"],
    [String.raw`$x = 1 $ or 3$\times$4 or $a \text{ if $b$}$`, "[inline] or 3[inline]4 or [inline]"],
    [String.raw`$\begin{array}[t]{@{}c@{\quad}l} 1 & \bbox[red]{a} \end{array}$`, "[inline]"],
  ])("finds the formulas in %j", (markdown, expected) => expect(outline(markdown)).toBe(expected));

  it.each([
    [String.raw`See \[1\]`, "See [1]"],
    ["From $ 5 to $ 6", "From $ 5 to $ 6"],
    ["`\\begin{align} a \\end{align}`", String.raw`\begin{align} a \end{align}`],
    [String.raw`\begin{align} never ends`, String.raw`\begin{align} never ends`],
    ["It costs $200 a year; see `$HOME`.", "It costs $200 a year; see $HOME."],
    ["Set $MY_HOME and $PATH", "Set $MY_HOME and $PATH"],
    ["$5-$6, or $5 + $6", "$5-$6, or $5 + $6"],
    ["| cost ($) | fee ($) |\n|-|-|", "cost ($) fee ($)"],
    ["```\n$$\n- a\n$$\n\n$|a|$ | b\n-|-\n\n```", "$$ - a $$ $|a|$ | b -|-"],
  ])("finds no formula in %j", (markdown, expected) => expect(outline(markdown)).toBe(expected));

  it.each(["|Q| + 1", String.raw`\|x\|`])("keeps the bars of %s in a table", (tex) => {
    const table = html(`| rule | name |\n|-|-|\n| $${tex}$ | majority |`);
    expect(table).toContain(`>${tex}</annotation>`);
    expect(table).toContain("<td>majority</td>");
  });

  it("keeps the commands that an earlier cell defines, even twice", () => {
    const markdown = createMarkdown();
    for (const name of ["old", "quorum"])
      markdown.render(String.raw`$\newcommand{\Q}[1]{\text{${name}}_#1}$`);
    expect(markdown.render(String.raw`$\Q{1}$`).html).toContain("<mtext>quorum</mtext>");
  });

  it.each([
    String.raw`\frac{a}{b}`,
    "  $$a$$",
    String.raw`\begin{equation}a\end{equation}`,
    String.raw`A = \begin{bmatrix} 1 \\[2pt] 2 \end{bmatrix}`,
  ])("displays the text/latex output %j", (latex) =>
    expect(outline(latexAsMarkdown(latex))).toBe("[displayed]"),
  );
});

describe("Markdown attachments", () => {
  const attachments = {
    "map.png": { "image/png": "AAAA\n" },
    "map.png.png": { "image/png": "BBBB" },
    "वार्ड & map (1).png": { "text/plain": "A map", "image/png": "CCCC" },
    "dot.svg": { "image/svg+xml": "<svg/>" },
  };
  const rendered = (text: string): string => createMarkdown().render(text, [], attachments).html;

  it.each([
    ["![](attachment:map.png)", "data:image/png;base64,AAAA"],
    ['![](attachment:map.png.png "Title")', "data:image/png;base64,BBBB"],
    ["![][map]\n\n[map]: attachment:map.png", "data:image/png;base64,AAAA"],
    ["<img width=40 src='attachment:map.png'>", "data:image/png;base64,AAAA"],
    ["![](attachment:वार्ड & map (1).png)", "data:image/png;base64,CCCC"],
    [`<img src="attachment:${encodeURIComponent("वार्ड & map (1).png")}">`, "data:image/png;base64,CCCC"],
    ["![](attachment:dot.svg)", "data:image/svg+xml,%3Csvg%2F%3E"],
    ["![](attachment:constructor)", "attachment:constructor"],
  ])("%j shows %s", (text, url) => expect(rendered(text)).toContain(`src="${url}"`));

  it("are not inserted into code", () => {
    expect(rendered("`![](attachment:map.png)`")).toBe("<p><code>![](attachment:map.png)</code></p>\n");
  });
});

it("Markdown task lists render with checkboxes", () => {
  expect(outline("- [x] prepare\n- [ ] accept")).toBe("☑ prepare ☐ accept");
});

describe("Markdown headings", () => {
  it("are listed with levels, plain titles and unique slugs", () => {
    const markdown = createMarkdown();
    const first = markdown.render("# The *meeting*\n\n## Quorums of $n$\n").headings;
    const second = markdown.render("## The meeting\n").headings;
    expect([...first, ...second]).toEqual([
      { level: 1, title: "The meeting", slug: "the-meeting" },
      { level: 2, title: "Quorums of n", slug: "quorums-of-n" },
      { level: 2, title: "The meeting", slug: "the-meeting-2" },
    ]);
  });

  it.each([
    "# A *b* $c$",
    "Text\n\nA b\n===\n\n- ## In a list",
    "1. # One",
    "> ### Said",
    "No heading - at all",
  ])("are found without rendering the text: %j", (text) => {
    const rendered = createMarkdown().render(text).headings;
    expect(titlesIn(text)).toEqual(rendered.map(({ level, title }) => ({ level, title })));
  });

  it.each([
    ["## 3. Recovery", "3.-Recovery"],
    ["## Phase 1: `prepare` & $n$", "Phase-1:-prepare-&amp;-$n$"],
    ["## Of $2f + 1$", "Of-2f+1"],
    ["## दूसरा चरण", "दूसरा-चरण"],
    ['<h2>In "HTML"</h2>', "In-&quot;HTML&quot;"],
  ])("carry their anchor from Jupyter: %s", (text, name) =>
    expect(sanitized(text)).toContain(`<a name="${name}">`),
  );

  it("carry their id and a link to themselves", () => {
    const rendered = html("## Two phases");
    expect(rendered).toContain('<h2 id="two-phases"');
    expect(rendered).toContain('href="#two-phases"');
  });
});

it.each([
  ["> [!TIP]\n> Wait.", '<div class="markdown-alert markdown-alert-tip">\n<p><strong>Tip</strong>'],
  ['<div class="alert alert-danger">Wait.</div>', '<div class="alert alert-danger">'],
])("the note box %j keeps its classes when it is sanitized", (text, start) =>
  expect(sanitized(text)).toContain(start),
);

describe("Markdown footnotes", () => {
  it("link both ways, with ids that differ between cells", () => {
    const cell = "Paxos[^a] again[^a]\n\n[^a]: By Lamport.";
    const page = sanitized(cell) + sanitized(cell);
    const ids = new Set(page.match(/(?<=id=")[^"]+/g));
    expect(ids.size).toBe(6);
    expect(new Set(page.match(/(?<=href="#)[^"]+/g))).toEqual(ids);
    expect(outline(cell)).toContain("Paxos[1] again[1] By Lamport.");
  });

  it.each(["[^a]: By Lamport.", "Paxos[^a]", "x^[2]"])(
    "leave %j as it is if the cell has no counterpart",
    (text) => expect(outline(text)).toBe(text),
  );
});

describe("code in Markdown", () => {
  it("is highlighted in fences of a known language and escaped in all", () => {
    expect(html("```ts\nconst a = 1;\n```")).toContain('<span class="hljs-keyword">const</span>');
    expect(html("```text\na < b\n```")).toContain("a &lt; b");
  });

  it("keeps its text when highlightCode colours it", () => {
    const source = 'const text = `<b>${a && b}</b>`; // "quoted"\n';
    const plain = highlightCode(source, "typescript").replaceAll(/<[^>]+>/g, "");
    const unescaped = plain
      .replaceAll("&lt;", "<")
      .replaceAll("&gt;", ">")
      .replaceAll("&quot;", '"')
      .replaceAll("&#x27;", "'")
      .replaceAll("&amp;", "&");
    expect(unescaped).toBe(source);
  });
});

it("Markdown renders tables and inline HTML", () => {
  expect(html("|a|\n|-|\n|1|")).toContain("<td>1</td>");
  expect(html("<details><summary>Hint</summary></details>")).toContain("<summary>Hint</summary>");
});
