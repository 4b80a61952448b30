import { useRef, useState } from "preact/hooks";
import { formatCount } from "../../../text/index.ts";
import { aboutHtml, labParts, pitchHtml, siteParts, type Start } from "../../front/text.ts";
import type { ComponentChildren } from "preact";
import { openingLevel } from "../../../course/repair/index.ts";
import { isLevelWon, nextLevel } from "../../shared/level-results.ts";
import { levelResults, savedGames } from "../board/results.ts";
import { PathEnd } from "../home/path-end.tsx";
import type { Course } from "../../host/lessons.ts";
import { gameUrl, isSite, sourceUrl, exerciseUrl, lessonUrl } from "../address.ts";
import { followLink, Link } from "../ui/controls.tsx";
import MiniSearch, { type SearchResult } from "minisearch";
import { searchOptions, type Findable } from "../../front/search.ts";
import type { PageHost } from "../../host/host.ts";
import { useHost } from "../ui/loading.tsx";
import { games, LevelButton, Levels } from "./levels.tsx";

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
  readonly course: Course;
  readonly start: Start | null;
  /** Today's review questions, if any are due. */
  readonly recall: ComponentChildren;
}

/** The top of the start page: an introduction for a newcomer, and what to do next for a learner who returns. */
export function FrontStory({ course, start, recall }: StoryProps) {
  // Decided once, so that the page does not change around a visitor who wins their first level.
  const [isReturning] = useState(
    () => start?.hasBegun !== false || games.some(({ number }) => isLevelWon(levelResults.peek(), number)),
  );
  const first = (isReturning && nextLevel(games, savedGames())?.number) || openingLevel;
  const lesson = course.lessons.find(({ slug }) => slug === games[0]!.lesson);
  return (
    <section>
      {isReturning ? (
        <Welcome start={start} />
      ) : (
        <div class="pitch" onClick={followLink} dangerouslySetInnerHTML={{ __html: pitchHtml(start) }} />
      )}
      <PathEnd course={course} />
      {recall}
      <Levels first={first} course={lesson ? lessonUrl(lesson.slug) : start?.address} />
      {start?.hasBegun === false && <div dangerouslySetInnerHTML={{ __html: aboutHtml(course.lessons) }} />}
    </section>
  );
}

function Welcome({ start }: Pick<StoryProps, "start">) {
  const level = nextLevel(games, savedGames());
  const won = games.filter(({ number }) => isLevelWon(levelResults.value, number)).length;
  return (
    <div class="welcome">
      <h1>Welcome back</h1>
      {start && (
        <p class="start">
          <Link to={start.address} class="button primary">
            {start.words}
          </Link>
          <small>{start.note}</small>
        </p>
      )}
      <p>
        {level && <LevelButton level={level} />}
        <small>
          {won} of {games.length} levels won
        </small>
      </p>
    </div>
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
