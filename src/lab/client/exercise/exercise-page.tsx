import { useEffect, useState, useLayoutEffect, useRef } from "preact/hooks";
import { formatCount } from "../../../text/index.ts";
import type { Exercise } from "../../host/exercises.ts";
import type { PageHost } from "../../host/host.ts";
import { ExerciseModel, type ExerciseProps } from "../model/exercise.ts";
import { isComposing } from "../lesson/keys.ts";
import { Header } from "../ui/header.tsx";
import { LoadError, LoadingIndicator, useLoaded, useHost, TokenForm } from "../ui/loading.tsx";
import { isDone } from "../home/next-step.ts";
import { currentLocation, storedPosition } from "../ui/reading-position.ts";
import { type NextLinks, ReportView, useScrollToTop } from "./answer.tsx";
import { lessonUrl } from "../address.ts";
import { lessonNumber } from "../../shared/paths.ts";
import { Link, Button } from "../ui/controls.tsx";
import { Comparison, SolutionBar, Solution } from "./solution.tsx";
import { Ladder } from "./ladder.tsx";
import { TaskText } from "./task.tsx";
import { describeSafety } from "../model/drafts.ts";
import { TwoVersions } from "../ui/two-versions.tsx";
import { LostWithPage } from "../ui/work-file.tsx";
import { number } from "valibot";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { useListeners } from "../ui/hooks.ts";
import { keyName } from "../ui/key-names.ts";

interface Opened extends NextLinks {
  readonly exercise: Exercise;
}

/** Loads one exercise and keeps its model for as long as the page shows it. */
export function ExercisePage({ slug }: { readonly slug: string }) {
  const host = useHost();
  const { state, retry } = useLoaded(async () => openExercise(host, slug), slug);
  if (state.kind === "ready") return <OpenExercise key={slug} {...state.value} />;
  return (
    <div class="exercise-page">
      <Header />
      {state.kind === "failed" ? <LoadError message={state.message} retry={retry} /> : <LoadingIndicator />}
    </div>
  );
}

async function openExercise(host: PageHost, slug: string): Promise<Opened> {
  const [exercise, course] = await Promise.all([host.exercise(slug), host.course()]);
  const { lessons } = course;
  const read = currentLocation.peek();
  // Lead back to the lesson that the learner came from, even if it is not this exercise's lesson.
  const from = read?.kind === "lesson" ? read.slug : exercise.lesson;
  return {
    exercise,
    course,
    lesson: lessons.find((lesson) => lesson.slug === exercise.lesson),
    back: lessons.find((lesson) => lesson.slug === from && !isDone(lesson) && storedPosition(from) !== null),
  };
}

/** How often to poll for external edits to the solution. */
const pollIntervalMs = 1000;

function OpenExercise({ exercise, ...others }: Opened) {
  const host = useHost();
  const [model, setModel] = useState<ExerciseModel | null>(null);
  useEffect(() => {
    const opened = new ExerciseModel(host, exercise);
    setModel(opened);
    document.title = `${exercise.title} · Paxos Lab`;
    const { saver } = opened.solution;
    let isPolling = false;
    const poll = async (): Promise<void> => {
      if (document.hidden || isPolling) return;
      isPolling = true;
      // Ignore polling errors. An unreachable host is reported once there is something to save.
      await saver.refresh().catch(() => undefined);
      isPolling = false;
    };
    const closed = new AbortController();
    const timer = setInterval(() => void poll(), pollIntervalMs);
    document.addEventListener("visibilitychange", () => void poll(), { signal: closed.signal });
    saver.watchPage(closed.signal);
    return () => {
      clearInterval(timer);
      closed.abort();
      opened.close();
    };
  }, [host, exercise]);
  return model && <ExerciseView model={model} {...others} />;
}

const isNarrow = (): boolean => matchMedia("(max-width: 62rem)").matches;

/**
 * The task on the left, and the editor above the judge's report on the right. While there is a failing run, the task is folded
 * and the editor is beside the report. Narrow screens have a single column.
 */
function ExerciseView({ model, ...links }: ExerciseProps & NextLinks) {
  const { lesson } = links;
  const { exercise } = model;
  const isChecking = model.check.value.kind === "running";
  const { attempts, best, of } = model.progress.value;
  const isDebugging = model.isDebugging.value;
  const reportPane = useScrollToTop(model);
  useCheckKey(model);
  useEffect(() => {
    currentLocation.value = { kind: "exercise", slug: exercise.slug, section: "", title: exercise.title };
  }, [exercise]);
  useEffect(() => {
    if (isChecking && isNarrow()) reportPane.current?.scrollIntoView({ behavior: "smooth" });
  }, [isChecking]);
  return (
    <div class="exercise-page">
      <a class="skip" href="#lab:solution">
        Skip to your solution
      </a>
      <Header>
        <span class="where">
          {lesson && (
            <Link to={lessonUrl(lesson.slug)}>
              {lessonNumber(lesson.slug)} {lesson.title}
            </Link>
          )}
        </span>
        {attempts > 0 && (
          <span class="pill">
            {formatCount(attempts, "attempt")} · best {best} of {of}
          </span>
        )}
        {/* A `disabled` button would lose the focus. */}
        <Button class="strong" onClick={() => isChecking || void model.judge()} aria-disabled={isChecking}>
          Check <kbd>{keyName("Ctrl")} ↵</kbd>
        </Button>
      </Header>
      <main class={isDebugging ? "exercise debugging" : "exercise"}>
        {!isDebugging && <TaskText model={model} isWide={!isNarrow()} />}
        {!isDebugging && <Splitter label="Width of the task" part="left" defaultShare={29} />}
        <div class={isDebugging || isLong(model) ? "workbench divided" : "workbench"}>
          <CodePane model={model} />
          {isDebugging ? (
            <Splitter key="code" name="code" label="Width of the editor" part="left" defaultShare={38} />
          ) : (
            <Splitter label="Height of the editor" part="above" defaultShare={44} />
          )}
          <section class="answer" ref={reportPane} aria-label="Check results">
            <ReportView model={model} {...links} />
          </section>
        </div>
      </main>
    </div>
  );
}

