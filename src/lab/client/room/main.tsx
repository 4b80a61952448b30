import { effect, untracked } from "@preact/signals";
import { render } from "preact";
import { levels } from "../../../course/levels/index.ts";
import { openingLevel } from "../../../course/repair/index.ts";
import { SerialQueue } from "../../../platform/files/browser.ts";
import type { PageHost } from "../../host/host.ts";
import type { ExerciseSummary, LessonCell } from "../../host/lessons.ts";
import { locationUrl, exerciseUrl, homeUrl, isPresenting, lessonSlugIn } from "../address.ts";
import { Lobby, WardPage } from "../evening/in-room.tsx";
import { heldQuestions, roomVote } from "../question/settling.ts";
import { store } from "../site/lessons.ts";
import { startSite } from "../site/start-site.ts";
import { prepareCheck, siteHost } from "../site/site-host.ts";
import type { Gate } from "../start.tsx";
import { showInCorner } from "../ui/corner-notice.ts";
import { Header } from "../ui/header.tsx";
import { navigate, Link } from "../ui/controls.tsx";
import { useHost, useLoaded, BarePage } from "../ui/loading.tsx";
import { currentLocation } from "../ui/reading-position.ts";
import { RoomBar } from "./bar.tsx";
import { presenterMark, room } from "./connection.ts";
import { Member } from "./member.ts";
import { castIn, vote } from "./question.tsx";
import { SharedWork } from "./shared-work.ts";
import "../style/room.css";

/** Debounces location reports, since scrolling passes through many sections. */
const debounceMs = 2_000;
/** The delay before prefetching the code of the other pages, so that they still open if the server goes down. */
const prefetchDelayMs = 3_000;

// The entry point for participants: the static course site, connected to the room. Slides have nobody to connect.
const presenterKey = sessionStorage.getItem(presenterMark);
if (isPresenting() && presenterKey !== null) startSite(withSlides(siteHost, presenterKey));
else enterRoom(new Member());

function withSlides(host: PageHost, key: string): PageHost {
  const slides = async (slug: string): Promise<string | null> => {
    const path = `/room/slides/${encodeURIComponent(slug)}`;
    return (await room.request<{ readonly markdown: string | null }>("GET", path, { key })).markdown;
  };
  return { ...host, slides };
}

function enterRoom(member: Member): void {
  const work = new SharedWork(member, store);
  const host = inRoom(siteHost, member, work);
  startSite(host, gateOf(member));
  const gameRoot = document.body.appendChild(document.createElement("div"));
  effect(() => {
    const step = member.view.value?.clusterStep;
    const lobby = member.view.value?.isInLobby ? <Lobby /> : null;
    render(step === undefined ? lobby : <WardPage key={step} step={step} roomKey={member.key} />, gameRoot);
  });
  render(
    <RoomBar member={member} work={work} host={host} />,
    document.body.appendChild(document.createElement("div")),
  );
  effect(() => {
    if (member.view.value !== null) work.start();
  });
  addEventListener("online", () => work.wake());
  addEventListener("focus", () => work.wake());
  document.addEventListener("visibilitychange", () => document.hidden || work.wake());
  reportLocations(member);
  holdQuestions(member);
  recordVotes(work);
  if (member.code !== null && member.hasJoined.value) rejoinClass(member);
  setTimeout(prefetch, prefetchDelayMs);
  void member.follow();
  void member.send();
}

function reportLocations(member: Member): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  effect(() => {
    const place = currentLocation.value;
    clearTimeout(timer);
    if (place !== null) timer = setTimeout(() => member.report({ kind: "moved", place }), debounceMs);
  });
}

function holdQuestions(member: Member): void {
  effect(() => {
    const { question: asked, answer = null } = member.view.value ?? {};
    heldQuestions.value = member.held.map(({ lesson, question: cell }) => {
      if (asked?.lesson !== lesson || asked.question !== cell) return { lesson, cell, poll: null };
      const choose = asked.isOpen ? (choice: string) => vote(member, asked, choice) : null;
      return { lesson, cell, poll: { vote: (asked.isOpen ? castIn(asked) : null) ?? answer, choose } };
    });
  });
}

