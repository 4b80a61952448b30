import type { ComponentProps } from "preact";
import { useEffect, useLayoutEffect, useState, useMemo, useRef } from "preact/hooks";
import type { Heading } from "../../../kernel/ipynb/browser.ts";
import type { PageHost } from "../../host/host.ts";
import type { Course, Lesson, LessonSummary } from "../../host/lessons.ts";
import { lessonUrl, locationUrl } from "../address.ts";
import { Header, Exercises, LanguageSwitch } from "../ui/header.tsx";
import { useHost, LoadError, LoadingIndicator, useLoaded, ResetCopy } from "../ui/loading.tsx";
import { earlierWorkId, isOriginHeading } from "../../shared/earlier-work.ts";
import { findLesson } from "../../shared/former-names.ts";
import { LessonModel } from "../model/lesson.ts";
import { isPrinting } from "../outputs/printing.ts";
import { runOwnSolution } from "./own-solution.ts";
import { computed, signal, type Signal } from "@preact/signals";
import { translate } from "../ui/reading-language.ts";
import { Link, Button } from "../ui/controls.tsx";
import { currentLocation, useReadingPosition, useAutoHidingBars } from "../ui/reading-position.ts";
import { lessonNumber, lessonsOnPath, neighboursOf } from "../../shared/paths.ts";
import type { CellModel } from "../model/cell.ts";
import { useSettling } from "../question/settling.ts";
import { useSpoilers, type Spoilers } from "../question/spoilers.ts";
import { useStoredOutputs } from "./stored-outputs.ts";
import { CellView, useAllDrawn, useFigureCells, useFirstCells, useHasTabbed } from "./cell-view.tsx";
import { CommandList, useCommands } from "./command-list.tsx";
import { Contents, TimeLeft, useReading, useSections } from "./contents.tsx";
import { FindBar, Find } from "./find-bar.tsx";
import { cellInWindow, select } from "./focus.ts";
import { outlineOf, type Outline } from "./prose.ts";
import { LessonStatus } from "./lesson-status.tsx";
import { Notices } from "./notices.tsx";
import { adoptLevels } from "../board/results.ts";
import { chosenPath } from "../home/chosen-path.ts";
import { stepAfter, stepUrl, subjectOf } from "../home/next-step.ts";
import { PathEnd } from "../home/path-end.tsx";
import { countedSections, isFinished } from "../../shared/sections.ts";
import { visibleHeadings } from "../../shared/spoilers.ts";
import { EarlierCopyPage } from "./earlier-copy.tsx";
import { Interrupt, RunAll, Toolbar, ToolsButton, useTools } from "./toolbar.tsx";
import type { CellEdits } from "../model/cell-edits.ts";
import type { KernelStatus } from "../../host/kernel.ts";
import type { SaveState } from "../model/saver.ts";

interface Opened {
  readonly course: Course;
  readonly lesson: Lesson;
}

/** The lesson is intact, but its working copy cannot be opened. */
interface Damaged {
  readonly slug: string;
  readonly problem: string;
}

export function LessonPage({ slug }: { readonly slug: string }) {
  const copy = new URLSearchParams(location.search).get("copy");
  return copy === null ? <CurrentLesson slug={slug} /> : <EarlierCopyPage slug={slug} name={copy} />;
}

/** Loads one lesson and keeps its model for as long as the page shows it. */
function CurrentLesson({ slug }: { readonly slug: string }) {
  const host = useHost();
  const { state, retry } = useLoaded(() => openLesson(host, slug), slug);
  if (state.kind === "ready" && "lesson" in state.value) return <OpenLesson key={slug} {...state.value} />;
  return (
    <div class="lesson-page">
      <Header />
      {state.kind === "failed" && <LoadError message={state.message} retry={retry} />}
      {state.kind === "loading" && <LoadingIndicator />}
      {state.kind === "ready" && "problem" in state.value && (
        <LoadError message={state.value.problem} retry={retry}>
          <p>
            <ResetCopy slug={state.value.slug} done={retry} />
          </p>
        </LoadError>
      )}
    </div>
  );
}

async function openLesson(host: PageHost, name: string): Promise<Opened | Damaged> {
  const [course, lesson] = await Promise.all([
    host.course(),
    host.lesson(name).catch((error: Error) => error),
  ]);
  if (lesson instanceof Error) {
    const listed = findLesson(name, course.lessons);
    if (listed?.isCopyBroken) return { slug: listed.slug, problem: lesson.message };
    throw lesson;
  }
  void adoptLevels(host, course);
  // The lesson was opened by a former slug, so update the URL.
  if (lesson.slug !== name)
    history.replaceState(history.state, "", lessonUrl(lesson.slug) + location.search + location.hash);
  return { course, lesson };
}

