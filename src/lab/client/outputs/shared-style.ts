/** A style sheet for many shadow roots. It is parsed once for each document, since the lecturer's notes draw outputs in a second one. */
export function sharedStyle(css: string): (host: Element) => CSSStyleSheet {
  const sheets = new WeakMap<Document, CSSStyleSheet>();
  return ({ ownerDocument }) => {
    if (!sheets.has(ownerDocument)) {
      const sheet = new ownerDocument.defaultView!.CSSStyleSheet();
      sheet.replaceSync(css);
      sheets.set(ownerDocument, sheet);
    }
    return sheets.get(ownerDocument)!;
  };
}
