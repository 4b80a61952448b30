import { expect, it } from "vitest";
import { readCourse, readRoster, withCourse, withRoster } from "../../../src/grader/index.ts";
import { reportOf, unjudged } from "../fixtures.ts";

function marksWith(table: string, rules = "") {
  const download = "Asha Rao_11_assignsubmission_file";
  const members = readRoster(table, "table.csv");
  const result = { kind: "not readable", sentence: "" } as const;
  const { report } = withRoster(reportOf(unjudged("Asha Rao_11", "ballots", { result, download })), members);
  const course = readCourse(`timeZone: Asia/Kolkata\ndeadline: 2026-10-11 23:59\n${rules}`, "course.yaml");
  return withCourse(report, course, members).grades[0]!.marks!;
}

const worksheet = (status: string, at: string, due = "", usual = "2026-10-11 23:59") =>
  `Identifier,Full name,Status,Due date,Last modified (submission)\nParticipant 11,Asha Rao,Submitted for grading - ${status},${due},2026-10-${at}
Participant 12,Bela Sen,No submission,${usual},-`;
const extension = "extensions: [{ student: Asha Rao, until: 2026-10-12 }]";

it.each([
  ["a later deadline", worksheet("Graded - resubmitted", "13 10:00"), "on time in Moodle, but 2 days late"],
  [
    "a later due date for everybody",
    worksheet("", "13 10:00", "2026-10-18", "2026-10-18"),
    "but 2 days late",
  ],
  ["an earlier deadline", worksheet("2 hours late", "11 10:00"), "2 hours late in Moodle, but on time"],
  ["an earlier override", worksheet("10 hours late", "11 10:00", "2026-10-10 23:59"), "but on time"],
  ["an ambiguous override", worksheet("", "13 10:00", "11/10/2026 23:59"), "but 2 days late"],
  ["a different number of days", worksheet("1 day 10 hours late", "14 10:00"), "but 3 days late"],
  [
    "an extension in Gradescope",
    "Name,Submission Time,Lateness (H:M:S)\nAsha Rao,2026-10-12 10:00,00:00:00",
    "on time in Gradescope",
  ],
])("%s on the platform is a disagreement", (_, table, text) => {
  expect(marksWith(table).disagreement).toContain(text);
});

it.each([
  ["the same lateness", worksheet("2 days 10 hours late", "14 10:00"), ""],
  ["the same lateness in German", worksheet("2 Tage 10 Stunden zu spät", "14 10:00"), ""],
  ["the deadline's last minute", worksheet("30 secs late", "11 23:59"), ""],
  ["a late day's last minute", worksheet("1 day late", "12 23:59"), ""],
  ["the grace period", worksheet("6 mins late", "12 00:05"), "grace: 15 minutes"],
  ["an extension in the course file", worksheet("10 hours late", "12 10:00"), extension],
  ["a missed extension", worksheet("2 days 10 hours late", "14 10:00"), extension],
  ["a missed override", worksheet("10 hours late", "14 10:00", "2026-10-13 23:59"), ""],
])("%s is not a disagreement", (_, table, rules) => {
  expect(marksWith(table, rules).disagreement).toBeUndefined();
});

it("a Spanish worksheet's due date is not taken for the submission time", () => {
  const { changes } = marksWith(
    "Identificador,Nombre completo,Fecha de entrega,Última modificación (entrega)\nParticipante 11,Asha Rao,2026-10-18 23:59,2026-10-17 10:00\nParticipante 12,Bela Sen,2026-10-11 23:59,-",
  );
  expect(changes).toEqual([
    { points: 0, because: "deadline extended to 2026-10-18 23:59: granted in Moodle" },
  ]);
});
