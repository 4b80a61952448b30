/** The Content-Security-Policy of iframes that run scripts: they may draw, but have no network access. */
export const framePolicy = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval' data: blob:",
  "style-src 'unsafe-inline'",
  "img-src data: blob:",
  "font-src data:",
  "media-src data: blob:",
].join("; ");

/**
 * The Content-Security-Policy of an exported page. The page is self-contained, so opening it contacts no server. Its
 * iframes inherit the restrictions, and `frame-src` keeps them from navigating elsewhere. The tag must precede all the
 * content that it protects.
 */
export const pagePolicy = `<meta http-equiv="Content-Security-Policy" content="${framePolicy}; frame-src 'none'; base-uri 'none'; form-action 'none'">`;
