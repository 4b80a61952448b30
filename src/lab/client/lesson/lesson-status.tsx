import type { ReadonlySignal } from "@preact/signals";
import type { Heading } from "../../../kernel/ipynb/browser.ts";
import { formatCount } from "../../../text/index.ts";
import { countedSections, isFinished } from "../../shared/sections.ts";
import { describeOpen, type Section } from "./sections.ts";

interface Props {
  readonly sections: ReadonlySignal<readonly Section[]>;
  readonly headings: readonly Heading[];
}

/** Ends a lesson by saying that it is complete, and by linking to the first open task of each section. */
export function LessonStatus({ sections, headings }: Props) {
  const counted = countedSections(sections.value);
  if (!counted.some(({ hasTasks }) => hasTasks)) return null;
  const open = counted.filter((section) => !isFinished(section));
  const listed = counted.filter((section) => describeOpen(section) !== null);
  const added = counted.flatMap(({ newTasks }) => newTasks).length;
  const titleOf = ({ slug }: Section): string =>
    headings.find((heading) => heading.slug === slug && heading.level === 2)?.title ?? "Introduction";
  return (
    <section class="lesson-status" data-complete={open.length === 0} aria-labelledby="lab:status">
      <h2 id="lab:status">
        {open.length === 0
          ? `✓ You have completed this lesson${added > 0 ? `, which has since gained ${formatCount(added, "task")}` : ""}`
          : `${formatCount(open.length, "section")} to go`}
      </h2>
      {listed.length > 0 && (
        <ul>
          {listed.map((section) => (
            <li key={section.slug}>
              <a href={`#cell:${(section.remaining[0] ?? section.newTasks[0] ?? section.cells[0]!).id}`}>
                {titleOf(section)}
              </a>{" "}
              <small>{describeOpen(section)}</small>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