function CodePane({ model }: ExerciseProps) {
  const [other, isDebugging] = [model.other.value, model.isDebugging.value];
  return (
    <div class="text">
      {isDebugging && (
        <details class="folded-task">
          <summary>The task: {model.exercise.title}</summary>
          <TaskText model={model} isWide />
        </details>
      )}
      <ExerciseNotices model={model} />
      {other === null ? (
        <>
          {model.exercise.slug === "find-the-bug" && <LazyBoard model={model} />}
          <SolutionBar model={model} />
          <Solution model={model} isBesideAnswer={() => !isNarrow()} />
        </>
      ) : (
        <Comparison model={model} other={other} />
      )}
      {isDebugging && <Ladder model={model} />}
    </div>
  );
}

function LazyBoard({ model }: ExerciseProps) {
  const { state } = useLoaded(async () => import("./schedule-board.tsx"), "board");
  if (state.kind === "failed")
    return (
      <p class="notice warning">
        The board could not be loaded, but you can still type a schedule. {state.message}
      </p>
    );
  return state.kind === "ready" ? (
    <div class="schedule-board">
      <state.value.ScheduleBoard model={model} />
    </div>
  ) : null;
}

/** Whether the report has failures, and so needs its own pane. */
function isLong({ answer }: ExerciseModel): boolean {
  const report = answer.value?.report;
  return report?.kind === "judged" && report.points < report.of;
}

/** Makes Ctrl-Enter run the checks wherever the focus is, unless an editor has already handled the key. */
function useCheckKey(model: ExerciseModel): void {
  useListeners(
    (signal) => {
      const press = (event: KeyboardEvent) => {
        if (event.defaultPrevented || isComposing(event)) return;
        if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
        event.preventDefault();
        void model.judge();
      };
      addEventListener("keydown", press, { signal });
    },
    [model],
  );
}

/** Notices about failed saves and conflicts. */
function ExerciseNotices({ model }: ExerciseProps) {
  const { saver, text } = model.solution;
  const state = saver.state.value;
  const { entry, keepsWorkIn } = useHost();
  return (
    <div class="notices" aria-live="polite">
      <LostWithPage save={async () => model.solution.save()} />
      {entry?.isNeeded.value && (
        <div class="notice warning">
          <TokenForm entry={entry} done={() => void model.solution.save()} />
        </div>
      )}
      {state.kind === "failed" && !entry?.isNeeded.value && (
        <p class="notice warning">
          Your solution could not be saved: {state.message} Saving will be retried. {describeSafety()}
          {keepsWorkIn === "files" && " If you stopped the lab, start it again with: npx paxoslab lab"}
        </p>
      )}
      <TwoVersions saver={saver} subject="solution" texts={(other) => [text.peek(), other]} />
      {model.message.value !== null && (
        <p class="notice warning">
          {model.message.value}
          <Button onClick={() => (model.message.value = null)}>Close</Button>
        </p>
      )}
    </div>
  );
}

interface SplitterProps {
  /** The accessible name, which describes the pane being resized. */
  readonly label: string;
  /** The position of that pane relative to the splitter. */
  readonly part: "left" | "above";
  /** The name of the stored position and of its CSS variable. Default: `part`. */
  readonly name?: string;
  /** The pane's default size, as a percentage. */
  readonly defaultShare: number;
}

const [minShare, maxShare, step] = [20, 80, 2];

/** Splits its parent into two panes. It can be moved with the pointer or the arrow keys, and remembers its position. */
function Splitter({ label, part, name = part, defaultShare }: SplitterProps) {
  const key = `paxoslab:border:${name}`;
  const [share, setShare] = useState(() => loadJson(key, number()) ?? defaultShare);
  const border = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => border.current?.parentElement?.style.setProperty(`--${name}`, `${share}%`), [share]);
  const move = (wanted: number): void => {
    const next = Math.round(Math.min(maxShare, Math.max(minShare, wanted)) * 10) / 10;
    storeJson(key, next);
    setShare(next);
  };
  const follow = ({ clientX, clientY, currentTarget, pointerId }: PointerEvent): void => {
    const element = currentTarget as HTMLElement;
    if (!element.hasPointerCapture(pointerId)) return;
    const { left, top, width, height } = element.parentElement!.getBoundingClientRect();
    move(part === "left" ? ((clientX - left) / width) * 100 : ((clientY - top) / height) * 100);
  };
  const press = (event: KeyboardEvent): void => {
    const [back, forth] = part === "left" ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
    const next = { [back]: share - step, [forth]: share + step, Home: minShare, End: maxShare }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    move(next);
  };
  return (
    <div
      class={`border ${part}`}
      role="separator"
      tabIndex={0}
      ref={border}
      aria-label={label}
      aria-orientation={part === "left" ? "vertical" : "horizontal"}
      aria-valuenow={Math.round(share)}
      aria-valuemin={minShare}
      aria-valuemax={maxShare}
      title="Drag to resize, double-click to reset"
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={follow}
      onDblClick={() => move(defaultShare)}
      onKeyDown={press}
    />
  );
}
