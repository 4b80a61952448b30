import { computed, type ReadonlySignal, useComputed } from "@preact/signals";
import { translate } from "../ui/reading-language.ts";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Heading } from "../../../kernel/ipynb/browser.ts";
import type { ExerciseSummary, LessonSummary } from "../../host/lessons.ts";
import { lessonUrl } from "../address.ts";
import { headerHeight, currentLocation } from "../ui/reading-position.ts";
import { Link } from "../ui/controls.tsx";
import { lessonNumber } from "../../shared/paths.ts";
import { countedSections, isFinished } from "../../shared/sections.ts";
import { isLevelWon } from "../../shared/level-results.ts";
import { formatCount } from "../../../text/index.ts";
import { levelResults } from "../board/results.ts";
import { wholeMinutes } from "../../shared/study-time.ts";
import { useMedia } from "../ui/hooks.ts";
import { describeOpen, sectionsOf, type Section } from "./sections.ts";
import type { LessonModel } from "../model/lesson.ts";
import { outlineOf } from "./prose.ts";

interface ContentsProps {
  readonly headings: readonly Heading[];
  readonly sections: ReadonlySignal<readonly Section[]>;
  readonly lessons: readonly LessonSummary[];
  readonly slug: string;
}

/** The sidebar with this lesson's sections and the other lessons. It is collapsed on narrow screens. */
export function Contents({ headings, sections, lessons, slug }: ContentsProps) {
  const listed = headings.filter(({ level }) => level === 2 || level === 3);
  const current = useCurrentSection(listed.map((heading) => heading.slug));
  useEffect(() => {
    const title = listed.find((heading) => heading.slug === current)?.title;
    currentLocation.value =
      title === undefined ? null : { kind: "lesson", slug, section: current ?? "", title };
  }, [current, slug]);
  const bySlug = useComputed(() => new Map(sections.value.map((section) => [section.slug, section])));
  const list = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const { current: host } = list;
    const link = host?.querySelector<HTMLElement>('[aria-current="location"]');
    // Scroll only the list. `scrollIntoView` would also move the page.
    if (host && link && host.scrollHeight > host.clientHeight)
      host.scrollTo({ top: link.offsetTop - host.clientHeight / 2 });
  }, [current]);
  // As a sidebar it has no toggle, so it must be open.
  const isBeside = useMedia("(min-width: 70rem)");
  const linkTo = ({ slug: anchor, title, level }: Heading) => (
    <a href={`#${anchor}`} {...(anchor === current ? { "aria-current": "location" } : {})}>
      <span class="title">{title}</span>
      {level === 2 && <SectionProgress slug={anchor} sections={bySlug} />}
    </a>
  );
  return (
    <aside class="contents">
      <details ref={list} open={isBeside}>
        <summary>{translate("Contents")}</summary>
        <nav aria-label="Sections of this lesson">
          <ol>
            {nest(listed).map(([heading, ...below]) => (
              <li key={heading.slug} class={`level-${heading.level}`}>
                {linkTo(heading)}
                {below.length > 0 && (
                  <ol>
                    {below.map((subheading) => (
                      <li key={subheading.slug} class="level-3">
                        {linkTo(subheading)}
                      </li>
                    ))}
                  </ol>
                )}
              </li>
            ))}
          </ol>
        </nav>
        <nav aria-label="Lessons" class="all-lessons">
          <h2>{translate("Lessons")}</h2>
          <ol>
            {lessons.map((lesson) => (
              <li key={lesson.slug} {...(lesson.slug === slug ? { "aria-current": "page" } : {})}>
                <Link to={lessonUrl(lesson.slug)}>
                  <span class="lesson-number">{lessonNumber(lesson.slug)}</span> {lesson.title}
                </Link>
              </li>
            ))}
          </ol>
        </nav>
      </details>
    </aside>
  );
}

/** Groups each section's heading with its subheadings. */
function nest(headings: readonly Heading[]): readonly (readonly [Heading, ...Heading[]])[] {
  const groups: [Heading, ...Heading[]][] = [];
  for (const heading of headings) {
    const group = groups.at(-1);
    if (group && group[0].level < heading.level) group.push(heading);
    else groups.push([heading]);
  }
  return groups;
}

/** The slug of the heading that the reader has most recently scrolled past, or null above the first. */
function useCurrentSection(slugs: readonly string[]): string | null {
  const [current, setCurrent] = useState<string | null>(null);
  const key = slugs.join(" ");
  useEffect(() => {
    let frame = 0;
    const update = () => {
      frame = 0;
      // A heading becomes current at the position to which a link to it scrolls.
      const edge = headerHeight() + 24;
      const headings = slugs.flatMap((slug) => document.getElementById(slug) ?? []);
      // Binary search, because measuring a heading forces a layout of its cell and there may be thousands.
      let [above, below] = [-1, headings.length];
      while (below - above > 1) {
        const middle = (above + below) >> 1;
        if (headings[middle]!.getBoundingClientRect().top < edge) above = middle;
        else below = middle;
      }
      setCurrent(headings[above]?.id ?? null);
    };
    const scheduleUpdate = () => {
      frame ||= requestAnimationFrame(update);
    };
    scheduleUpdate();
    addEventListener("scroll", scheduleUpdate, { passive: true });
    return () => {
      removeEventListener("scroll", scheduleUpdate);
      cancelAnimationFrame(frame);
    };
  }, [key]);
  return current;
}

