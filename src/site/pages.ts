/** The HTML pages of a site. */
import { licenceLinks } from "../lab/host/licence-files.ts";
import { escapeHtml } from "../text/index.ts";
import { exercisePath, lessonPath, type SiteAddress } from "./address.ts";
import type { SiteCourse, SiteLesson } from "./course.ts";
import { type SitePage, exerciseList, extraPractice, exerciseText, header, lessonText } from "./text.ts";
import { planHtml } from "./plan.ts";
import { formerNames } from "../lab/shared/former-names.ts";
import { inReadingOrder, lessonNumber, partsOf } from "../lab/shared/paths.ts";
import { siteParts, storyHtml } from "../lab/front/text.ts";

export function pagesOf(course: SiteCourse, address: SiteAddress): readonly SitePage[] {
  const { base } = address;
  const names = course.lessons.map((lesson) => [lesson.slug, lesson] as const);
  return [
    frontPage(course, address),
    {
      path: "evening/",
      title: "Play a node · Paxos Lab",
      description: "Play one node of Paxos: without rules, with three rules, and with a liar.",
      text: () => `<div class="home">${header(base, "")}<main><h1>Play a node</h1></main></div>`,
    },
    {
      path: "notebook/",
      title: "Your notebook · Paxos Lab",
      description: "A notebook of your own, which is stored in your browser.",
      part: "lesson" as const,
      data: ["course.json"],
      text: () => `<div class="home">${header(base, "")}<main><h1>Your notebook</h1></main></div>`,
    },
    // Old links use the lessons' former slugs, and a static host cannot redirect, so those get pages too.
    ...[...names, ...formerNames(course.lessons)].map(([name, lesson]) => ({
      path: lessonPath(name),
      title: `${lesson.title} · Paxos Lab`,
      description: lesson.summary ?? lesson.title,
      part: "lesson" as const,
      data: ["course.json", `notebooks/${lesson.slug}.ipynb`, `notebooks/${lesson.slug}.hinglish.json`],
      text: () => lessonText(lesson, course, base),
    })),
    ...course.exercises.map((exercise) => ({
      path: exercisePath(exercise.slug),
      title: `${exercise.title} · Paxos Lab`,
      description: `An exercise in TypeScript: ${exercise.task}.`,
      part: "exercise" as const,
      text: () => exerciseText(exercise, course, base),
    })),
  ];
}

function lessonList({ lessons, exercises }: SiteCourse, base: string): string {
  const row = ({ slug, title, summary, minutes }: SiteLesson): string => {
    const own = exercises.filter(({ lesson, isExtra }) => lesson === slug && !isExtra);
    return `<li><a href="${base}${lessonPath(slug)}"><span class="number" aria-hidden="true">${lessonNumber(slug)}</span>
<span class="about"><span class="title">${escapeHtml(title)}</span><span class="summary">${escapeHtml(summary ?? "")}</span></span>
<span class="facts"><span>${minutes} min</span></span></a>${exerciseList(own, base)}</li>`;
  };
  const parts = partsOf(lessons).map((part) => {
    const heading = part.title === null ? "" : `<h3>${part.title}</h3>`;
    return `<div class="part">${heading}<ol class="lessons">${part.lessons.map(row).join("\n")}</ol></div>`;
  });
  return `<section><h2 id="lab:lessons">Lessons</h2>${parts.join("\n")}</section>
<section class="extra-practice">${extraPractice(exercises, base)}</section>`;
}

/** The 404 page. */
export const notFoundPage = (course: SiteCourse, base: string): SitePage => ({
  path: "404.html",
  title: "Page not found · Paxos Lab",
  description: "The course has no page at this address.",
  text: () => `<div class="home">${header(base, "")}<main><h1>Page not found</h1>
<p>Choose a lesson below, or <a href="${base}#lab:lessons">search the course</a>.</p>${lessonList(course, base)}</main></div>`,
});

/** The start page, with the interactive demo and the list of lessons and exercises. */
function frontPage(course: SiteCourse, { base, source }: SiteAddress): SitePage {
  const { lessons, exercises } = course;
  const [first] = inReadingOrder(lessons);
  const start = first
    ? {
        address: base + lessonPath(first.slug),
        words: "Start the first lesson",
        note: `${first.minutes} minutes, nothing to install`,
        hasBegun: false,
      }
    : null;
  const timed = lessons.map(({ slug, minutes }) => ({
    slug,
    minutes,
    exercises: exercises.filter(({ lesson }) => lesson === slug),
  }));
  return {
    path: "",
    title: course.plan?.title ?? "Paxos Lab",
    description:
      "Learn distributed consensus by breaking it: lessons and exercises in TypeScript that run in your browser.",
    part: "start",
    data: ["course.json"],
    text: () => `<div class="home">${header(base, "", `<nav aria-label="Sections of this page">${siteParts.links}</nav>`)}<main>
${planHtml(course.plan, base)}<section>${storyHtml({ start, lessons: timed })}</section>
${lessonList(course, base)}
${exerciseList(
  exercises.filter(({ judge }) => judge !== undefined),
  base,
)}
<div class="afterword">${siteParts.afterword(source, `${base}evening/`)}</div>
<footer class="colophon"><p>${licenceLinks(base)}</p></footer>
</main></div>`,
  };
}
