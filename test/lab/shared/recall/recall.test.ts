import * as fc from "fast-check";
import { describe, expect, it, test } from "vitest";
import type { Day, ReviewQuestion } from "../../../../src/lab/host/lessons.ts";
import {
  afterAnswer,
  intervalDays,
  dueOn,
  dayAfter,
  dayOf,
  daysBetween,
  emptyHistory,
  recordEvent,
  type ReviewHistory,
} from "../../../../src/lab/shared/review-history.ts";
import { maxPerDay, planReview, type StudiedLesson } from "../../../../src/lab/shared/recall.ts";
import { always } from "../../../support/always.ts";

const firstDay: Day = "2026-07-01";
const days = fc.integer({ min: 0, max: 4000 }).map((after) => dayAfter(firstDay, after));

describe("dayOf", () => {
  it("starts a new day at 4 a.m.", () => {
    expect(dayOf(new Date(2026, 7, 1, 3, 59))).toBe("2026-07-31");
    expect(dayOf(new Date(2026, 7, 1, 4, 0))).toBe("2026-08-01");
    expect(dayOf(new Date(2027, 0, 1, 0, 30))).toBe("2026-12-31");
  });

  it("follows calendar days across daylight saving changes", async () => {
    const hours = fc.integer({ min: 0, max: 24 * 800 });
    await always(
      fc.property(hours, (hour) => {
        const [now, later] = [0, 24].map((more) => new Date(2026, 0, 1, hour + more, 30));
        expect(daysBetween(dayOf(now!), dayOf(later!))).toBe(1);
      }),
    );
  });
});

describe("afterAnswer", () => {
  const boxed = fc.record({ box: fc.nat(intervalDays.length - 1), on: days });

  it("lengthens the review interval after a correct answer, and resets it after a wrong one", async () => {
    await always(
      fc.property(boxed, (before) => {
        const today = dueOn(before);
        const [right, wrong] = [true, false].map((isRight) => afterAnswer(before, isRight, today));
        const distance = daysBetween(before.on, today);
        expect(daysBetween(today, dueOn(right!))).toBeGreaterThan(
          distance === intervalDays.at(-1) ? 0 : distance,
        );
        expect(dueOn(wrong!)).toBe(dayAfter(today, 1));
      }),
    );
  });

  it("counts only the first answer of a day", () => {
    const first = afterAnswer(undefined, false, firstDay);
    expect(afterAnswer(first, true, firstDay)).toEqual(first);
  });
});

/** A lesson with questions that were settled on a day. */
function lesson(slug: string, count: number, settledOn: Day): StudiedLesson {
  const question = { text: "Who?", choices: ["Kurla", "Bandra"], right: 0, explanation: "**Kurla.**" };
  const cells = Array.from({ length: count }, (_, nth) => `q${nth}`);
  return {
    names: [slug],
    questions: cells.map((cell) => ({ lesson: slug, cell, title: slug, section: "Votes", question })),
    answers: new Map(cells.map((cell) => [cell, { choice: "Bandra", isSettled: true, settledOn }])),
  };
}

const today: Day = "2026-10-01";

/** Lessons of today and of the weeks before. */
const lessons = fc
  .array(fc.tuple(fc.integer({ min: 1, max: 6 }), fc.nat(60)), { maxLength: 8 })
  .map((all) => all.map(([count, age], nth) => lesson(`lesson ${nth}`, count, dayAfter(today, -age))));

const names = (questions: readonly ReviewQuestion[]): readonly string[] => questions.map(({ name }) => name);