function OpenLesson({ course, lesson }: Opened) {
  const host = useHost();
  const [model, setModel] = useState<LessonModel | null>(null);
  // An ordinary effect would paint an empty page first.
  useLayoutEffect(() => {
    const opened = new LessonModel(host, lesson);
    runOwnSolution(opened);
    setModel(opened);
    document.title = `${lesson.title} · Paxos Lab`;
    return () => opened.close();
  }, [host, lesson]);
  return model && <LessonView model={model} course={course} />;
}

interface Props {
  readonly model: LessonModel;
  readonly course: Course;
}

/** One lesson, from its header to the link to the next. */
function LessonView({ model, course }: Props) {
  const { lessons } = course;
  const tools = useTools(model);
  const cells = model.cells.value;
  const outline = useMemo(() => computed(() => outlineOf(model.cells.value)), [model]).value;
  const positions = useMemo(() => codeCellPositions(cells), [cells]);
  const spoilers = useSpoilers(model);
  const headings = listedHeadings(outline, spoilers);
  const firstCells = useFirstCells(model, spoilers);
  const figureCells = useFigureCells(model);
  const hasTabbed = useHasTabbed(model);
  const page = useRef<HTMLElement>(null);
  useReadingPosition(page, model.slug);
  const exercises = lessons.find(({ slug }) => slug === model.slug)?.exercises;
  const sections = useSections(model, exercises);
  useReading(model, sections);
  useAutoHidingBars();
  useSettling(model);
  const { find, isListOpen } = useMemo(
    () => ({ find: new Find(spoilers), isListOpen: signal(false) }),
    [model],
  );
  useCommands({ model, spoilers, find, isListOpen });
  const isAllDrawn = useAllDrawn(model, useStoredOutputs(model));
  return (
    <div class="lesson-page" data-tools={tools.value}>
      <a class="skip" href="#lab:lesson" onClick={(event) => skipToText(event, spoilers.visibleCells)}>
        Skip to the lesson
      </a>
      <LessonHeader model={model} sections={sections} tools={tools} />
      <FindBar find={find} />
      <CommandList isOpen={isListOpen} />
      <EditNotice edits={model.edits} />
      <p class="visually-hidden" role="status">
        {model.runner.announcement.value}
      </p>
      <div class="columns">
        <Contents headings={headings} sections={sections} lessons={lessons} slug={model.slug} />
        <main id="lab:lesson" tabIndex={-1} ref={page} data-drawn={isAllDrawn} data-printing={isPrinting}>
          {tools.value && <Toolbar model={model} isListOpen={isListOpen} />}
          {model.hasHinglish && <LanguageSwitch corrections={`notebooks/hinglish/${model.slug}.md`} />}
          <Notices model={model} />
          {cells.map((cell) => (
            <CellView
              key={cell.id}
              cell={cell}
              model={model}
              position={positions.get(cell) ?? 0}
              headings={outline.get(cell) ?? none}
              spoilers={spoilers}
              figureCells={figureCells}
              isUrgent={hasTabbed || firstCells.has(cell)}
            />
          ))}
          {!model.isOwn && <LessonEnd {...{ model, course, sections, headings }} />}
        </main>
      </div>
    </div>
  );
}

/** The headings for the contents. Those in the learner's work on earlier versions belong to passages that are gone. */
function listedHeadings(outline: Outline, spoilers: Spoilers): readonly Heading[] {
  const cells = [...outline.keys()];
  const earlier = cells.findIndex(({ id }) => id === earlierWorkId);
  return cells
    .filter(({ id }, index) => earlier === -1 || index <= earlier || isOriginHeading(id))
    .flatMap((cell) => visibleHeadings(outline.get(cell)!, spoilers.partOf(cell)));
}

/** What follows the last cell: the learner's progress, and where to go from here. */
function LessonEnd({
  model: { slug },
  course,
  sections,
  headings,
}: Props & ComponentProps<typeof LessonStatus>) {
  const isDone = countedSections(sections.value).every(isFinished);
  return (
    <>
      <LessonStatus sections={sections} headings={headings} />
      <PathEnd course={course} here={{ slug, isDone }} />
      <LessonExercises exercises={course.lessons.find((lesson) => lesson.slug === slug)?.exercises ?? none} />
      <PreviousAndNext course={course} slug={slug} />
    </>
  );
}

interface HeaderProps extends Pick<Props, "model">, ComponentProps<typeof TimeLeft> {
  readonly tools: Signal<boolean>;
}

