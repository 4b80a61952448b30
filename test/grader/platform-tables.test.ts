import { expect, it } from "vitest";
import { readRoster } from "../../src/grader/index.ts";
import { withNames, reportOf, unjudged } from "./fixtures.ts";

const nameOnRoster = (student: string, table: string): string | undefined =>
  withNames(reportOf(unjudged(student, "ballots")), readRoster(table, "table.csv")).grades[0]!.name;

// The titles are `maxgrade` and `lastmodifiedsubmission` in assign.php of Moodle's language packs.
it.each([
  ["German", "Bestwertung", "Zuletzt geändert (Abgabe)"],
  ["French", "Note maximale", "Dernière modification (travail remis)"],
  ["Portuguese", "Nota Máxima", "Última atualização (submissão)"],
  ["Dutch", "Maximaal cijfer", "Laatst gewijzigd (inzending)"],
  ["Catalan", "Qualificació màxima", "Darrera modificació (tramesa)"],
])("readRoster finds the maximum and the time under Moodle's %s column headers", (_, maximum, time) => {
  const table = `ID,Name,${maximum},${time}\nParticipant 11,Asha Rao,"12,50",2026-12-01 10:00\n`;
  expect(readRoster(table, "table.csv")).toMatchObject([{ maximum: 12.5, handedInAt: "2026-12-01 10:00" }]);
});

it.each([
  ["Daniël de Wit, Jr.", "Daniël de Wit, Jr."],
  ["de Wit, Daniël, Jr.", "Daniël de Wit, Jr."],
  ["de Wit, Daniël", "Daniël de Wit"],
])("the roster name %s is shown as %s", (written, shown) => {
  expect(nameOnRoster(`${written}_12`, `ID,Name\n12,"${written}"\n`)).toBe(shown);
});

it("Classroom 50's roster identifies repositories by username, and its staff are not students", () => {
  const table = `username,first_name,last_name,email,section,github_id,role
asharao,Asha,Rao,a@uni.example,A,101,student
prof,Mira,Iyer,m@uni.example,,100,teacher
,Bela,Sen,b@uni.example,A,,
,Wei,Chen,w@uni.example,A,,
`;
  const students = readRoster(table, "roster.csv").map(({ student }) => student);
  expect(students).toEqual(["Asha Rao", "Bela Sen", "Wei Chen"]);
  expect(nameOnRoster("ds-hw1-asharao", table)).toBe("Asha Rao");
});

it("Classroom 50's scores give the time of each student's newest submission", () => {
  const table = `username,score,max_score,datetime,submission_tag
asharao,14,14,2026-12-02T09:00:00Z,submit/b
asharao,3,14,2026-12-01T09:00:00Z,submit/a
`;
  expect(readRoster(table, "scores.csv")).toMatchObject([
    { account: "asharao", handedInAt: "2026-12-02T09:00:00Z" },
  ]);
});
