// A shim for the "tslab" module, so that notebooks written for the tslab kernel display the same outputs here.
import { randomUUID } from "node:crypto";
import { kernel } from "./kernel.ts";

/** Displays text or bytes with a given MIME type. */
export interface Display {
  javascript(source: string): void;
  html(source: string): void;
  markdown(source: string): void;
  latex(source: string): void;
  svg(source: string): void;
  png(bytes: Uint8Array): void;
  jpeg(bytes: Uint8Array): void;
  gif(bytes: Uint8Array): void;
  pdf(bytes: Uint8Array): void;
  text(text: string): void;
  /** Displays data of any MIME type. */
  raw(mimeType: string, data: string | Uint8Array): void;
}

/** Each call adds a new output. */
export const display: Display = createDisplay((mimeType, data) => {
  kernel().display({ [mimeType]: data }, { raw: true });
});

/** Creates a display on which each call replaces the previous output. */
export function newDisplay(): Display {
  const id = randomUUID();
  let isShown = false;
  return createDisplay((mimeType, data) => {
    kernel().display({ [mimeType]: data }, { raw: true, id, update: isShown });
    isShown = true;
  });
}

/** `tslab` is the version whose API this module implements. */
export const versions = { tslab: "1.0.22", typescript: "7", node: process.version } as const;

function createDisplay(raw: Display["raw"]): Display {
  return {
    raw,
    // Frontends run application/javascript, but not text/javascript.
    javascript: (source) => raw("application/javascript", source),
    html: (source) => raw("text/html", source),
    markdown: (source) => raw("text/markdown", source),
    latex: (source) => raw("text/latex", source),
    svg: (source) => raw("image/svg+xml", source),
    png: (bytes) => raw("image/png", bytes),
    jpeg: (bytes) => raw("image/jpeg", bytes),
    gif: (bytes) => raw("image/gif", bytes),
    pdf: (bytes) => raw("application/pdf", bytes),
    text: (text) => raw("text/plain", text),
  };
}