interface ProgressProps {
  readonly sections: ReadonlySignal<readonly Section[]>;
}

/** The estimated time for the rest of the lesson. */
export function TimeLeft({ sections }: ProgressProps) {
  const left = sections.value.reduce((sum, { minutesLeft }) => sum + minutesLeft, 0);
  const isDone = countedSections(sections.value).every(isFinished);
  const added = sections.value.flatMap(({ newTasks }) => newTasks).length;
  const done = added > 0 ? formatCount(added, "new task") : "all done";
  return <span class="pill time-left">{isDone ? done : `${wholeMinutes(left)} min left`}</span>;
}

const progressLabels = {
  "not begun": "not started",
  begun: "in progress",
  done: "done",
  read: "read",
} as const;

/** A section's progress: a circle that fills as its tasks are done, the minutes left, and the tasks that remain. */
function SectionProgress({
  slug,
  sections,
}: {
  readonly slug: string;
  readonly sections: ReadonlySignal<ReadonlyMap<string | null, Section>>;
}) {
  const section = sections.value.get(slug);
  if (!section) return null;
  const { progress, minutesLeft, hasTasks, newTasks } = section;
  const open = describeOpen(section);
  return (
    <>
      <span class="section-progress" data-progress={hasTasks ? progress : "no tasks"} aria-hidden="true" />
      <span class="visually-hidden">
        , {hasTasks || progress === "read" ? progressLabels[progress] : "to read"}
      </span>
      {!isFinished(section) && (
        <small>
          <span class="visually-hidden">, </span>
          {wholeMinutes(minutesLeft)} min<span class="visually-hidden"> left</span>
        </small>
      )}
      {open !== null && (
        <small class={newTasks.length > 0 ? "remaining news" : "remaining"}>
          <span class="visually-hidden">: </span>
          {open}
        </small>
      )}
    </>
  );
}

/** A section counts as read once its end is visible at two consecutive checks, this far apart. */
const readCheckMs = 1500;

/** Marks a section as read when the learner reaches its end, if it has no tasks or has a level, which can be won elsewhere. */
export function useReading(model: LessonModel, sections: ReadonlySignal<readonly Section[]>): void {
  useEffect(() => {
    let seenBefore: readonly (string | null)[] = [];
    const update = () => {
      const unread = sections.peek().filter((section) => !isFinished(section) && needsReading(section));
      const drawn = [...document.querySelectorAll<HTMLElement>("[data-cell]:not(.undrawn)")];
      const elements = new Map(drawn.map((element) => [element.dataset["cell"], element]));
      const endOf = ({ cells }: Section) => elements.get(cells.findLast((cell) => !cell.isOutsideLab)?.id);
      const seen = unread.filter((section) => endsInWindow(endOf(section)));
      for (const { slug, cells } of seen) {
        const [first] = cells;
        const isNew = first && first.kind !== "code" && !first.isRead.peek();
        if (isNew && seenBefore.includes(slug)) model.read(first);
      }
      for (const section of sections.peek()) recordCreditedLevels(model, section);
      seenBefore = seen.map(({ slug }) => slug);
    };
    const timer = setInterval(update, readCheckMs);
    return () => clearInterval(timer);
  }, [model, sections]);
}

/** Notes in the copy the levels that were won elsewhere, once their section has been read, so that an update keeps it complete. */
function recordCreditedLevels(model: LessonModel, { cells }: Section): void {
  if (!cells.some((cell) => cell.kind !== "code" && cell.isRead.peek())) return;
  for (const cell of cells) {
    if (cell.kind !== "code" || cell.level === null || cell.isCompleted.peek()) continue;
    if (isLevelWon(levelResults.peek(), cell.level)) model.win(cell);
  }
}

const needsReading = ({ hasTasks, cells }: Section): boolean =>
  !hasTasks || cells.some((cell) => cell.kind === "code" && cell.level !== null);

/** A cell that a question still hides has no height. A link to the next section leaves this one's end behind the bars. */
function endsInWindow(cell: Element | undefined): boolean {
  const box = cell?.getBoundingClientRect();
  return (
    box !== undefined &&
    !document.hidden &&
    box.height > 0 &&
    box.bottom > headerHeight() &&
    box.bottom < innerHeight
  );
}

/** The lesson's sections, with the learner's progress in each. */
export function useSections(
  model: LessonModel,
  exercises: readonly ExerciseSummary[] | undefined,
): ReadonlySignal<readonly Section[]> {
  const sections = () =>
    sectionsOf(model.cells.value, outlineOf(model.cells.value), exercises, levelResults.value);
  return useMemo(() => computed(sections), [model, exercises]);
}
