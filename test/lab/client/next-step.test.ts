import { expect, test } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";
import { nextOn, startOn, stepAfter, subjectOf } from "../../../src/lab/client/home/next-step.ts";
import type { ExerciseSummary, LessonSummary } from "../../../src/lab/host/lessons.ts";
import { corePath, coursePaths, wholeCourse, type CoursePath } from "../../../src/lab/shared/paths.ts";
import { written } from "../../lessons/lessons.ts";

/** What has become of a lesson of ten sections, or of an exercise, and on which evening of July. */
type Work = "done" | "half" | "a look" | "untouched";
type Done = readonly [work: Work, evening?: number];

const lesson = (slug: string, [work, evening]: Done, exercises: readonly ExerciseSummary[] = []) => {
  const actions = { done: 30, half: 12, "a look": 1, untouched: 0 }[work];
  const sectionsDone = { done: 10, half: 4, "a look": 1, untouched: 0 }[work];
  const place = { sections: 10, sectionsDone, section: sectionsDone + 1, minutesLeft: 12.3 };
  const progress = work === "untouched" ? null : { ...place, actions, workedAt: on(evening) };
  return { slug, title: slug, summary: null, minutes: 30, progress, exercises };
};

const exercise = (slug: string, [work, evening]: Done): ExerciseSummary => {
  const state = work === "done" ? "passed" : work === "untouched" ? "untouched" : "tried";
  return { slug, title: slug, minutes: 20, state, workedAt: on(evening) };
};

const on = (evening?: number): string | null =>
  evening === undefined ? null : `2026-07-0${evening}T20:00:00Z`;

function nextSlug(lessons: readonly LessonSummary[], path: CoursePath = wholeCourse): string | undefined {
  const next = nextOn(path, { lessons, exercises: [] });
  if (next === null) return undefined;
  const { step, isBeyond } = next;
  const { slug } = step.kind === "lesson" ? step.lesson : step.exercise;
  return isBeyond ? `${slug}, beyond the path` : slug;
}

/** A vote with the exercise `quorum`, Paxos with the exercise `acceptor`, and duels. */
const course = (vote: Done, quorum: Done, paxos: Done, acceptor: Done, duels: Done) => [
  lesson("vote", vote, [exercise("quorum", quorum)]),
  lesson("paxos", paxos, [exercise("acceptor", acceptor)]),
  lesson("duels", duels),
];
const no: Done = ["untouched"];

test.each<readonly [string, ReturnType<typeof course>, string]>([
  ["a new learner begins with the first lesson", course(no, no, no, no, no), "vote"],
  ["a learner who began in the middle continues there", course(no, no, ["half", 1], no, no), "paxos"],
  [
    "a lesson that was barely started is preferred to untouched ones",
    course(no, no, ["a look", 1], no, no),
    "paxos",
  ],
  ["a look at another lesson changes nothing", course(no, no, ["half", 1], no, ["a look", 2]), "paxos"],
  ["resumes the more recent of two half-done lessons", course(["half", 2], no, ["half", 1], no, no), "vote"],
  ["after a lesson comes its exercise", course(["done", 1], no, no, no, no), "quorum"],
  ["an exercise that was tried comes again", course(["done", 1], ["half", 1], no, no, no), "quorum"],
  [
    "who has begun the next lesson wants no exercise",
    course(["done", 1], no, ["a look", 2], no, no),
    "paxos",
  ],
  ["an exercise leads back to its half-done lesson", course(no, no, ["half", 1], ["done", 2], no), "paxos"],
  [
    "an exercise leads back to another half-done lesson",
    course(["half", 1], no, no, ["done", 2], no),
    "vote",
  ],
  ["an exercise leads to its own lesson if that is unread", course(no, no, no, ["done", 2], no), "paxos"],
  [
    "an abandoned exercise is not suggested immediately",
    course(["done", 1], ["half", 1], ["done", 2], no, no),
    "acceptor",
  ],
  [
    "skipped steps are suggested at the end",
    course(["done", 1], no, ["done", 2], ["done", 2], ["done", 3]),
    "quorum",
  ],
  ["copies without times count in order", course(["half"], no, ["half"], no, no), "paxos"],
])("nextOn: %s", (_, lessons, next) => {
  expect(nextSlug(lessons)).toBe(next);
});

test("nextOn follows a path's steps and then continues with the course", () => {
  const path = { ...coursePaths[0]!, steps: ["paxos", "acceptor"] };
  expect(nextSlug(course(["done", 1], no, no, no, no), path)).toBe("paxos");
  expect(nextSlug(course(["half", 1], no, ["done", 2], no, no), path)).toBe("acceptor");
  expect(nextSlug(course(no, no, ["done", 2], ["done", 2], no), path)).toBe("duels, beyond the path");
});

