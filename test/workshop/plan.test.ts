import { beforeAll, describe, expect, it, test } from "vitest";
import { catalogue } from "../../src/judge/core/index.ts";
import {
  readPlan,
  type Plan,
  type PlannedCourse,
  questionsIn,
  minutesNeeded,
} from "../../src/workshop/plan.ts";
import type { PlannedStep } from "../../src/lab/host/room.ts";
import { coursePlan, lessonsOfCourse, planNames } from "./course.ts";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtInPlans, storePlan, loadStoredPlan, planText } from "../../src/workshop/plan-file.ts";
import { RoomStore } from "../../src/workshop/store.ts";
import { folderOfTest } from "../support/folders.ts";

let course: PlannedCourse;
beforeAll(async () => {
  course = { lessons: await lessonsOfCourse(), exercises: catalogue };
});

/** Until everybody has opened the address and typed the code. */
const minutesToJoin = 3;

describe.each(planNames)("the workshop plan %s", (name) => {
  let plan: Plan;
  beforeAll(async () => {
    plan = await coursePlan(name);
  });

  it("refers only to questions that exist", () => {
    const questions = questionsIn(course.lessons);
    for (const { place, question } of plan.steps) {
      if (question !== null) expect([...questions.keys()]).toContain(`${place?.slug}#${question}`);
    }
  });

  it("gives each step at least its estimated time", () => {
    for (const [nth, step] of plan.steps.entries()) {
      const needed = minutesNeeded(step, course, plan.steps[nth + 1]) + (nth === 0 ? minutesToJoin : 0);
      expect.soft(step.minutes, step.title).toBeGreaterThanOrEqual(Math.floor(needed));
    }
  });

  it("fits its duration, with enough breaks and optional steps", () => {
    const total = (wanted: (step: PlannedStep) => boolean): number =>
      plan.steps.filter(wanted).reduce((sum, step) => sum + step.minutes, 0);
    const [most, breaks, optional = 15] = {
      "20-minutes": [20, 0, 0],
      "90-minutes": [90, 0],
      "three-hours": [180, 10],
      "one-day": [420, 90],
    }[name]!;
    expect(total(() => true)).toBeLessThanOrEqual(most!);
    expect(total(({ place }) => place === null)).toBeGreaterThanOrEqual(breaks!);
    expect(total(({ isOptional }) => isOptional)).toBeGreaterThanOrEqual(optional);
  });

  it("has a step for joining, a game in which the room is the cluster, and a closing recap", () => {
    expect(plan.steps[0]).toMatchObject({ title: "Everybody joins", place: null });
    expect(plan.steps.map(({ cluster }) => cluster?.evening)).toContain("rules");
    expect(plan.steps.at(-1)?.place?.section).toBe("recap");
  });

  it("has instructor notes for each lesson and exercise step", () => {
    const silent = plan.steps.filter(({ place, notes }) => place !== null && notes === null);
    expect(silent.map(({ title }) => title)).toEqual([]);
  });
});

const plan = (step: string): string => `title: Mine\nsteps:\n  - { minutes: 5, ${step} }\n`;

test.each([
  ["lesson: 00-welcom", /step 1: there is no lesson "00-welcom". Did you mean "00-welcome"\?/],
  ["exercise: aceptor", /there is no exercise "aceptor". Did you mean "acceptor"\?/],
  ["minute: 5", /mine.yaml: step 1: unknown key “minute”; did you mean “minutes”\?/],
  ["notes: nothing else", /step 1: a step needs a title, a lesson or an exercise/],
  ["title: 2026", /step 1: title must be a string \(put it in quotes\)/],
  ["title: Poll, question: { ask: Why?, choices: [a, b], scale: 5 }", /choices or a scale, but not both/],
  ["question: { ask: Why?, ends: [a, b] }", /“ends” requires a scale/],
])("readPlan rejects a step with %s and explains why", (step, sentence) => {
  expect(() => readPlan(plan(step), "mine.yaml", course)).toThrow(sentence);
});

test("readPlan reports all errors at once", () => {
  const steps = [
    "minute: 5",
    "exercise: aceptor",
    "lesson: 00-welcome, section: in-practise",
    "notes: no title",
  ];
  const text = `title: Mine\nsteps:\n${steps.map((step) => `  - { minutes: 5, ${step} }\n`).join("")}`;
  expect(() => readPlan(text, "mine.yaml", course)).toThrow(
    [
      "mine.yaml: step 1: unknown key “minute”; did you mean “minutes”?",
      'mine.yaml: step 2: there is no exercise "aceptor". Did you mean "acceptor"?',
      'mine.yaml: step 3: 00-welcome has no section "in-practise". The step opens “In practice”.',
      "mine.yaml: step 4: a step needs a title, a lesson or an exercise.",
    ].join("\n"),
  );
});

test.each([
  ["steps: [{ title: Coffee, minutes: 15 }]", "mine.yaml: “title” is missing. Add, for example, “title:"],
  ["title: Mine\nsteps:\n  - title: Coffee\n", "mine.yaml: step 1: “minutes” is missing."],
  ["title: Mine", "mine.yaml: “steps” is missing."],
  ["# nothing yet", "mine.yaml: “title” is missing."],
  [
    "title: Mine\nsteps:\n  - { minutes: 5, title: *Welcome* }",
    "Line 3: a string that begins with * needs quotes.",
  ],
])("readPlan says what is missing in %j", (text, sentence) => {
  expect(() => readPlan(text, "mine.yaml", course)).toThrow(sentence);
});

