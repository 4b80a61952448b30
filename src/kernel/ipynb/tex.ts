/** The TeX of Jupyter notebooks, which are written for MathJax: where a formula begins and ends, and how KaTeX draws it. */
import { type KatexOptions, renderToString } from "katex";
import type { MarkdownIt, StateBlock, StateCore, StateInline } from "markdown-it";

/** A formula is inside a line, displayed within its paragraph, or a block of its own. */
export type Placement = "inline" | "displayed" | "block";

/** A markdown-it plugin. As in Jupyter, a formula takes precedence over all Markdown except code. */
export function texPlugin(
  markdown: MarkdownIt,
  render: (source: string, placement: Placement) => string,
): void {
  const alt = ["paragraph", "reference", "blockquote", "list"];
  markdown.core.ruler.before("block", "math_mask", maskFormulas);
  markdown.core.ruler.after("block", "math_unmask", unmaskFormulas);
  markdown.block.ruler.after("blockquote", "math_block", blockRule, { alt });
  markdown.inline.ruler.before("escape", "math_inline", inlineRule);
  const { rules } = markdown.renderer;
  for (const placement of ["inline", "displayed", "block"] as const)
    rules[`math_${placement}`] = (tokens, index) => render(tokens[index]!.content, placement);
  const fence = rules["fence"]!;
  rules["fence"] = (tokens, index, ...rest) =>
    tokens[index]!.info.trim() === "math"
      ? render(tokens[index]!.content, "block")
      : fence(tokens, index, ...rest);
  rules["html_block"] = (tokens, index) => withFormulas(markdown, tokens[index]!.content);
}

/** Bounds the search for a closing delimiter, so that a cell full of opening ones is still parsed quickly. */
const maxFormulaLength = 10_000;

interface Formula {
  readonly source: string;
  /** The length in the text, with delimiters. */
  readonly length: number;
  readonly isDisplayed: boolean;
}

