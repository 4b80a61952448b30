import { type Representations, propertyValue, hasProperty, isInspectable, methodOf } from "./properties.ts";
import { escapeHtml, truncate } from "../../../text/index.ts";

/** The longest markup shown as text, in characters. */
const textLimit = 2_000;

/** What may precede the root element of an SVG document. */
const prolog = String.raw`\s*(?:<\?xml[^>]*>\s*|<!--[^]*?-->\s*|<!DOCTYPE svg[^>]*>\s*)*`;
const beginsSvg = new RegExp(`^${prolog}<svg[\\s/>]`, "i");

export function beginsAsSvg(text: string): boolean {
  return beginsSvg.test(text);
}

const isSvg = (text: string): boolean => beginsAsSvg(text) && /(?:<\/svg>|^[^>]*\/>)\s*$/i.test(text);

/** Recognises an SVG string, or an object with one in its `svg` property, as Mermaid returns. */
export function renderSvg(value: unknown): Representations | undefined {
  const text = isInspectable(value) ? propertyValue(value, "svg") : value;
  return typeof text === "string" && isSvg(text) ? svgForms(toStandaloneSvg(text)) : undefined;
}

/**
 * Represents an SVG both as an image and as Markdown. nbconvert 6.5 strips SVG outputs, but uses the Markdown form
 * instead if there is one. An HTML form would work too, but JupyterLab would prefer it to its own interactive Vega
 * charts.
 */
export function svgForms(svg: string): Readonly<Record<string, string>> {
  return { "image/svg+xml": svg, "text/markdown": imageHtml(svg) };
}

/** Recognises a DOM element from jsdom, linkedom or similar by its `outerHTML`, or a D3 selection that holds one. */
export function renderElement(value: unknown): Representations | undefined {
  if (!isInspectable(value)) return undefined;
  const node = hasProperty(value, "_groups") ? methodOf(value, "node") : undefined;
  if (node) return renderElement(Reflect.apply(node, value, []));
  const html: unknown = hasProperty(value, "outerHTML") ? Reflect.get(value, "outerHTML") : undefined;
  if (typeof html !== "string" || !/^\s*<[a-z!]/i.test(html)) return undefined;
  // For the plain text form, the markup is more informative than the library's internal properties.
  const isElement = Object.getPrototypeOf(value) !== Object.prototype;
  return {
    "text/html": /^\s*<(?:svg|figure)\b/i.test(html) ? withImages(html) : html,
    ...(isSvg(html) && { "image/svg+xml": toStandaloneSvg(asXml(html)) }),
    ...(isElement && { "text/plain": truncate(html, textLimit) }),
  };
}

/** Converts `<svg>` elements to `<img>`, because code hosts, and Jupyter in untrusted notebooks, strip the former. */
function withImages(html: string): string {
  let [result, end, depth] = ["", 0, 0];
  for (const { 0: tag, index } of html.matchAll(/<svg\b(?:"[^"]*"|[^">])*>|<\/svg>/gi)) {
    if (depth === 0) [result, end] = [result + html.slice(end, index), index];
    depth += tag.startsWith("</") ? -1 : tag.endsWith("/>") ? 0 : 1;
    if (depth !== 0) continue;
    result += imageHtml(toStandaloneSvg(asXml(html.slice(end, index + tag.length))));
    end = index + tag.length;
  }
  return result + html.slice(end);
}

/**
 * Wraps an SVG in an `<img>`. An image cannot inherit the page's colours, so a white background keeps its black lines
 * visible.
 */
export function imageHtml(svg: string): string {
  const url = `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;
  return `<img alt="A drawing" style="background-color: white; max-width: 100%; vertical-align: middle" src="${url}">`;
}

/**
 * Escapes what HTML allows but XML does not: `&nbsp;`, and `<` and `&` in attributes. Otherwise the image stays blank.
 */
function asXml(svg: string): string {
  return svg
    .replaceAll("&nbsp;", "&#160;")
    .replaceAll(/&(?!#\w+;|(?:amp|lt|gt|quot|apos);)/g, "&amp;")
    .replaceAll(/<([\w:-]+(?:\s+[\w:-]+="[^"]*")+)/g, (_, tag: string) => `<${tag.replaceAll("<", "&lt;")}`);
}

/** Serialises JSON with `<` escaped, so that it cannot close the enclosing script element. */
export const jsonForScript = (value: unknown): string => JSON.stringify(value).replaceAll("<", "\\u003c");

/** A URL as a link. */
export function renderLink(value: unknown): Representations | undefined {
  if (!(value instanceof URL) || !/^https?:$/.test(value.protocol)) return undefined;
  const url = escapeHtml(value.href);
  return { "text/html": `<a href="${url}">${url}</a>` };
}

/** Adds the namespace declarations that SVG needs as a standalone image, but not inside HTML. */
function toStandaloneSvg(svg: string): string {
  const root = /<svg(?=[\s/>])[^>]*/i.exec(svg)?.[0] ?? "";
  const missing = [
    /\sxmlns=/.test(root) ? "" : ` xmlns="http://www.w3.org/2000/svg"`,
    /\sxlink:/.test(svg) && !/\sxmlns:xlink=/.test(svg) ? ` xmlns:xlink="http://www.w3.org/1999/xlink"` : "",
  ];
  return svg.replace(/<svg(?=[\s/>])/i, (start) => start + missing.join(""));
}