test("nextOn skips a lesson that cannot be opened", () => {
  const [vote, ...others] = course(no, no, no, no, no);
  expect(nextSlug([{ ...vote!, exercises: [], problem: "It is a folder." }, ...others])).toBe("paxos");
});

test("nextOn returns no step once the course is complete", () => {
  const done: Done = ["done", 1];
  expect(nextSlug(course(done, done, done, done, done))).toBeUndefined();
});

test("nextOn skips extra practice", () => {
  const extra = { ...exercise("extra", no), isExtra: true } as const;
  const lessons = (last: Done) => [
    lesson("vote", ["done", 1], [exercise("first", ["done", 1]), extra]),
    lesson("paxos", last, [exercise("last", last)]),
  ];
  expect(nextSlug(lessons(no))).toBe("paxos");
  expect(nextSlug(lessons(["done", 2]))).toBeUndefined();
});

/** What the button says, and the words beside it. */
const startLabel = (lessons: readonly LessonSummary[], path = wholeCourse): string => {
  const start = startOn(path, { lessons, exercises: [] });
  return start ? `${start.words}: ${start.note}` : "nothing";
};

test("startOn labels the start button with the next step and its duration", () => {
  const paxos = lesson("Paxos", no);
  expect(startLabel([lesson("Votes", no), paxos])).toBe("Start the first lesson: 30 minutes");
  expect(startLabel([lesson("Votes", ["half"]), paxos])).toMatchInlineSnapshot(
    `"Continue with “Votes”: 4 of 10 sections done, 12 min left"`,
  );
  const withExercise = (done: Done) => startLabel([lesson("Votes", ["done"], [exercise("Quorums", done)])]);
  expect(withExercise(no)).toMatchInlineSnapshot(`"Continue with “Quorums”: an exercise, 20 minutes"`);
  expect(withExercise(["half"])).toMatchInlineSnapshot(`"Continue with “Quorums”: an exercise in progress"`);
  const project = { ...exercise("A store", no), minutes: 600, isProject: true } as const;
  expect(startLabel([lesson("Votes", ["done"], [project])])).toBe(
    "Continue with “A store”: a project, about 10 hours",
  );
  expect(startLabel([lesson("Votes", ["done"])])).toBe("nothing");
});

test("startOn says that a path is complete and offers the next lesson", () => {
  const path = { ...coursePaths[0]!, steps: ["Votes"] };
  const lessons = [lesson("Votes", ["done"]), lesson("Paxos", no)];
  expect(startLabel(lessons, path)).toMatchInlineSnapshot(
    `"Continue with “Paxos”: “One evening” is complete, and this comes next"`,
  );
});

/** The real course, in which the learner has done these steps. */
function after(slug: string, done: readonly string[], path = corePath): string | undefined {
  const work = (name: string): Done => (done.includes(name) ? ["done", 1] : no);
  const lessons = written.map(({ slug: name }) =>
    lesson(
      name,
      work(name),
      catalogue.filter((one) => one.lesson === name).map((one) => exercise(one.slug, work(one.slug))),
    ),
  );
  const step = stepAfter(slug, path, { lessons, exercises: [] });
  return step && subjectOf(step).slug;
}

test.each(coursePaths.slice(0, 2))("stepAfter follows the path $name, and stops at its end", (path) => {
  const steps = path.steps!;
  expect(steps.map((slug, index) => after(slug, steps.slice(0, index), path))).toEqual([
    ...steps.slice(1),
    undefined,
  ]);
});

test("stepAfter leads from an optional exercise back to the path", () => {
  expect(after("durable-acceptor", corePath.steps!.slice(0, 5))).toBe("04-duels");
});

test("stepAfter finishes an optional part, and then leads back to the path", () => {
  expect(after("commit-rule", ["10-relatives"])).toBe("07-membership-and-reads");
  expect(after("06c-alarms", corePath.steps!.slice(0, 5))).toBe("04-duels");
});

test("nextOn resumes a half-done lesson that is off the path, if it was the last one worked on", () => {
  const path = { ...coursePaths[0]!, steps: ["paxos"] };
  expect(nextSlug(course(no, no, ["half", 1], no, ["half", 2]), path)).toBe("duels");
  expect(nextSlug(course(no, no, ["half", 2], no, ["half", 1]), path)).toBe("paxos");
});
