/** The course's title, homework and deadlines, for the start page. */
import { catalogue, catalogued } from "../judge/core/index.ts";
import { escapeHtml } from "../text/index.ts";
import type { Course } from "../grader/course/course.ts";
import { Deadline } from "../grader/course/deadline.ts";
import { parseTimestamp } from "../grader/course/times.ts";
import { exercisePath } from "./address.ts";

export interface CoursePlan {
  readonly title: string | null;
  readonly assignments: readonly Assignment[];
}

/** Exercises that are due together. */
interface Assignment {
  /** Empty for exercises that have a deadline but belong to no homework. */
  readonly name: string;
  readonly exercises: readonly string[];
  readonly due: string | undefined;
}

export function planOf(course: Course): CoursePlan {
  const { title, homework, deadlines } = course;
  // A deadline for all exercises is only a default for the homework, if there is any.
  const isDefault = homework.length > 0 && deadlines.size === catalogue.length;
  const others = [...deadlines.keys()].filter(
    (slug) => !isDefault && !homework.some(({ exercises }) => exercises.includes(slug)),
  );
  const assignments = [...homework, { name: "", exercises: others }].flatMap(({ name, exercises: all }) =>
    [...Map.groupBy(all, (slug) => dueText(slug, course))].map(([due, exercises]) => ({
      name,
      exercises,
      due,
    })),
  );
  return { title, assignments };
}

/** A deadline that this machine cannot interpret is shown as the instructor wrote it. */
function dueText(slug: string, course: Course): string | undefined {
  const written = course.deadlines.get(slug) ?? "";
  const moment = parseTimestamp(written, {
    zone: course.timeZone ?? "",
    ofDay: "23:59:59",
    order: course.dates,
  });
  return moment === null && written !== "" ? written : Deadline.of(slug, course)?.toString();
}

/** Empty if the course has nothing to show. */
export function planHtml(plan: CoursePlan | undefined, base: string): string {
  if (plan === undefined || (plan.title === null && plan.assignments.length === 0)) return "";
  const link = (slug: string): string =>
    `<a href="${base}${exercisePath(slug)}">${escapeHtml(catalogued(slug).title)}</a>`;
  const rows = plan.assignments.map(
    ({ name, exercises, due }) => `<li><strong>${escapeHtml(name)}</strong>
<span>${exercises.length === catalogue.length ? "All exercises" : exercises.map(link).join(" · ")}</span>
<span class="due">${due === undefined ? "no deadline" : `due ${escapeHtml(due)}`}</span></li>`,
  );
  const list = rows.length === 0 ? "" : `<ul aria-label="Homework">${rows.join("\n")}</ul>`;
  return `<section class="course-plan"><h2>${escapeHtml(plan.title ?? "Homework")}</h2>${list}</section>`;
}
