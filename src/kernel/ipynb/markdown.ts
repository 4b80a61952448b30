import hljs from "highlight.js/lib/core";
import bash from "highlight.js/lib/languages/bash";
import json from "highlight.js/lib/languages/json";
import typescript from "highlight.js/lib/languages/typescript";
import MarkdownIt, { type Token } from "markdown-it";
import anchor from "markdown-it-anchor";
import { escapeHtml } from "../../text/index.ts";
import { type Attachments, inlineAttachments, withEncodedNames } from "./attachments.ts";
import { limitNesting } from "./html/nesting.ts";
import { notesPlugin } from "./notes.ts";
import { type Macros, type Placement, renderTex, texPlugin } from "./tex.ts";

hljs.registerLanguage("typescript", typescript);
hljs.registerLanguage("json", json);
hljs.registerLanguage("bash", bash);

/** Rendered Markdown with its headings. */
interface RenderedMarkdown {
  readonly html: string;
  readonly headings: readonly Heading[];
}

export interface Heading {
  /** 1 for the title, 2 for its sections, … */
  readonly level: number;
  /** Plain text. */
  readonly title: string;
  /** The heading's id in the page. */
  readonly slug: string;
}

/** Renders the Markdown of one document, in which all heading ids are unique. */
export interface MarkdownRenderer {
  /**
   * @param slugs the ids of the headings, in order, if they are known.
   * @param attachments the images that are stored in the cell.
   */
  render(markdown: string, slugs?: readonly string[], attachments?: Attachments): RenderedMarkdown;
}

/**
 * Creates a renderer for notebook Markdown: CommonMark, tables, task lists, TeX, HTML, highlighted code, notes and
 * heading anchors. It runs in Node and in browsers, and its output needs KaTeX's style sheet as well as the page's.
 *
 * @param sanitize sanitizes HTML. Formulas are inserted afterwards, since they need styles that other HTML may not use.
 */
export function createMarkdown(sanitize: (html: string) => string = (html) => html): MarkdownRenderer {
  let headings: Heading[] = [];
  let knownSlugs: readonly string[] = [];
  const newSlug = slugger();
  const formulas = new Formulas();
  const markdown = new MarkdownIt({ html: true, linkify: true, typographer: false, highlight: highlightCode })
    .use(texPlugin, (source: string, placement: Placement) => formulas.add(source, placement))
    .use(notesPlugin)
    .use(anchor, {
      slugify: (title: string) => knownSlugs[headings.length] ?? newSlug(title),
      getTokensText: headingText,
      permalink: anchor.permalink.linkInsideHeader({ class: "anchor", symbol: "#", placement: "after" }),
      callback: ({ tag }: { readonly tag: string }, { slug, title }: Pick<Heading, "slug" | "title">) =>
        headings.push({ level: Number(tag.slice(1)), title, slug }),
    });
  return {
    render: (text, slugs = [], attachments = {}) => {
      headings = [];
      knownSlugs = slugs;
      const rendered = limitNesting(markdown.render(withEncodedNames(text, attachments)));
      const html = withJupyterAnchors(withCheckboxes(rendered), formulas);
      return { html: formulas.restore(sanitize(inlineAttachments(html, attachments))), headings };
    },
  };
}

/** Draws the boxes of a task list (`- [x] done`) as characters, since form controls do not survive sanitizing. */
const withCheckboxes = (html: string): string =>
  html.replaceAll(
    /(<li>(?:\n<p>)?)\[([ xX])\] /g,
    (_, start: string, mark: string) => `${start}${mark === " " ? "☐" : "☑"} `,
  );

/**
 * Gives each heading the anchor that it has in Jupyter, which is its text with hyphens for spaces. It is a `name`, because
 * that may contain any character without colliding with the page's ids.
 */