/** Jupyter needs the backslashes of `\(` and `\[` doubled, whereas other Markdown tools take them single. */
const opening = /^(?:\$\$?|\\{1,2}[([]|\\begin\{([a-z]+\*?)\})/i;

function formulaAt(whole: string, start: number, end: number): Formula | undefined {
  if (whole[start] !== "\\" && whole[start] !== "$") return undefined;
  const text = whole.slice(start, Math.min(end, start + maxFormulaLength));
  const [open, environment] = opening.exec(text) ?? [];
  if (open === undefined) return undefined;
  if (open === "$") return dollarFormula(text, whole[start - 1] ?? "");
  if (environment !== undefined) {
    const length = environmentLength(text, environment);
    return length === undefined ? undefined : { source: text.slice(0, length), length, isDisplayed: true };
  }
  const close = open.replace("(", ")").replace("[", "]");
  const closeAt = text.indexOf(close, open.length);
  const source = text.slice(open.length, closeAt);
  if (closeAt < 0 || !isFormula(open, source)) return undefined;
  return { source, length: closeAt + close.length, isDisplayed: open === "$$" || open.endsWith("[") };
}

/** Tells formulas from escaped brackets (`\[1\]`) and from text that ends in a code span. */
function isFormula(open: string, source: string): boolean {
  if (source.trim() === "" || source.includes("`")) return false;
  return open !== "\\[" || /[\\^_=<>+\n]/.test(source);
}

/** An escaped dollar does not close a formula, nor does one in `\text{…}` or in a code span. */
const dollarOrSkipped = /\\(?:text[a-z]*|mbox)\{[^{}]*\}|\\.|(?<!`)(`+)[^`]+\1|(?!^)\$/g;

/** The `$…$` at the start of the text. @param before the preceding character. */
function dollarFormula(text: string, before: string): Formula | undefined {
  for (const { 0: found, index } of text.matchAll(dollarOrSkipped)) {
    if (found.startsWith("\\")) continue;
    const source = text.slice(1, index);
    if (found !== "$" || isProse(before, source, text.slice(index + 1, index + 3))) return undefined;
    return { source, length: index + 1, isDisplayed: false };
  }
  return undefined;
}

/** Whether two dollars belong to prices, shell variables or URLs. Jupyter takes even those for a formula. */
function isProse(before: string, source: string, after: string): boolean {
  if (/\\[a-z]/i.test(source) && source.trim() === source) return false;
  if (source.trim() === "" || source.includes("://")) return true;
  if (source.trim() === source) return /^\d/.test(after) && /^[\d.]|\p{L}{2}/u.test(source);
  const isPrice = /\d/.test(before) || (/^ ?\d[^\\^_=]*$/.test(source) && /^ ?\d/.test(after));
  const opensAnother = /^\S.*\s$/s.test(source) && /^[\w\\{(]/.test(after);
  const looksLikeTex = /[\\^_=<>+]|\w\(/.test(source) || (/\w/.test(source) && !/\p{L}{2}/u.test(source));
  return isPrice || opensAnother || !looksLikeTex;
}

/** The length of the environment at the start of the text, which may contain others of the same name. */
function environmentLength(text: string, name: string): number | undefined {
  let depth = 0;
  for (const { 0: command, 1: side, 2: found, index } of text.matchAll(/\\(begin|end)\{([a-z]+\*?)\}/gi)) {
    if (found === name) depth += side === "begin" ? 1 : -1;
    if (depth === 0) return index + command.length;
  }
  return undefined;
}

function inlineRule(state: StateInline, isSilent: boolean): boolean {
  const formula = formulaAt(state.src, state.pos, state.posMax);
  if (!formula) return false;
  if (!isSilent)
    state.push(formula.isDisplayed ? "math_displayed" : "math_inline", "math", 0).content = formula.source;
  state.pos += formula.length;
  return true;
}

/** A displayed formula on lines of its own, which may be blank or look like the items of a list. */
function blockRule(state: StateBlock, first: number, end: number, isSilent: boolean): boolean {
  const { src, bMarks, eMarks, tShift, sCount, blkIndent } = state;
  if (sCount[first]! - blkIndent >= 4) return false;
  const start = bMarks[first]! + tShift[first]!;
  const found = formulaAt(src, start, eMarks[end - 1]!);
  if (!found?.isDisplayed) return false;
  let last = first;
  while (eMarks[last]! < start + found.length) last += 1;
  if (src.slice(start + found.length, eMarks[last]).trim() !== "") return false;
  // Read it again without the markers of the enclosing block quotes and lists.
  const lines = state.getLines(first, last + 1, blkIndent, false).trimStart();
  const formula = formulaAt(lines, 0, lines.length);
  if (!formula) return false;
  if (isSilent) return true;
  Object.assign(state.push("math_block", "math", 0), {
    block: true,
    content: formula.source,
    map: [first, last + 1],
  });
  state.line = last + 1;
  return true;
}

/** Replaces each formula outside code spans, including its delimiters. */
function replaceFormulas(text: string, replace: (written: string, formula: Formula) => string): string {
  const candidate = /(?<!`)(`+)[^`]+\1|\\.|\$/g;
  let [result, end] = ["", 0];
  for (let found = candidate.exec(text); found; found = candidate.exec(text)) {
    const formula = formulaAt(text, found.index, text.length);
    if (!formula) continue;
    result += text.slice(end, found.index);
    end = candidate.lastIndex = found.index + formula.length;
    result += replace(text.slice(found.index, end), formula);
  }
  return result + text.slice(end);
}

/** The masks cannot occur in the text, because markdown-it has already replaced every NUL. */
const [maskedBar, maskedLineStart] = ["\0b", "\0s"];

const beforeMarker = /\n[ \t>]*(?=[-+*=])/g;

/** Hides what the block parser would misread in a formula: a bar in a table, or a line that begins like a list item. */
function maskFormulas(state: StateCore): void {
  if (state.inlineMode || !/[$\\]/.test(state.src)) return;
  const maskLineStarts = (written: string, { isDisplayed }: Formula): string =>
    isDisplayed ? written.replaceAll(beforeMarker, `$&${maskedLineStart}`) : written;
  state.src = state.src
    .split(/(\n[ \t>]*\n)/)
    .map(maskTable)
    .map((text) => (text.search(beforeMarker) < 0 ? text : replaceFormulas(text, maskLineStarts)))
    .join("");
}

function maskTable(paragraph: string): string {
  const lines = paragraph.split("\n");
  const rule = lines.findIndex(
    (line) => /^[\s>|:-]+$/.test(line) && line.includes("|") && line.includes("-"),
  );
  if (rule < 1) return paragraph;
  const columns = countColumns(lines[rule]!);
  const maskRow = (row: string): string => {
    // If the row fits the table, its bars do separate columns, as in `| cost ($) | fee ($) |`.
    const bars = countColumns(row) > columns ? /\|/g : /(?<=\\)\|/g;
    return replaceFormulas(row, (written) => written.replaceAll(bars, maskedBar));
  };
  return lines.map((line, index) => (index < rule - 1 ? line : maskRow(line))).join("\n");
}

const countColumns = (row: string): number =>
  row.replaceAll(/^[\s>]*\||\|\s*$/g, "").split(/(?<!\\)\|/).length;

function unmaskFormulas({ tokens }: StateCore): void {
  for (const token of tokens)
    token.content = token.content.replaceAll(maskedBar, "|").replaceAll(maskedLineStart, "");
}

/** Renders the formulas between the tags of an HTML block such as `<div class="alert">`, which Markdown leaves alone. */
function withFormulas(markdown: MarkdownIt, html: string): string {
  if (!/[$\\]/.test(html) || /<(?:!--|pre|script|style|svg)/i.test(html)) return html;
  const hasFormula = (text: string): boolean =>
    markdown.parseInline(text, {})[0]?.children?.some(({ type }) => type.startsWith("math_")) === true;
  return html
    .split(/(<code\b[^]*?(?:<\/code>|$)|<\/?[a-z][a-z\d-]*(?:[\s/][^<>]*)?>)/i)
    .map((part, index) => (index % 2 === 0 && hasFormula(part) ? markdown.renderInline(part) : part))
    .join("");
}

/** Converts a `text/latex` output to Markdown. Kernels send formulas both with delimiters and without. */
export function latexAsMarkdown(latex: string): string {
  const text = latex.trim();
  return /(?<!\\)\$|(?<!\\)\\[([]|^\\begin\{/m.test(text) ? text : `$$\n${text}\n$$`;
}

/** What MathJax has and KaTeX lacks, each with its closest equivalent. */
const rewrites: readonly (readonly [RegExp, string])[] = [
  [/\\begin\{eqnarray\*?\}/g, String.raw`\begin{darray}{rcl}`],
  [/\\end\{eqnarray\*?\}/g, String.raw`\end{darray}`],
  [/\\(begin|end)\{multline\*?\}/g, String.raw`\$1{gather*}`],
  [/\\(begin|end)\{flalign\*?\}/g, String.raw`\$1{align*}`],
  [/\\(?:begin|end)\{(?:display)?math\}|\\(?:label|require)\{[^{}]*\}/g, ""],
  // JupyterLab does not number equations unless they have a `\tag`.
  [/\\(begin|end)\{(align|alignat|equation|gather)\}/g, String.raw`\$1{$2*}`],
  [/(\\begin\{(?:array|aligned|alignedat|gathered)\})\s*\[[tcb]\]/g, "$1"],
  // What `@{…}` puts between the columns of an array is dropped.
  [/@(?<=\\begin\{array\}\s*\{(?:[lcr| ]|@\{[^{}]*\}){0,99}@)\{[^{}]*\}/g, ""],
  [/\\bbox\b(?:\[[^[\]]*\])?/g, ""],
  [/\\mbox\b/g, String.raw`\text`],
  [/\\eqref\{([^{}]*)\}/g, String.raw`\text{($1)}`],
  [/\\DeclareMathOperator(\*?)\{(\\[a-z]+)\}\{([^{}]*)\}/gi, String.raw`\gdef$2{\operatorname$1{$3}}`],
  // KaTeX refuses to define a command twice, as happens whenever a cell is rendered again.
  [/\\(?:re)?newcommand\*?\s*(?:\{(\\[a-z]+)\}|(\\[a-z]+))/gi, String.raw`\gdef$1$2{}\renewcommand{$1$2}`],
];

/** What KaTeX accepts only in a displayed formula. */
const needsDisplay = /\\begin\{(?:(?:align|alignat|equation|gather)\*|split|darray|CD)\}|\\tag\b/;

/**
 * Invalid TeX is shown in red, with KaTeX's message on hover. `maxSize` keeps elements smaller than a page.
 *
 * @param macros receives the commands that the formula defines, for later formulas to use.
 */
export function renderTex(written: string, placement: Placement, macros: Macros): string {
  const source = rewrites.reduce((text, [from, to]) => text.replaceAll(from, to), written);
  return renderToString(source, {
    displayMode: placement !== "inline" || needsDisplay.test(source),
    throwOnError: false,
    output: "htmlAndMathml",
    maxSize: 40,
    globalGroup: true,
    macros,
  });
}

export type Macros = NonNullable<KatexOptions["macros"]>;