test("readPlan accepts breaks and custom questions", () => {
  const read = (step: string) => readPlan(plan(step), "mine.yaml", course).steps[0];
  expect(read("title: Coffee")).toMatchObject({ title: "Coffee", place: null, question: null, own: null });
  expect(read("question: Who has seen a split brain?")).toMatchObject({
    title: "Who has seen a split brain?",
    own: { text: "Who has seen a split brain?", choices: null },
  });
  const scale = "lesson: 00-welcome, question: { ask: How clear was that?, scale: 3 }";
  expect(read(scale)?.own).toMatchObject({ choices: ["1", "2", "3"], ends: ["least", "most"] });
});

test.each(["\r", "\r\n"])("readPlan accepts the line ending %j", (end) => {
  const text = plan("title: Coffee");
  expect(readPlan(text.replaceAll("\n", end), "mine.yaml", course)).toEqual(
    readPlan(text, "mine.yaml", course),
  );
});

test("minutesNeeded allows more for a lesson than for a section, and extra time for an exercise", () => {
  const needed = (step: string): number =>
    minutesNeeded(readPlan(plan(step), "mine.yaml", course).steps[0]!, course);
  expect(needed("lesson: 01-bmc-meeting")).toBeGreaterThan(
    needed("lesson: 01-bmc-meeting, section: quorum-intersection") + 10,
  );
  expect(needed("exercise: acceptor")).toBe(37.5);
});

describe("a workshop plan written for an earlier release", () => {
  const lesson = (slug: string, cells: Readonly<Record<string, string>>, metadata = {}) => ({
    slug,
    notebook: {
      nbformat: 4 as const,
      nbformat_minor: 5,
      metadata,
      cells: Object.entries(cells).map(([id, source]) => ({
        cell_type: "markdown" as const,
        id,
        metadata: id.startsWith("ask-") ? { paxoslab: { question: { right: 0 } } } : {},
        source: id.startsWith("ask-")
          ? `${source}\n\n- Kurla\n- Bandra\n\n<details><summary>Answer</summary>\n\nKurla.\n\n</details>`
          : source,
      })),
    },
  });
  const lessons = [
    lesson("07-members", { seats: "# Seats" }),
    lesson(
      "07b-reads",
      { leases: "# Leases", "ask-lease": "Who may answer?", cost: "## What a read costs today" },
      { paxoslab: { from: ["07-members"] } },
    ),
    lesson("12-notes-on-trial", { title: "# One trial", "ask-locks": "Who holds it?" }),
  ];

  /** What the step opens and asks, and the warning without the place in the plan. */
  const opened = (step: string): readonly [place: string, question: string | null, ...warnings: string[]] => {
    const { steps, warnings } = readPlan(plan(step), "mine.yaml", { lessons, exercises: [] });
    const { place, question, own } = steps[0]!;
    expect(own).toBeNull();
    const told = warnings.map((warning) => warning.replace("mine.yaml: step 1: ", ""));
    return [`${place!.slug}#${place!.section}`, question, ...told];
  };

  it("finds lessons, sections and questions that have moved", () => {
    expect(opened("lesson: 07-members")).toEqual(["07-members#", null]);
    expect(opened("lesson: 12b-notes-on-systems")).toEqual(["12-notes-on-trial#", null]);
    expect(opened("lesson: 07-members, question: ask-lease")).toEqual(["07b-reads#", "ask-lease"]);
    expect(opened("lesson: 07-members, section: leases")).toMatchInlineSnapshot(`
      [
        "07b-reads#leases",
        null,
        "07-members has no section "leases". The step opens “Leases” of 07b-reads.",
      ]
    `);
  });

  it("opens the closest match for a removed section", () => {
    const where = (section: string): string => opened(`lesson: 07-members, ${section}`)[0];
    expect(where("section: old-name, question: ask-lease")).toBe("07b-reads#leases");
    expect(where("section: what-each-read-costs")).toBe("07b-reads#what-a-read-costs-today");
    expect(where("section: something-else")).toBe("07-members#");
  });

  it("skips a question that no release had, and suggests the closest match", () => {
    const [place, question, warning] = opened("lesson: 12b-notes-on-systems, question: ask-locs");
    expect([place, question]).toEqual(["12-notes-on-trial#", null]);
    expect(warning).toMatchInlineSnapshot(
      `"12-notes-on-trial has no question "ask-locs". Did you mean "ask-locks"? The step asks no question. To ask your own, write “question: { ask: … }”."`,
    );
  });
});

test("planText reports an unknown plan with suggestions, and a missing file", async () => {
  await expect(planText("3-hours")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[RangeError: Unknown plan 3-hours. Use one of 20-minutes, 90-minutes, three-hours, one-day, or the path of your own plan.]`,
  );
  await expect(planText("three-hour")).rejects.toThrow("Did you mean three-hours?");
  await expect(planText("./evening.yaml")).rejects.toThrow("File not found: ./evening.yaml");
});

test("loadStoredPlan re-reads the plan's file, or uses the stored text if the file is gone", async () => {
  const folder = folderOfTest();
  const store = new RoomStore(join(folder, "room.sqlite"));
  expect(await loadStoredPlan(store)).toBeNull();
  const [, short] = await builtInPlans();
  storePlan(store, short!);
  expect(await loadStoredPlan(store)).toMatchObject({ name: "90-minutes", text: short!.text });

  const file = join(folder, "evening.yaml");
  writeFileSync(file, "title: Evening");
  storePlan(store, await planText(file));
  writeFileSync(file, "title: Late evening");
  expect((await loadStoredPlan(store))?.text).toBe("title: Late evening");
  rmSync(file);
  expect((await loadStoredPlan(store))?.text).toBe("title: Evening");
  store.close();
});
