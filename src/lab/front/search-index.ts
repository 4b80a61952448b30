import MiniSearch from "minisearch";
import { slugger, titlesIn, type Notebook } from "../../kernel/ipynb/browser.ts";
import { searchOptions, wordsIn, type Findable } from "./search.ts";

interface Entry extends Findable {
  readonly text: string;
  readonly bold?: string;
}

export interface SearchedLesson {
  readonly slug: string;
  readonly title: string;
  readonly summary: string | null;
  readonly notebook: Notebook;
}

export interface SearchedExercise {
  readonly slug: string;
  readonly title: string;
  readonly task: string;
  /** Markdown. */
  readonly introduction: string;
}

interface Searched {
  readonly lessons: readonly SearchedLesson[];
  readonly exercises: readonly SearchedExercise[];
}

/**
 * Builds the start page's search index as serialised MiniSearch JSON.
 *
 * @param glossary - Markdown with a table of terms in bold and their definitions.
 */
export function searchIndex({ lessons, exercises }: Searched, glossary: string): string {
  const words = wordsIn(glossary).map(([title, about]): Entry => ({
    kind: "word",
    slug: "",
    section: "",
    title,
    about,
    text: "",
  }));
  const entries = [...lessons.flatMap(entriesOf), ...exercises.map(exerciseEntry), ...words];
  const index = new MiniSearch(searchOptions);
  index.addAll(entries.map((entry, id) => ({ id, ...entry })));
  return JSON.stringify(index);
}

/** An index entry for the lesson and one for each of its sections. */
function entriesOf({ slug, title, summary, notebook }: SearchedLesson): readonly Entry[] {
  const entries: Entry[] = [{ kind: "lesson", slug, section: "", title, about: summary ?? "", text: slug }];
  const slugFor = slugger();
  for (const { source } of notebook.cells.filter((cell) => cell.cell_type === "markdown")) {
    for (const heading of titlesIn(source)) {
      const section = slugFor(heading.title);
      if (heading.level > 1)
        entries.push({ kind: "section", slug, section, title: heading.title, about: title, text: "" });
    }
    const { text, bold = "", ...last } = entries.pop()!;
    const terms = source.match(/\*\*[\w -]{1,30}\*\*/g) ?? [];
    entries.push({ ...last, text: `${text} ${plainText(source)}`, bold: [bold, ...terms].join(" ") });
  }
  return entries;
}

function exerciseEntry({ slug, title, task, introduction }: SearchedExercise): Entry {
  const text = `${slug} ${plainText(introduction)}`;
  return { kind: "exercise", slug, section: "", title, about: task, text };
}

/** Strips Markdown syntax, link targets and HTML tags. */
const plainText = (markdown: string): string =>
  markdown.replaceAll(/\]\([^)]*\)|<[^>]*>|[*_`#|[\]]/g, " ").replaceAll(/\s+/g, " ");
