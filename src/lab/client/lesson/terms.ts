import glossary from "../../../../docs/glossary.md?raw";
import { wordsIn } from "../../front/search.ts";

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
    return `<span class="term" tabindex="0" data-term="${term}">${word}</span>`;
  };
  // A tag is skipped with its attributes; links, code, headings and words in bold are skipped whole.
  return html.replaceAll(
    /<(a|code|h\d|math|strong|summary|svg)\b[^]*?<\/\1>|<(?:"[^"]*"|[^">])*>|([^<]+)/g,
    (whole, _, text?: string) => text?.replaceAll(terms, mark) ?? whole,
  );
}

const tooltipId = "lab:term";

/** Aborted when the open definition closes. */
let open: AbortController | undefined;

export const isTermExplained = (): boolean => open?.signal.aborted === false;

/**
 * Shows the definition beside a term that is hovered, focused or tapped. It closes on Escape, or once the term has neither
 * the pointer nor the focus. The pointer may move onto the definition, as WCAG 1.4.13 requires.
 */
export function explainTerm({ target: term }: Event): void {
  if (!(term instanceof HTMLElement) || term.hasAttribute("aria-describedby")) return;
  const name = term.dataset["term"] ?? "";
  if (!meanings.has(name)) return;
  open?.abort();
  const shown = (open = new AbortController());
  const tooltip = document.createElement("div");
  Object.assign(tooltip, { id: tooltipId, className: "definition", role: "tooltip" });
  tooltip.appendChild(document.createElement("p")).textContent = `${name}: ${meanings.get(name)}`;
  // A cell clips its contents, so the tooltip belongs to the page.
  document.body.append(tooltip);
  placeBeside(tooltip, term);
  term.setAttribute("aria-describedby", tooltipId);
  const close = (): void => shown.abort();
  const closeIfOutside = ({ target }: Event): void => {
    if (target !== term && !tooltip.contains(target as Node)) close();
  };
  const options = { signal: shown.signal, capture: true };
  addEventListener("keydown", ({ key }) => key === "Escape" && close(), options);
  addEventListener("pointerover", (event) => term.matches(":focus") || closeIfOutside(event), options);
  addEventListener("pointerdown", closeIfOutside, options);
  addEventListener("focusin", closeIfOutside, options);
  addEventListener("popstate", close, options);
  shown.signal.addEventListener("abort", () => {
    tooltip.remove();
    term.removeAttribute("aria-describedby");
  });
}

/** The minimum distance between a tooltip and the side of the viewport, in pixels. */
const edgePx = 8;

/** Places the tooltip below the term, or above it if there is no room, and keeps it within the viewport's width. */
function placeBeside(tooltip: HTMLElement, term: HTMLElement): void {
  const { left, top, bottom } = term.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = tooltip;
  const x = Math.max(edgePx, Math.min(left, document.documentElement.clientWidth - width - edgePx));
  const y = bottom + height > innerHeight ? top - height : bottom;
  tooltip.style.translate = `${x + scrollX}px ${y + scrollY}px`;
}
