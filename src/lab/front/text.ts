import {
  availablePaths,
  corePath,
  totalMinutes,
  formatStudyTime,
  lessonsOnPath,
  wholeCourse,
} from "../shared/paths.ts";
import type { ExerciseSummary, LessonSummary } from "../host/lessons.ts";
import { escapeXml, formatCount, formatList, pluralise } from "../../text/index.ts";

/** The course data shown on the start page. */
export interface CourseFacts {
  /** The target of the main button; null if the learner has finished everything. */
  readonly start: Start | null;
  readonly lessons: readonly TimedLesson[];
}

interface TimedLesson extends Pick<LessonSummary, "slug" | "minutes"> {
  readonly exercises: readonly Pick<ExerciseSummary, "slug" | "minutes" | "isProject" | "isExtra">[];
}

export interface Start {
  readonly address: string;
  /** The button's label. */
  readonly words: string;
  /** The text beside the button. */
  readonly note: string;
  /** Whether the learner has already started, and so needs no introduction to the course. */
  readonly hasBegun: boolean;
}

/** The top of the start page as static HTML, readable before any script has run. */
export const storyHtml = ({
  start,
  lessons,
}: CourseFacts): string => `<div class="pitch">${pitchHtml(start)}</div>
<div class="levels"><div class="level-place" aria-busy="true"><noscript>The game needs JavaScript.</noscript></div></div>
<div>${aboutHtml(lessons)}</div>`;

export const pitchHtml = (start: Start | null): string => `<h1>Learn consensus by breaking it</h1>
<p class="lead">Break a vote, repair it, and invent Paxos in five rounds.</p>
${start ? startHtml(start) : `<p class="start">You have completed all lessons and exercises.</p>`}`;

const startHtml = ({ address, words, note }: Start): string =>
  `<p class="start"><a href="${escapeXml(address)}">${escapeXml(words)}</a>
<small>${escapeXml(note)}</small></p>`;

/** An introduction to the course for first-time visitors. */
export function aboutHtml(all: readonly TimedLesson[]): string {
  const lessons = lessonsOnPath(availablePaths(all).length > 0 ? corePath : wholeCourse, all);
  const exercises = lessons.flatMap((lesson) => lesson.exercises);
  const projects = exercises.filter(({ isProject }) => isProject).length;
  const counts = [
    countOf(lessons.length, "lesson"),
    countOf(exercises.length - projects, "exercise"),
    countOf(projects, "project"),
  ].filter(Boolean);
  return `<ul class="ways">
<li><strong>Break</strong> a protocol in a simulator, with knobs instead of a manual</li>
<li><strong>Verify</strong> it with a model checker that searches every run within bounds</li>
<li><strong>Write</strong> your own, and see the shortest run in which it fails</li>
<li><strong>Run</strong> it on real sockets and disks, and kill its processes</li>
</ul>
<p class="facts-of-course">For engineers and students who read TypeScript. No knowledge of distributed systems is required.
${formatList(counts)} ${pluralise(lessons.length + exercises.length, "takes", "take")} about ${formatStudyTime(totalMinutes(lessons))}. ${lessons.length < all.length ? "Everything else is optional" : "You can stop after any lesson"}.</p>`;
}

const countOf = (count: number, noun: string): string => (count === 0 ? "" : formatCount(count, noun));

/**
 * Instructions for installing the course locally.
 *
 * @param source - The URL of the course's repository, if known.
 */
const installHtml = (source: string | null): string => `<section id="run-it-yourself">
<h2>Run it yourself</h2>
<p>On your own machine, you also get type checking and completion as you write, and a kernel for JupyterLab and VS Code. ${
  source === null
    ? "You need Node 26 or later. In the source folder, run:"
    : "You need Node 26 or later, and git:"
}</p>
<pre><code>${source === null ? "" : `git clone ${escapeXml(source)} paxoslab\ncd paxoslab\n`}npm start</code></pre>
</section>`;

const teachingHtml = (folder: string, gameUrl: string): string => `<section id="instructors">
<h2>For instructors</h2>
<p>In a workshop, participants open a URL and have nothing to install. You see who needs help, and everybody answers before anybody sees the run. A judge grades a class’s solutions, and shows a failing run for each incorrect one. In ${folder}:</p>
<pre><code>npx paxoslab workshop --plan 90-minutes
npx paxoslab grade submissions --exercise acceptor</code></pre>
<p>With <code>--plan 20-minutes</code>, each phone in the room plays a Paxos node. <a href="${escapeXml(gameUrl)}">Play a node yourself</a>, with bots as the others.</p>
</section>`;

/** The closing sections and navigation links of the static site's start page. */
export const siteParts = {
  afterword: (source: string | null, gameUrl: string): string =>
    `${installHtml(source)}\n${teachingHtml("the same folder", gameUrl)}`,
  links: `<a href="#lab:lessons">Lessons</a> <a href="#run-it-yourself">Run it yourself</a>
<a href="#instructors">For instructors</a>`,
};

/** The closing sections and navigation links of the lab's start page, whose user has already installed the course. */
export const labParts = {
  afterword: (_source: string | null, gameUrl: string): string => teachingHtml("the course folder", gameUrl),
  links: `<a href="#lab:lessons">Lessons</a> <a href="#instructors">For instructors</a>`,
};