function LessonHeader({ model, sections, tools }: HeaderProps) {
  const status = model.runner.status.value;
  return (
    <Header>
      <span class="where">
        <span class="lesson-number">{lessonNumber(model.slug)}</span> {model.title}
      </span>
      {status === "busy" && !tools.value && <Interrupt model={model} />}
      {!model.isOwn && <TimeLeft sections={sections} />}
      <SavePill saver={model.saver} />
      <span class="pill kernel" data-status={status}>
        {kernelLabels[status]}
      </span>
      <RunAll model={model} />
      <PresentLink slug={model.slug} />
      <ToolsButton isOpen={tools} />
    </Header>
  );
}

/** Opens the slides at the section that is being read. */
function PresentLink({ slug }: { readonly slug: string }) {
  if (useHost().isDeckClosed) return null;
  const here = currentLocation.value;
  const section = here?.slug === slug ? here.section : "";
  return (
    <a class="button quiet present" href={locationUrl({ kind: "lesson", slug, section }, "present")}>
      Present
    </a>
  );
}

/** Selects the first visible cell, which enables the keyboard shortcuts. */
function skipToText(event: Event, cells: readonly CellModel[]): void {
  const cell = cellInWindow(cells);
  if (!cell) return;
  event.preventDefault();
  select(cell.id);
}

const none: readonly never[] = [];

/** The one-based position of each code cell among the code cells. */
function codeCellPositions(cells: readonly CellModel[]): ReadonlyMap<CellModel, number> {
  const code = cells.filter(({ kind }) => kind === "code");
  return new Map(code.map((cell, index) => [cell, index + 1]));
}

/** The exercises that follow the lesson, and then its extra practice. */
function LessonExercises({ exercises }: Pick<LessonSummary, "exercises">) {
  const list = (id: string, title: string, listed: LessonSummary["exercises"]) =>
    listed.length > 0 && (
      <nav class="lesson-exercises" aria-labelledby={id}>
        <h2 id={id}>{title}</h2>
        <Exercises exercises={listed} />
      </nav>
    );
  const onPath = exercises.filter(({ isExtra }) => !isExtra);
  const extra = exercises.filter(({ isExtra }) => isExtra);
  return (
    <>
      {list("lab:exercises", "Exercises", onPath)}
      {list("lab:extra-practice", "Extra practice", extra)}
    </>
  );
}

function PreviousAndNext({ course, slug }: { readonly course: Course; readonly slug: string }) {
  const usable = course.lessons.filter((lesson) => lesson.problem === undefined || lesson.slug === slug);
  const path = chosenPath(course);
  const { previous } = neighboursOf(slug, usable);
  // Once the path is complete, a reader can still page through it.
  const lesson = neighboursOf(slug, lessonsOnPath(path, usable)).next;
  const next = stepAfter(slug, path, course) ?? (lesson && ({ kind: "lesson", lesson } as const));
  return (
    <nav class="neighbours" aria-label="Previous and next">
      {previous && (
        <Link to={lessonUrl(previous.slug)} class="previous">
          <small>{translate("Previous")}</small>
          {previous.title}
        </Link>
      )}
      {next && (
        <Link to={stepUrl(next)} class="next">
          <small>{translate("Next")}</small>
          {next.kind === "exercise" && "Exercise: "}
          {subjectOf(next).title}
        </Link>
      )}
    </nav>
  );
}

/** How long an edit notice stays visible. The edit can still be undone afterwards. */
const noticeDurationMs = 10_000;

/** A toast that describes the latest cell edit and offers to undo it. */
function EditNotice({ edits }: { readonly edits: CellEdits }) {
  const notice = edits.notice.value;
  useEffect(() => {
    if (!notice) return undefined;
    const timer = setTimeout(() => (edits.notice.value = null), noticeDurationMs);
    return () => clearTimeout(timer);
  }, [notice]);
  return (
    <div class="edit-notice" role="status">
      {notice && (
        <p>
          {notice.message}
          {notice.canUndo && (
            <Button onClick={() => edits.undo()}>
              Undo <kbd>z</kbd>
            </Button>
          )}
        </p>
      )}
    </div>
  );
}

const kernelLabels: Record<KernelStatus, string> = {
  connecting: "connecting",
  starting: "kernel starting",
  idle: "kernel ready",
  busy: "running",
  restarting: "restarting",
  dead: "kernel died",
  lost: "no connection",
  refused: "no connection",
};

const saveLabels: Record<SaveState["kind"], string> = {
  saved: "saved",
  unsaved: "saving…",
  saving: "saving…",
  failed: "not saved",
  conflict: "not saved",
};

function SavePill({ saver }: { readonly saver: LessonModel["saver"] }) {
  const { kind } = saver.state.value;
  if (useHost().work.isLostWithPage === true) return null;
  return (
    <span class="pill save" data-state={kind}>
      {saveLabels[kind]}
    </span>
  );
}