/** A vote is also the learner's answer in the lesson. The lesson's page records it if it is open, and otherwise this does. */
function recordVotes(work: SharedWork): void {
  const record = async (cast: NonNullable<typeof roomVote.value>): Promise<void> => {
    const { lesson, cell: id, choice } = cast;
    const { revision, cells } = await siteHost.lesson(lesson);
    const isOpen = (cell: LessonCell): boolean =>
      cell.id === id && cell.kind !== "code" && !cell.answer?.isSettled;
    if (!cells.some(isOpen)) return;
    const answered = cells.map((cell) =>
      isOpen(cell) ? { ...cell, answer: { choice, isSettled: false } } : cell,
    );
    const { kind } = await siteHost.saveLesson(lesson, { revision, cells: answered });
    return kind === "saved" ? work.changed() : record(cast);
  };
  const queue = new SerialQueue();
  roomVote.subscribe((cast) => {
    if (!cast?.lesson || lessonSlugIn(location.pathname) === cast.lesson) return;
    queue
      .run(async () => record(cast))
      .catch(({ message }: Error) => {
        showInCorner("lab:vote", `Your vote counts, but it could not be saved in your lesson: ${message}`, {
          Close: (close) => close(),
        });
      });
  });
}

/** Scanning the QR code again takes a participant to the class's current position. */
function rejoinClass(member: Member): void {
  const stop = effect(() => {
    const place = member.view.value?.present;
    if (!place) return;
    navigate(locationUrl(place));
    queueMicrotask(() => stop());
  });
}

function prefetch(): void {
  const others = [
    import("../lesson/lesson-page.tsx"),
    import("../exercise/exercise-page.tsx"),
    import("../front/parts.tsx"),
    import("../home/recall-panel.tsx"),
    import("../board/level.tsx"),
    import("../repair/opening.tsx"),
    import("../repair/level-repair.tsx"),
    ...levels.map(async ({ load }) => load()),
  ];
  // Ignore failures here. They are reported when the page in question is opened.
  void Promise.allSettled(others).then(() => performance.mark("prefetched"));
}

/** Shows a placeholder for an exercise until the instructor releases it. */
function gateOf(member: Member): Gate {
  return ({ exercise, children }) => {
    const isOpen = member.mayOpen("exercises", exercise);
    if (isOpen === undefined) return <BarePage />;
    return isOpen ? <>{children}</> : <ClosedExercise slug={exercise} member={member} />;
  };
}

function ClosedExercise({ slug, member }: { readonly slug: string; readonly member: Member }) {
  const host = useHost();
  const { state } = useLoaded(async () => host.course(), "course");
  const exercises: readonly ExerciseSummary[] =
    state.kind === "ready"
      ? [...state.value.lessons.flatMap((lesson) => lesson.exercises), ...state.value.exercises]
      : [];
  const open = exercises.filter((exercise) => member.mayOpen("exercises", exercise.slug) === true);
  const present = member.view.value?.present;
  const isElsewhere = present && present.slug !== slug;
  return (
    <div>
      <Header />
      <main class="closed-exercise">
        <h1>{exercises.find((exercise) => exercise.slug === slug)?.title ?? "This exercise"}</h1>
        <p role="status">
          The instructor has not opened this exercise yet. It will appear here automatically.
        </p>
        <h2>Until then</h2>
        <ul>
          {isElsewhere && (
            <li>
              The class is at <Link to={locationUrl(present)}>{present.title}</Link>.
            </li>
          )}
          {open.map((exercise) => (
            <li key={exercise.slug}>
              Exercise: <Link to={exerciseUrl(exercise.slug)}>{exercise.title}</Link>
            </li>
          ))}
          <li>
            <Link to={homeUrl}>All lessons</Link> are open.
          </li>
        </ul>
      </main>
    </div>
  );
}

