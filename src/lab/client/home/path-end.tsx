import { formatCount } from "../../../text/index.ts";
import type { Course } from "../../host/lessons.ts";
import { availablePaths, coursePaths } from "../../shared/paths.ts";
import { Link } from "../ui/controls.tsx";
import { choosePath, chosenPath } from "./chosen-path.ts";
import { afterFinishing, isOpen, nextOn, stepsOn, stepUrl, subjectOf, type Step } from "./next-step.ts";

interface Props {
  readonly course: Course;
  /** The lesson or exercise on this page, whose progress is newer than that in `course`. Absent on the start page. */
  readonly here?: { readonly slug: string; readonly isDone: boolean };
}

/**
 * Marks the end of the chosen path with what it has taught and what comes next. It always appears on the path's last
 * lesson. Once the path is complete, it also appears on the start page, on its last step, and on the step that completed it.
 */
export function PathEnd({ course, here }: Props) {
  if (availablePaths(course.lessons).length === 0) return null;
  const path = chosenPath(course);
  const isHere = (step: Step | undefined): boolean =>
    step !== undefined && subjectOf(step).slug === here?.slug;
  const isLeft = (step: Step): boolean => (isHere(step) ? !here!.isDone : isOpen(step));
  const steps = stepsOn(path, course);
  const left = steps.filter(isLeft);
  const isLastLesson = isHere(steps.findLast(({ kind }) => kind === "lesson"));
  const hasJustCompleted = steps.some((step) => isHere(step) && isOpen(step));
  const isShownIfComplete = !here || isHere(steps.at(-1)) || hasJustCompleted;
  if (!isLastLesson && !(left.length === 0 && isShownIfComplete)) return null;
  const elsewhere = left.filter((step) => !isHere(step));
  const longer = coursePaths[coursePaths.indexOf(path) + 1];
  const next = longer && nextOn(longer, here ? afterFinishing(here.slug, course) : course)?.step;
  return (
    <section class="path-end" aria-labelledby="lab:path-end">
      <h2 id="lab:path-end">
        {left.length === 0
          ? `✓ You have completed the path “${path.time}”`
          : `The path “${path.time}” ends here`}
      </h2>
      <p>
        {left.length === 0 ? "You can now" : "Once you have completed it, you can"} {path.outcome}.{" "}
        {path.onward}
      </p>
      {elsewhere[0] && (
        <p>
          Still to do: <Link to={stepUrl(elsewhere[0])}>{subjectOf(elsewhere[0]).title}</Link>
          {elsewhere.length > 1 && `, and ${formatCount(elsewhere.length - 1, "more step")}`}.
        </p>
      )}
      {left.length === 0 && next && (
        <p onClickCapture={({ target }) => target instanceof HTMLAnchorElement && choosePath(longer)}>
          <Link to={stepUrl(next)} class="button strong">
            Take the path “{longer.time}”: {subjectOf(next).title}
          </Link>
        </p>
      )}
    </section>
  );
}
