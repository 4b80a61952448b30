import { renderSvg } from "./markup.ts";
import { displayMethod } from "./properties.ts";
import { escapeHtml } from "../../../text/index.ts";

/** HTML, SVG or Markdown for display: return it from a cell, or pass it to `display`. */
class Displayable {
  readonly #mime: string;
  readonly #source: string;

  constructor(mime: string, source: string) {
    this.#mime = mime;
    this.#source = source;
  }

  [displayMethod](): Readonly<Record<string, unknown>> {
    const drawing = this.#mime === "image/svg+xml" ? renderSvg(this.#source) : undefined;
    return { [this.#mime]: this.#source, ...drawing, "text/plain": this.#source };
  }

  toString(): string {
    return this.#source;
  }
}

export type Template = (strings: TemplateStringsArray, ...values: readonly unknown[]) => Displayable;

/**
 * A template tag for HTML. Interpolated text is escaped, but values made by `html` or `svg`, and arrays of them, are
 * not. If the template consists of a single interpolated string, that string is used as HTML.
 */
export const html: Template = (strings, ...values) => new Displayable("text/html", markup(strings, values));

/** A template tag for SVG. Values are interpolated as in `html`. */
export const svg: Template = (strings, ...values) =>
  new Displayable("image/svg+xml", markup(strings, values));

/** A template tag for Markdown. Backslashes are preserved for formulas, and interpolated values are not escaped. */
export const md: Template = (strings, ...values) =>
  new Displayable("text/markdown", interleave(strings.raw, values.map(String)));

function markup(strings: TemplateStringsArray, values: readonly unknown[]): string {
  const [whole] = values;
  const isSingleValue = values.length === 1 && strings.every((text) => text.trim() === "");
  return isSingleValue && typeof whole === "string" ? whole : interleave(strings, values.map(asMarkup));
}

function asMarkup(value: unknown): string {
  if (value instanceof Displayable) return value.toString();
  return Array.isArray(value) ? value.map(asMarkup).join("") : escapeHtml(String(value));
}

function interleave(strings: readonly string[], values: readonly string[]): string {
  return String.raw({ raw: strings }, ...values);
}