describe("planReview", () => {
  it("asks a question whose choices have been reworded since it was answered", () => {
    const studied = lesson("duels", 1, firstDay);
    const answers = new Map([["q0", { choice: "the ward Bandra", isSettled: true, settledOn: firstDay }]]);
    const dueWith = (formerChoices: Record<string, string>) => {
      const questions = studied.questions.map((question) => ({ ...question, formerChoices }));
      return names(planReview(today, [{ ...studied, questions, answers }], emptyHistory).questions);
    };
    expect(dueWith({ "the ward Bandra": "Bandra" })).toEqual(["duels/q0"]);
    expect(dueWith({})).toEqual([]);
  });

  it("asks nothing on the day of the lesson, and something on the next", () => {
    const studied = [lesson("duels", 2, firstDay)];
    const { questions, next } = planReview(firstDay, studied, emptyHistory);
    expect(questions).toEqual([]);
    expect(next).toEqual({ day: "2026-07-02", titles: ["duels", "duels"] });
    expect(names(planReview("2026-07-02", studied, emptyHistory).questions)).toEqual([
      "duels/q0",
      "duels/q1",
    ]);
  });

  it("picks at most maxPerDay questions, from as many lessons as possible", async () => {
    await always(
      fc.property(lessons, (studied) => {
        const { questions } = planReview(today, studied, emptyHistory);
        const due = studied.filter(({ answers }) => [...answers.values()][0]!.settledOn! < today);
        const all = due.reduce((sum, one) => sum + one.questions.length, 0);
        expect(questions).toHaveLength(Math.min(maxPerDay, all));
        expect(new Set(questions.map((one) => one.lesson)).size).toBe(Math.min(maxPerDay, due.length));
      }),
    );
  });

  it("puts the most overdue question first", () => {
    const studied = [lesson("new", 3, "2026-07-20"), lesson("old", 1, "2026-07-02")];
    const { questions } = planReview("2026-08-20", studied, emptyHistory);
    expect(names(questions)).toEqual(["old/q0", "new/q0", "new/q1", "new/q2"]);
  });

  it("returns the remaining questions, and none once all are answered or dismissed", async () => {
    await always(
      fc.property(lessons, fc.array(fc.boolean()), (studied, answers) => {
        const { questions } = planReview(today, studied, emptyHistory);
        let memory: ReviewHistory = emptyHistory;
        for (const [nth, { name }] of questions.entries()) {
          const isRight = answers[nth] ?? true;
          memory = recordEvent(memory, { kind: "answered", day: today, name, isRight });
          const left = planReview(today, studied, memory).questions;
          expect(left).toHaveLength(questions.length - nth - 1);
          expect(names(left)).not.toContain(name);
        }
        const putAway = recordEvent(emptyHistory, { kind: "put away", day: today });
        expect(planReview(today, studied, putAway).questions).toEqual([]);
        expect(planReview(dayAfter(today, 1), studied, putAway).questions.length).toBeGreaterThanOrEqual(
          questions.length,
        );
      }),
    );
  });

  it("returns the next day on which a question is due", async () => {
    await always(
      fc.property(lessons, (studied) => {
        let memory = emptyHistory;
        for (const { name } of planReview(today, studied, memory).questions)
          memory = recordEvent(memory, { kind: "answered", day: today, name, isRight: true });
        const { next } = planReview(today, studied, memory);
        expect(next === null).toBe(studied.length === 0);
        if (next === null) return;
        for (let day = dayAfter(today, 1); day < next.day; day = dayAfter(day, 1))
          expect(planReview(day, studied, memory).questions).toEqual([]);
        expect(planReview(next.day, studied, memory).questions.map(({ title }) => title)).toEqual(
          next.titles,
        );
      }),
    );
  });
});

test("a year of reviews within the daily limit moves every question to box 4 or higher", () => {
  const studied = Array.from({ length: 23 }, (_, nth) => lesson(`${nth}`, 3, dayAfter(firstDay, 3 * nth)));
  let memory = emptyHistory;
  const asked: number[] = [];
  for (let after = 0; after < 365; after++) {
    const today = dayAfter(firstDay, after);
    const begun = studied.filter((_, nth) => 3 * nth <= after);
    const { questions } = planReview(today, begun, memory);
    asked.push(questions.length);
    for (const { name } of questions)
      memory = recordEvent(memory, { kind: "answered", day: today, name, isRight: true });
  }
  expect(Math.max(...asked)).toBeLessThanOrEqual(maxPerDay);
  expect(Math.min(...Object.values(memory.questions).map(({ box }) => box))).toBeGreaterThanOrEqual(4);
  expect(asked.slice(-90).filter((count) => count === 0).length).toBeGreaterThan(30);
});

describe("planReview after a change to the course or the clock", () => {
  const studied = lesson("duels", 1, firstDay);
  const later: Day = "2026-09-01";

  it("leaves out questions whose choice is gone, and those that were not settled", () => {
    const with_ = (answer: object): StudiedLesson => ({
      ...studied,
      answers: new Map([["q0", { choice: "Bandra", isSettled: true, ...answer }]]),
    });
    expect(planReview(later, [with_({ choice: "Worli" })], emptyHistory).questions).toEqual([]);
    expect(planReview(later, [with_({ isSettled: false })], emptyHistory).questions).toEqual([]);
    // Answers of earlier versions of the page have no day.
    expect(planReview(later, [with_({})], emptyHistory).questions).toHaveLength(1);
  });

  it("keeps the history of a question that moved from another lesson", () => {
    const memory = recordEvent(emptyHistory, {
      kind: "answered",
      day: "2026-08-31",
      name: "rivals/q0",
      isRight: true,
    });
    const moved = { ...studied, names: ["duels", "rivals"] };
    expect(planReview(later, [moved], memory).questions).toEqual([]);
    expect(names(planReview("2026-09-03", [moved], memory).questions)).toEqual(["rivals/q0"]);
  });

  it("asks a question again if its last answer is dated in the future", () => {
    const memory = recordEvent(emptyHistory, {
      kind: "answered",
      day: "2031-01-01",
      name: "duels/q0",
      isRight: true,
    });
    expect(planReview(later, [studied], memory).questions).toHaveLength(1);
    const now = recordEvent(memory, { kind: "answered", day: later, name: "duels/q0", isRight: true });
    expect(planReview(later, [studied], now).questions).toEqual([]);
  });
});
