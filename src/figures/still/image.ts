/**
 * Still pictures, for hosts that sanitise an output's HTML. JupyterLab does so when it reopens a notebook in which some
 * outputs are not the user's own: it removes scripts, style sheets and inline SVG, but keeps an `<img>`.
 */
import { escapeXml } from "../../text/index.ts";
import { element } from "../space-time/svg.ts";

/** A standalone SVG document as an `<img>` element. */
export function imageHtml(svg: string, alt: string): string {
  // A picture cannot show tooltips, which are a large part of a diagram.
  const drawing = svg.replaceAll(/<title>[^<]*<\/title>/g, "");
  // `btoa` accepts only Latin-1, and XML forbids most control characters even as references.
  const ascii = drawing.replaceAll(/[^ -~]/gu, (character) =>
    /[\p{Cc}\p{Cs}]/u.test(character) ? " " : `&#${character.codePointAt(0)};`,
  );
  return `<img alt="${escapeXml(alt)}" style="max-width:100%" src="data:image/svg+xml;base64,${btoa(ascii)}">`;
}

/** An SVG document on a white background, which is readable in both light and dark themes. */
export function onPaper(width: number, height: number, style: string, content: readonly string[]): string {
  const size = { width: Math.ceil(width), height: Math.ceil(height) };
  const viewBox = `0 0 ${size.width} ${size.height}`;
  return element("svg", { xmlns: "http://www.w3.org/2000/svg", viewBox, ...size }, [
    `<style>svg{font:12px system-ui,sans-serif;fill:#20262e}${style.replaceAll("\n", "")}</style>`,
    element("rect", { ...size, rx: 6, style: "fill:#fff" }),
    ...content,
  ]);
}
