import glossary from "../../../../../docs/glossary.md?raw";
import { wordsIn } from "../../front/search.ts";
import { showInCorner } from "../ui/corner-notice.ts";
import { onUserInput } from "../ui/reading-position.ts";

const meanings = new Map(wordsIn(glossary));

/** The glossary terms to mark. Only those without another common meaning are included. */
const terms = /\b(ballot|quorum|acceptor|proposer|nack|corporator|crore)s?\b/gi;

/** Marks the first use of each term, so that a reader who skipped the lesson that defines it can look it up. */
export function withTerms(html: string): string {
  const seen = new Set<string>();
  const mark = (word: string, stem: string): string => {
    const term = stem.toLowerCase();
    if (seen.has(term) || !meanings.has(term)) return word;
    seen.add(term);
    return `<span class="term" data-term="${term}">${word}</span>`;
  };
  // A tag is skipped with its attributes; links, code, headings and words in bold are skipped whole.
  return html.replaceAll(
    /<(a|code|h\d|math|strong|summary|svg)\b[^]*?<\/\1>|<(?:"[^"]*"|[^">])*>|([^<]+)/g,
    (whole, _, text?: string) => text?.replaceAll(terms, mark) ?? whole,
  );
}

/** Shows the definition of a clicked term until the next user input. */
export function explainTerm({ target }: Event): void {
  const term = target instanceof HTMLElement ? target.dataset["term"] : undefined;
  if (term === undefined) return;
  showInCorner("lab:term", `${term}: ${meanings.get(term)}`, {});
  const shown = new AbortController();
  onUserInput(() => {
    document.getElementById("lab:term")?.remove();
    shown.abort();
  }, shown.signal);
}
