import { escapeHtml } from "../../text/index.ts";

/** What the instructor has typed, as plain text. */
export interface Heading {
  readonly title: string;
  readonly date: string | undefined;
}

/** No paper size is set, so that the pages print on both A4 and Letter. */
const style = `
@page { margin: 11mm 16mm }
body { font: 10pt/1.25 sans-serif; color: #000; background: #fff; max-width: 178mm; margin: 0 auto }
.sheet { break-before: page }
section { break-inside: avoid; padding-top: 10pt }
header, h2, .box, .why, .student { display: flex; gap: 10pt; align-items: center; justify-content: space-between }
header b { white-space: nowrap }
h1 { font-size: 12pt; margin: 0; overflow-wrap: anywhere }
h2 { font-size: 11.5pt; margin: 0; border-top: 1px solid; padding-top: 5pt }
small { font-size: 9.5pt; font-weight: normal }
h1 small { display: inline-block }
h3 { font-size: inherit; margin: 6pt 0 0 }
h3 + table, h3 + ol { margin-top: -12pt; margin-left: 40pt }
p { margin: 4pt 0; overflow-wrap: anywhere }
ol { display: grid; grid-auto-flow: column; grid-template-rows: repeat(6, auto); grid-auto-columns: 1fr; padding-left: 22pt; margin-bottom: 4pt }
table { border-collapse: collapse; margin: 6pt 0 2pt }
th, td { padding: 1pt 6pt; text-align: center }
th { font-weight: normal }
td { border: 1px solid; min-width: 20pt }
svg { display: block; width: 84%; height: auto }
.box span { flex: 0 0 120pt; height: 17pt; border: 1.5px solid }
.box.wide span { flex-basis: 250pt }
.blank { flex: 1; height: 18pt; border-bottom: 1px dotted }
.student { margin-top: 0; align-items: end; white-space: nowrap }
.student .blank:first-of-type { flex: 2 }
.key { width: 100%; font-size: 9pt }
.key tr { break-inside: avoid }
.key thead th { vertical-align: bottom }
.key th b { white-space: nowrap }
.key td { min-width: 58pt; text-align: left; vertical-align: top }
.reasons { font-size: 9pt }
.reasons section { padding-top: 4pt }
.reasons h2 { font-size: 10pt }
code { font-size: 9pt; white-space: pre-wrap; overflow-wrap: anywhere }
@media screen { .sheet { margin: 24pt 0 48pt } }`;

export const documentHtml = (title: string, body: string): string =>
  `<!doctype html>\n<html lang="en">\n<meta charset="utf-8">\n<title>${escapeHtml(title)}</title>\n<style>${style}</style>\n${body}\n</html>\n`;

/**
 * Puts each body on a numbered page of its own. The caller divides the content into pages, because a browser's page counter
 * cannot start again for each paper.
 *
 * @param name says what the pages belong to, as in "Paper 3".
 */
export function sheetsHtml({ title, date }: Heading, name: string, bodies: readonly string[]): string {
  const h1 = `<h1>${escapeHtml(title)}${date === undefined ? "" : `&emsp;<small>${escapeHtml(date)}</small>`}</h1>`;
  const sheets = bodies.map(
    (body, index) =>
      `<div class="sheet"><header>${h1}<b>${name}, page ${index + 1} of ${bodies.length}</b></header>\n${body}</div>`,
  );
  return sheets.join("\n");
}

/** The label of a question's box: (a), (b) and so on, or nothing if there is only one. */
export const labelOf = (index: number, boxes: number): string =>
  boxes === 1 ? "" : `(${String.fromCodePoint("a".codePointAt(0)! + index)}) `;
