import type { Options } from "minisearch";

/** An entry in the start page's search index. */
export interface Findable {
  readonly kind: "lesson" | "section" | "exercise" | "word";
  /** The slug of the lesson or exercise; empty for a glossary term, whose definition is shown in the results. */
  readonly slug: string;
  /** The anchor of a section, else empty. */
  readonly section: string;
  readonly title: string;
  /** A line of context: a section's lesson, a lesson's summary, an exercise's task or a term's definition. */
  readonly about: string;
}

/** MiniSearch options, which must be identical wherever the index is built or read. */
export const searchOptions: Options = {
  idField: "id",
  fields: ["title", "about", "text", "bold"],
  storeFields: ["kind", "slug", "section", "title", "about"],
  /** Treats `3f + 1` and `pre-vote` as single tokens, and full-width characters as ASCII. */
  tokenize: (text) =>
    text
      .normalize("NFKC")
      .replaceAll(/\s+(?=\+\s*\d)|(?<=\+)\s+(?=\d)|(?<=\bpre)-/gi, "")
      .split(/[^\p{L}\p{N}+]+/u),
  /** The lessons use British spelling, and “center” is too many edits from “centre” for a fuzzy match. */
  processTerm: (word) => word.toLowerCase().replace(/^center(?=s?$)/, "centre"),
  searchOptions: {
    prefix: true,
    /** Tolerates one typo in five letters, but only in long words: “nack” must not match “back”. */
    fuzzy: (word) => word.length > 6 && 0.2,
    combineWith: "AND",
    /** Lessons put a term in bold where they define it. */
    boost: { title: 4, bold: 3, about: 2 },
    /** Demotes bibliographies, which match many queries but explain nothing. */
    boostDocument: (_id, _word, stored) => (stored?.["title"] === "Further reading" ? 0.1 : 1),
  },
};

/** Parses the glossary's Markdown table into terms and definitions. */
export const wordsIn = (glossary: string): readonly (readonly [word: string, meaning: string])[] =>
  [...glossary.matchAll(/^\|\s*\*\*(.+?)\*\*\s*\|(.+)\|\s*$/gm)].map(([, word = "", meaning = ""]) => [
    word,
    meaning.replaceAll(/[*`]/g, "").trim(),
  ]);