/** Returns a function that reports each answered or skipped question of a lesson once. */
function answerReporter(member: Member): (lesson: string, cells: readonly LessonCell[]) => void {
  const reported = new Set<string>();
  return (lesson, cells) => {
    for (const cell of cells) {
      if (cell.kind === "code") continue;
      const about = { lesson, question: cell.id };
      const deed = cell.answer
        ? ({ kind: "answered", ...about, choice: cell.answer.choice } as const)
        : cell.isRevealed && ({ kind: "skipped", ...about } as const);
      const key = `${deed?.kind} ${lesson} ${cell.id}`;
      if (deed === undefined || reported.has(key)) continue;
      reported.add(key);
      member.report(deed);
    }
  };
}

/** Wraps the site's host so that it also reports the participant's activity and syncs their work. */
function inRoom(host: PageHost, member: Member, work: SharedWork): PageHost {
  let reportedRound = 0;
  const reportAnswers = answerReporter(member);
  const thenSync = async <T,>(change: Promise<T>): Promise<T> => {
    const result = await change;
    work.changed();
    return result;
  };
  return {
    ...host,
    isDeckClosed: true,
    async exercise(slug) {
      const exercise = await host.exercise(slug);
      // A failure is reported by the first real check.
      void Promise.allSettled([prepareCheck(slug)]).then(() => performance.mark("check prepared"));
      return exercise;
    },
    async saveLesson(slug, save) {
      reportAnswers(slug, save.cells);
      return thenSync(host.saveLesson(slug, save));
    },
    keepCells: async (slug, cells) => thenSync(host.keepCells(slug, cells)),
    offerCells: async (slug, cells) => thenSync(host.offerCells(slug, cells)),
    settleLesson: async (slug, id) => thenSync(host.settleLesson(slug, id)),
    offerAttempt: async (slug, text) => thenSync(host.offerAttempt(slug, text)),
    settleSolution: async (slug, id) => thenSync(host.settleSolution(slug, id)),
    notebooks: {
      ...host.notebooks,
      create: async (name) => thenSync(host.notebooks.create(name)),
      rename: async (slug, name) => thenSync(host.notebooks.rename(slug, name)),
      duplicate: async (slug, name, cells) => thenSync(host.notebooks.duplicate(slug, name, cells)),
    },
    work: {
      ...host.work,
      save: async () => work.export(host.work),
      open: async (text) => thenSync(host.work.open(text)),
    },
    resetLesson: async (slug) => thenSync(host.resetLesson(slug)),
    noteRecall: async (note) => thenSync(host.noteRecall(note)),
    async saveLevels(results) {
      const opening = results[openingLevel];
      const round = (opening?.repairs?.length ?? 0) + 1;
      if (opening && round !== reportedRound)
        member.report({ kind: "reached", round: (reportedRound = round) });
      return thenSync(host.saveLevels(results));
    },
    saveSolution: async (slug, text, revision) => thenSync(host.saveSolution(slug, text, revision)),
    keepAttempt: async (slug, text) => thenSync(host.keepAttempt(slug, text)),
    async check(slug, options) {
      const { text } = await host.solution(slug);
      const checked = await thenSync(host.check(slug, options));
      const { report } = checked;
      if (report.kind === "judged") {
        const failing = report.cases.find(({ outcome }) => outcome !== "passed")?.name ?? null;
        const { points, of, behavesLike: idea } = report;
        member.report({ kind: "checked", exercise: slug, points, of, failing, idea, text });
      }
      return checked;
    },
    isReferenceClosed: (slug) => member.mayOpen("solutions", slug) !== true,
    async reference(slug) {
      if (untracked(() => member.mayOpen("solutions", slug)) !== true)
        throw new Error("The instructor has not released this solution yet.");
      return host.reference(slug);
    },
  };
}
