import { describe, expect, test } from "vitest";
import { slugger, titlesIn } from "../../../../src/kernel/ipynb/browser.ts";
import { deckOf } from "../../../../src/lab/shared/deck/deck.ts";
import { slideColumns } from "../../../../src/lab/shared/deck/fold.ts";
import { findSlide, isPicture, shownOn } from "../../../../src/lab/shared/deck/slide.ts";
import { taskOf } from "../../../../src/lab/shared/tasks.ts";
import { coursePlan, planNames } from "../../../workshop/course.ts";
import { courseDeck, writtenSlugs } from "./course-decks.ts";

describe.each(writtenSlugs)("the written deck of %s", async (slug) => {
  const { cells, anchors, digests, slides } = await courseDeck(slug);
  const written = slides.flatMap((slide) =>
    slide.content.kind === "written" ? { ...slide, ...slide.content } : [],
  );

  test("was written for today's cells", () => {
    const stale = anchors.flatMap(({ cell, digest, slides: own }) =>
      digest === digests.get(cell)
        ? []
        : { reread: own.map(({ headline }) => headline), anchor: `<!-- ${cell} ${digests.get(cell)} -->` },
    );
    expect(
      stale,
      "These slides' cells have changed. Reread them, and give each anchor its new digest.",
    ).toEqual([]);
  });

  test("refers only to cells, figures and letters that exist", () => {
    expect(written.flatMap(({ parts }) => parts.filter(({ kind }) => kind === "problem"))).toEqual([]);
  });

  test("keeps the lesson's order", () => {
    const ids = anchors.map(({ cell }) => cell);
    expect(ids).toEqual(cells.map(({ id }) => id).filter((id) => ids.includes(id)));
  });

  test("has at most one picture and three points on a slide", () => {
    const isCrowded = ({ parts }: (typeof written)[number]) =>
      parts.filter(isPicture).length > 1 || parts.filter(({ kind }) => kind === "item").length > 3;
    expect(written.filter(isCrowded).map(({ headline }) => headline)).toEqual([]);
  });

  test("quotes no line of a listing that would have to be folded", () => {
    const lines = written
      .flatMap(({ parts }) => parts.flatMap((part) => (part.kind === "lines" ? part.excerpts : [])))
      .flatMap((excerpt) => excerpt.lines.flatMap(({ code }) => code ?? []));
    expect(lines.filter(({ length }) => length > slideColumns)).toEqual([]);
  });

  test("asks every question of the lesson once, on a slide that PageDown reaches unless its section is optional", () => {
    const questions = cells.filter((cell) => cell.kind !== "code" && cell.rightChoice !== undefined);
    const polls = slides.filter((slide) => shownOn(slide, "poll"));
    expect(polls.map((slide) => shownOn(slide, "poll")!.cell).sort()).toEqual(
      questions.map(({ id }) => id).sort(),
    );
    expect(
      polls.filter(({ isHidden, headings }) => isHidden && !headings[1]!.startsWith("optional")),
    ).toEqual([]);
  });

  test("has cues that reach its first poll within ten minutes, and its end within fifty", () => {
    const minuteOf = ({ notes }: (typeof written)[number]) =>
      Number(/^> Minute (\d+)/.exec(notes[0] ?? "")?.[1]);
    const minutes = written.map(minuteOf).filter(Number.isFinite);
    expect(minutes).toEqual(minutes.toSorted((a, b) => a - b));
    expect(minuteOf(written.find((slide) => shownOn(slide, "poll"))!)).toBeLessThanOrEqual(10);
    expect(minuteOf(written.at(-1)!)).toBeOneOf([46, 47, 48, 49]);
  });

  test("opens at a slide for every heading, and for every link to a slide that the lesson has without it", () => {
    const slugFor = slugger();
    const headings = cells.flatMap((cell) =>
      cell.kind === "code" ? [] : titlesIn(cell.source).map(({ title }) => slugFor(title)),
    );
    const ids = deckOf(cells).map(({ id }) => id);
    expect([...headings, ...ids].filter((anchor) => findSlide(slides, anchor) === -1)).toEqual([]);
  });
});

describe.each(planNames)("the plan %s", async (name) => {
  const { steps } = await coursePlan(name);
  /** What the slides of each step show, if its lesson has a written deck. */
  const shown = await Promise.all(
    steps.map(async ({ place }) => {
      if (place?.kind !== "lesson" || !writtenSlugs.includes(place.slug) || place.section === "") return null;
      const { cells, slides } = await courseDeck(place.slug);
      const own = slides.filter(({ headings }) => headings.includes(place.section));
      const parts = own.flatMap(({ content }) => (content.kind === "written" ? content.parts : []));
      const isAsked = (id: string) =>
        cells.some((cell) => cell.id === id && (taskOf(cell) ?? (cell.kind === "code" && cell.isExercise)));
      return { own, parts, asked: parts.filter((part) => "cell" in part && isAsked(part.cell)).length };
    }),
  );

  test("has written slides for each section, and names the poll that is among them", () => {
    expect(shown.some((step) => step !== null)).toBe(true);
    for (const [index, { title, question }] of steps.entries()) {
      if (shown[index] === null) continue;
      const { own, parts } = shown[index]!;
      expect(
        own.map(({ content }) => content.kind),
        title,
      ).toContain("written");
      expect(parts.find((part) => part.kind === "poll")?.cell ?? null, title).toBe(question);
    }
  });

  test("asks or sets something at least every fifteen minutes", () => {
    // A step's questions are taken to be spread evenly over it. A break, a game or an exercise has no stretch of listening.
    let [listened, longest] = [0, 0];
    for (const [index, { minutes, place, question, own }] of steps.entries()) {
      const isLecture = place?.kind === "lesson" && !place.section.startsWith("exercise");
      const count = isLecture ? (shown[index]?.asked ?? Number(question !== null)) : Infinity;
      const stretch = minutes / (count + 1);
      longest = Math.max(longest, listened + stretch);
      // A plan's own question comes after the step's slides.
      listened = own === null ? stretch + (count === 0 ? listened : 0) : 0;
    }
    expect(longest).toBeLessThanOrEqual(15);
  });
});
