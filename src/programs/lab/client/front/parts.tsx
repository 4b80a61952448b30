import { useRef, useState } from "preact/hooks";
import { formatCount } from "../../../../text/index.ts";
import { aboutHtml, labParts, pitchHtml, siteParts, type Start } from "../../front/text.ts";
import type { LessonSummary } from "../../host/lessons.ts";
import { gameUrl, isSite, sourceUrl, exerciseUrl, lessonUrl } from "../address.ts";
import { followLink } from "../ui/controls.tsx";
import MiniSearch, { type SearchResult } from "minisearch";
import { searchOptions, type Findable } from "../../front/search.ts";
import type { PageHost } from "../../host/host.ts";
import { useHost } from "../ui/loading.tsx";
import { Levels } from "./levels.tsx";

const parts = isSite ? siteParts : labParts;

/** Links to the sections of the start page. */
export const PartLinks = () => (
  <nav aria-label="Sections of this page" dangerouslySetInnerHTML={{ __html: parts.links }} />
);

/** The closing sections of the start page, on installing the course and on teaching with it. */
export const Afterword = () => (
  <div class="afterword" dangerouslySetInnerHTML={{ __html: parts.afterword(sourceUrl, gameUrl) }} />
);

interface StoryProps {
  readonly lessons: readonly LessonSummary[];
  readonly start: Start | null;
}

/** The top of the start page: an introduction to the course and its levels. */
export function FrontStory({ lessons, start }: StoryProps) {
  return (
    <section>
      <div class="pitch" onClick={followLink} dangerouslySetInnerHTML={{ __html: pitchHtml(start) }} />
      <Levels />
      {start?.hasBegun === false && <div dangerouslySetInnerHTML={{ __html: aboutHtml(lessons) }} />}
    </section>
  );
}

type Found = SearchResult & Findable;

/** The maximum number of search results to show. */
const maxResults = 8;

/** Searches lessons, sections, exercises and glossary terms. The index is loaded on first use. */
export function Find() {
  const host = useHost();
  const loading = useRef<Promise<MiniSearch> | null>(null);
  const [index, setIndex] = useState<MiniSearch | null>(null);
  const [text, setText] = useState("");
  const [problem, setProblem] = useState<string | null>(null);
  const load = async () => {
    try {
      setIndex(await (loading.current ??= loadIndex(host)));
      setProblem(null);
    } catch (error) {
      // Try again on the next keystroke.
      loading.current = null;
      setProblem(`The search index could not be loaded. ${(error as Error).message}`);
    }
  };
  const found = text.trim() === "" || index === null ? [] : (index.search(text) as Found[]);
  return (
    <search class="find-course">
      <label>
        Search lessons, exercises and terms{" "}
        <input
          type="search"
          autocomplete="off"
          onFocus={() => void load()}
          onInput={({ currentTarget }) => {
            void load();
            setText(currentTarget.value);
          }}
        />
      </label>
      <p role="status" class="count">
        {problem ?? (index !== null && text.trim() !== "" ? describeCount(found.length) : "")}
      </p>
      <ul>
        {found.slice(0, maxResults).map((result) => (
          <FoundRow key={result.id} found={result} />
        ))}
      </ul>
    </search>
  );
}

function FoundRow({ found }: { readonly found: Found }) {
  const { kind, title, about } = found;
  const content = (
    <>
      <small>{kind}</small> <strong>{title}</strong> <span>{about}</span>
    </>
  );
  // A plain link causes a full page load, so that the browser scrolls to the section.
  return <li>{kind === "word" ? <div>{content}</div> : <a href={resultUrl(found)}>{content}</a>}</li>;
}

const resultUrl = ({ kind, slug, section }: Findable): string =>
  kind === "exercise" ? exerciseUrl(slug) : lessonUrl(slug) + (section && `#${section}`);

const loadIndex = async (host: PageHost): Promise<MiniSearch> =>
  MiniSearch.loadJSON(await host.searchIndex(), searchOptions);

function describeCount(count: number): string {
  if (count === 0) return "No results. Try another word, or just its first few letters.";
  return count > maxResults ? `${maxResults} of ${count} results` : formatCount(count, "result");
}