const withJupyterAnchors = (html: string, formulas: Formulas): string =>
  html.replaceAll(
    /(<h[1-6]\b[^<>]*>)((?:(?!<\/?h[1-6])[^]){1,2000})(?=<\/h[1-6]>)/gi,
    (_, start: string, content: string) => {
      const text = content.replaceAll(/ <a class="anchor"[^<>]*>#|<[^<>]*>/g, "");
      // JupyterLab takes the symbols of a formula once it is typeset, and its source until then.
      const names = new Set([
        formulas.asText(text, (tex) => tex.replaceAll(/[\s^_{}]/g, "")),
        formulas.asText(text, (tex) => `$${tex}$`),
      ]);
      const anchors = [...names].map(
        (name) => `<a name="${name.replaceAll(" ", "-").replaceAll('"', "&quot;")}"></a>`,
      );
      return start + anchors.join("") + content;
    },
  );

/** Extracts the headings from Markdown without rendering it. */
export function titlesIn(text: string): readonly Omit<Heading, "slug">[] {
  if (!mayHaveHeadings.test(text)) return [];
  const tokens = parseMarkdown(text);
  return tokens.flatMap(({ type, tag }, index) =>
    type === "heading_open"
      ? [{ level: Number(tag.slice(1)), title: headingText(tokens[index + 1]?.children ?? []) }]
      : [],
  );
}

const parser = new MarkdownIt({ html: true }).use(texPlugin, () => "").use(notesPlugin);

/** The tokens of a text, whose blocks begin and end where those of {@link createMarkdown} do. */
export const parseMarkdown = (text: string): readonly Token[] => parser.parse(text, {});

/** A line that starts with `#`, or one that underlines a heading. */
const mayHaveHeadings = /^[^\w\n]*(?:\d+[.)][^\w\n]*)?#|^[^\w\n]*[=-][ \t]*$/m;

/** Returns a function that makes unique ids for the headings of one document. */
export function slugger(): (title: string) => string {
  // Maps each slug to its last numeric suffix, which keeps this fast when thousands of headings share a title.
  const used = new Map<string, number>();
  return (title) => {
    const words = title
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s-]/gu, "")
      .trim();
    const base = words.replaceAll(/\s+/g, "-") || "section";
    let [slug, copy] = [base, used.get(base) ?? 1];
    while (used.has(slug)) slug = `${base}-${(copy += 1)}`;
    used.set(slug, 1).set(base, copy);
    return slug;
  };
}

/**
 * Replaces formulas with placeholders while the HTML is sanitized. The placeholders are random, so that a notebook
 * cannot forge one.
 */
class Formulas {
  readonly #placeholderPrefix = `formula-${crypto.getRandomValues(new Uint32Array(4)).join("x")}-`;
  readonly #macros: Macros = {};
  readonly #placeholders = new RegExp(`${this.#placeholderPrefix}(\\d+);`, "g");
  #added: { readonly source: string; readonly html: string }[] = [];

  /** @returns a placeholder that {@link restore} replaces. */
  add(source: string, placement: Placement): string {
    const html = renderTex(source, placement, this.#macros);
    const placeholder = `${this.#placeholderPrefix}${this.#added.push({ source, html }) - 1};`;
    return placement === "block" ? `<p class="math">${placeholder}</p>\n` : placeholder;
  }

  /** Replaces each placeholder with text that is derived from its TeX. */
  asText(html: string, format: (tex: string) => string): string {
    return html.replaceAll(this.#placeholders, (_, index) =>
      escapeHtml(format(this.#added[Number(index)]!.source)),
    );
  }

  restore(html: string): string {
    const formulas = this.#added;
    this.#added = [];
    if (formulas.length === 0) return html;
    return html.replaceAll(this.#placeholders, (_, index) => formulas[Number(index)]?.html ?? "");
  }
}

/** Highlights source code as HTML with highlight.js classes. Code in an unknown language is only escaped. */
export function highlightCode(source: string, language: string): string {
  const name = language.split(/\s/, 1)[0] ?? "";
  if (!hljs.getLanguage(name)) return escapeHtml(source);
  return hljs.highlight(source, { language: name, ignoreIllegals: true }).value;
}

/** The text of a heading, including its code and TeX. */
function headingText(tokens: readonly { readonly type: string; readonly content: string }[]): string {
  const textual = ["text", "code_inline", "math_inline"];
  return tokens
    .filter((token) => textual.includes(token.type))
    .map((token) => token.content)
    .join("");
}
