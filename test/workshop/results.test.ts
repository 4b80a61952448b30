import { writeFileSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { expect, test } from "vitest";
import { findPersonalData } from "../../src/grader/commands/grade/personal-data.ts";
import type { ParticipantAction, CustomQuestion } from "../../src/lab/host/room.ts";
import type { CourseQuestions } from "../../src/workshop/plan.ts";
import { resultsCsv } from "../../src/workshop/results.ts";
import { applyEvent } from "../../src/workshop/room/apply-event.ts";
import { emptyRoom, type Move, type RoomEvent } from "../../src/workshop/room/state.ts";
import { folderOfTest } from "../support/folders.ts";

const at = 0;
const joins = (participant: number, name: string): RoomEvent => ({ kind: "joined", at, participant, name });
const asks = (text: string, choices: CustomQuestion["choices"] = null, isAnonymous = false): RoomEvent => ({
  kind: "moved",
  at,
  move: { kind: "ask own", own: { text, choices, isAnonymous } },
});
let number = 0;
const does = (participant: number, deed: ParticipantAction): RoomEvent => ({
  kind: "reported",
  at,
  participant,
  report: { page: "a page", number: ++number, deed },
});
const says = (participant: number, poll: number, choice: string): RoomEvent =>
  does(participant, { kind: "voted", poll, choice });
const checks = (participant: number, exercise: string): RoomEvent =>
  does(participant, { kind: "checked", exercise, points: 1, of: 1, failing: null, idea: null, text: "" });

const questions: CourseQuestions = new Map([
  ["01#ask", { text: "How many?", choices: ["two", "three"], right: 1, formerChoices: { "3": "three" } }],
]);
const csvAfter = (...events: readonly RoomEvent[]): string =>
  resultsCsv(events.reduce(applyEvent, emptyRoom), questions);
const answersIn = (csv: string): readonly unknown[] =>
  Papa.parse<Record<string, string>>(csv.slice(1).trimEnd(), { header: true })
    .data.filter(({ question }) => question !== "")
    .map(({ participant, question, answer }) => [participant, question, answer]);

test("the results CSV has one row per answer to a custom question, regardless of exercises", () => {
  const csv = csvAfter(
    joins(1, "Asha"),
    joins(2, "Ben"),
    checks(1, "ballots"),
    checks(1, "quorum"),
    asks("Which database?", ["PostgreSQL", "MySQL"]),
    says(1, 1, "MySQL"),
    says(1, 1, "PostgreSQL"),
    says(2, 1, "MySQL"),
    asks("How clear was that?", ["1", "2", "3"]),
    says(1, 2, "3"),
    asks("How clear was that?", ["1", "2", "3"]),
    says(1, 3, "2"),
    asks("What was hard?"),
    says(2, 4, "ballots, and “nacks”"),
  );
  expect(answersIn(csv)).toEqual([
    ["Asha", "Which database?", "PostgreSQL"],
    ["Ben", "Which database?", "MySQL"],
    ["Asha", "How clear was that?", "3"],
    ["Asha", "How clear was that? (2)", "2"],
    ["Ben", "What was hard?", "ballots, and “nacks”"],
  ]);
});

test("the results CSV escapes formulas in answers", () => {
  const csv = csvAfter(joins(1, "Asha"), asks("Why?"), says(1, 1, "ballots;=1+1"));
  expect(answersIn(csv)).toEqual([["Asha", "Why?", "ballots;'=1+1"]]);
});

test("the results CSV lists anonymous answers without names, and not in participant order", () => {
  const csv = csvAfter(
    joins(1, "Asha"),
    joins(2, "Ben"),
    asks("Clear?", null, true),
    says(1, 1, "yes"),
    says(2, 1, "no"),
  );
  expect(answersIn(csv).map(String)).toEqual([",Clear?,no", ",Clear?,yes"]);
});

test("no row with a name changes when somebody answers anonymously", () => {
  const before = [joins(1, "Asha"), joins(2, "Ben"), asks("Clear?", null, true)];
  expect(csvAfter(...before, says(1, 1, "no"))).toBe(`${csvAfter(...before)},,,,,,Clear?,no,,,1,\n`);
});

test("a room of release 0.6 keeps the answers that it counted, and later ones no longer change them", () => {
  const moves = (move: Move): RoomEvent => ({ kind: "moved", at, move });
  const about = { lesson: "01", question: "ask" };
  const csv = csvAfter(
    ...["Asha", "Ben", "Chitra"].map((name, index) => joins(index + 1, name)),
    moves({ kind: "ask", ...about }),
    does(1, { kind: "chose", ...about, choice: "three" }),
    does(1, { kind: "chose", ...about, choice: "two" }),
    moves({ kind: "close question" }),
    does(2, { kind: "answered", ...about, choice: "three" }),
    moves({ kind: "count answers as votes" }),
    does(3, { kind: "answered", ...about, choice: "three" }),
  );
  expect(answersIn(csv).map(String)).toEqual(["Asha,How many?,two", "Ben,How many?,three"]);
});

test("the results CSV has each answer to a question of the course, and says whether it is correct", () => {
  const votes = (participant: number, question: string, choice: string): RoomEvent =>
    does(participant, { kind: "answered", lesson: "01", question, choice });
  const csv = csvAfter(
    joins(1, "Asha"),
    joins(2, "Ben"),
    votes(1, "ask", "3"),
    votes(2, "ask", "two"),
    votes(2, "gone", "=1+1"),
  );
  expect(csv.trimEnd().split("\n").slice(3)).toEqual([
    "Asha,,,,,1,How many?,three,01,yes,,",
    "Ben,,,,,2,How many?,two,01,no,,",
    "Ben,,,,,2,gone,'=1+1,01,,,",
  ]);
});

test("forget finds saved results, with or without the columns for the course's questions", async () => {
  const folder = folderOfTest();
  const csv = csvAfter(joins(1, "Asha"));
  writeFileSync(join(folder, "new.csv"), csv);
  writeFileSync(join(folder, "old.csv"), csv.replace(/,lesson,.*/, ""));
  const found = await findPersonalData(folder);
  expect(found.map(({ description }) => description)).toEqual(Array(2).fill("the results of a workshop"));
});
