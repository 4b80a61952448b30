/** Tells the learner what an update has changed in their copy of a lesson, with a link to everything that it names. */

import { isLearnersId, withIds, type Notebook } from "../../kernel/ipynb/browser.ts";
import type { Change, ChangeLink } from "../host/lessons.ts";
import { learnerState, lessonCells, type IdentifiedCell } from "./cells.ts";
import { describeLesson, plainTitle } from "./course-texts.ts";
import { earlierWorkId } from "./earlier-work.ts";
import type { MigrationTarget, Origin } from "./moved.ts";
import type { Placement } from "./placement.ts";
import type { newMaterial } from "./progress.ts";
import { sectionTitleAt } from "./sections.ts";
import { isAnswered } from "./tasks.ts";
import { latestCopy } from "./storage/paths.ts";

interface Outcome extends Omit<Placement, "cells"> {
  /** Null if the learner had no copy of this lesson. */
  readonly before: Notebook | null;
  readonly after: Notebook;
  /** The ids of the lesson's cells that the learner had, here or in the lessons that they came from. */
  readonly had: ReadonlySet<string>;
  readonly added: ReturnType<typeof newMaterial>;
  /** The ids of the cells that have moved to other lessons. */
  readonly outgoing: ReadonlySet<string>;
  readonly targets: readonly MigrationTarget[];
  /** The lessons from which work has moved here. */
  readonly origins: readonly Origin[];
}

export function listChanges(outcome: Outcome): readonly Change[] {
  const { before, after, had, outgoing, targets, origins, replaced, displaced } = outcome;
  const [old, cells] = [withIds(before?.cells ?? []), withIds(after.cells)];
  const { sections, tasks, listings, passages } = outcome.added;
  const askedAgain = lessonCells(after)
    .filter((cell) => cell.kind !== "code" && cell.answer?.isSettled === true && !isAnswered(cell))
    .map(({ id }) => id);
  const remaining = new Set([...outgoing, ...had]);
  const lost = old.filter((cell) => hasAnswers(cell) && !remaining.has(cell.id)).map(({ id }) => id);
  const destinations = targets.filter(({ lesson, copy }) =>
    [...lesson.notebook.cells, ...(copy?.cells ?? [])].some(({ id = "" }) => outgoing.has(id)),
  );
  const changes: readonly Change[] = [
    { text: "New sections:", links: linksTo(sections, cells) },
    { text: "New tasks:", links: linksTo(tasks, cells) },
    { text: "New program listings:", links: linksTo(listings, cells) },
    { text: "New or rewritten passages and figures:", links: linksTo(passages, cells) },
    { text: "Questions that have new choices, and are asked again:", links: linksTo(askedAgain, cells) },
    {
      text: "Edited cells that now have the course’s version, with yours below:",
      links: linksTo(replaced, cells),
    },
    {
      text: "Edited cells that now have the course’s version, with yours at the end of the lesson:",
      links: linksTo(
        displaced.filter((id) => !isLearnersId(id)),
        cells,
      ),
    },
    {
      text: "Your cells that no longer fit, or whose passage is gone:",
      links: displaced.length > 0 ? [{ title: "Your work on earlier versions", cell: earlierWorkId }] : [],
    },
    { text: "Some of your work has moved to:", links: destinations.map(linkToLesson) },
    { text: "Some of your work has moved here from:", links: origins.map(linkToOrigin) },
    {
      text: "Your answers to questions and games that are gone:",
      links: linksTo(lost, old).map((link) => ({ ...link, copy: latestCopy })),
    },
    {
      text: "Everything as you left it:",
      links: before ? [{ title: "Your copy from before the update", copy: latestCopy }] : [],
    },
  ];
  return changes.filter(({ links }) => links.length > 0);
}

/** The changes as plain text. */
export const describeChanges = (changes: readonly Change[]): string =>
  [
    "This lesson has been updated.",
    ...changes.map(({ text, links }) => `${text} ${links.map(({ title }) => title).join(" · ")}`),
  ].join("\n");

function hasAnswers(cell: IdentifiedCell): boolean {
  const { answer, gameAnswers } = learnerState(cell);
  return answer !== undefined || gameAnswers !== undefined;
}

/** One link for each section, which leads to the first of these cells in it. */
function linksTo(ids: readonly string[], cells: readonly IdentifiedCell[]): readonly ChangeLink[] {
  const links = cells.flatMap(({ id }, index) =>
    ids.includes(id) ? [{ title: plainTitle(sectionTitleAt(cells, index)), cell: id }] : [],
  );
  return links.filter(({ title }, index) => title !== links[index - 1]?.title);
}

const linkToLesson = ({ slug, lesson }: Pick<MigrationTarget, "slug" | "lesson">): ChangeLink => ({
  title: describeLesson(lesson.notebook, slug).title,
  lesson: slug,
});

/** A lesson that has been removed has no page, so its link opens the learner's copy. */
const linkToOrigin = ({ slug, lesson, copy }: Origin): ChangeLink =>
  lesson ? linkToLesson({ slug, lesson }) : { title: describeLesson(copy, slug).title, copy: slug };
