import { describe, expect, it } from "vitest";
import { readRoster, withRoster, type ClassReport } from "../../src/grader/index.ts";
import { unjudged, reportOf } from "./fixtures.ts";

const studentsIn = (text: string): readonly string[] =>
  readRoster(text, "roster.csv").map(({ student }) => student);

describe("a roster", () => {
  it.each([
    [
      "Moodle's participants",
      `First name,Last name,Email address\nAsha,Rao,asha@uni.example\nBela,Sen,b@uni.example\n`,
      ["Asha Rao", "Bela Sen"],
    ],
    [
      "Moodle's grading worksheet",
      `Identifier,Full name,Grade\n"Participant 4711","Asha Rao",\n"Participant 4712","Bela Sen",\n`,
      ["Asha Rao_4711", "Bela Sen_4712"],
    ],
    [
      "Canvas' gradebook",
      `Student,ID,SIS Login ID,Section,Lab (12)\n    Points Possible,,,,13\n"Rao, Asha",4711,rao1,A,\n"Sen, Bela",4712,sen2,A,\n"Student, Test",4713,x,A,\n`,
      ["Rao, Asha_4711", "Sen, Bela_4712"],
    ],
    [
      "semicolons, and a title above the header",
      `Distributed systems, winter;;\r\n;;\r\nSurname;First name;Group\r\nRao;Asha;1,5\r\nSen;Bela;2\r\n`,
      ["Asha Rao", "Bela Sen"],
    ],
    ["tabs", `name\tgroup\nRao, Asha\t1\n`, ["Rao, Asha"]],
    ["a chat", `\`\`\`csv\nName,Group\nAsha Rao,1\n\`\`\`\n`, ["Asha Rao"]],
    ["names alone", `Asha Rao\nBela Sen\n`, ["Asha Rao", "Bela Sen"]],
    [
      "a German worksheet of Moodle",
      `Bezeichner;Vollständiger Name\nTeilnehmer/in4711;Asha Rao\n`,
      ["Asha Rao_4711"],
    ],
    ["French names", `Prénom\tNom\nAsha\tRao\n`, ["Asha Rao"]],
    ["Spanish names", `Nombre;Apellido(s)\nAsha;Rao Sen\n`, ["Asha Rao Sen"]],
    ["Chinese names", `姓名,学号\n李雷,2026001\n`, ["李雷"]],
    ["Moodle's worksheet without names", `Identifier,Status\nParticipant 12,Submitted\n`, ["Participant_12"]],
    ["numbers alone", `ID,Handed in,Comment\n4711,2026-12-13 09:30,fine\n0042,,\n`, ["4711", "0042"]],
    ["GitHub Classroom", `"identifier","github_username","name"\n"Asha Rao","asha-dev",""\n`, ["Asha Rao"]],
    ["cells with an equals sign", `Name|ID\n="Asha Rao"|="0047"\n`, ["Asha Rao_0047"]],
    ["Excel's line about commas", `sep=;\r\nName;Group\r\nAsha Rao;1\r\n`, ["Asha Rao"]],
  ])("is read from %s", (_, text, students) => {
    expect(studentsIn(text)).toEqual(students);
  });

  it.each([
    ["nothing", "", /roster\.csv is empty/],
    ["numbers without names", "a,b\n1,2\n", /no column with the students' names/],
    ["a workbook", "PK\u0003\u0004[Content_Types].xml", /is an Excel workbook.* save it as CSV/],
    ["a header alone", "Name,Email\n", /no students below/],
  ])("is refused if it holds %s", (_, text, sentence) => {
    expect(() => readRoster(text, "roster.csv")).toThrow(sentence);
  });
});

it.each([
  "Identifier,Full name,Maximum grade\nParticipant 4711,Asha Rao,100.00\n",
  "ID;Vollständiger Name;Höchste Bewertung\nTeilnehmer/in 4711;Asha Rao;100,00\n",
])("the maximum of an assignment is read from Moodle's worksheet: %s", (text) => {
  expect(readRoster(text, "roster.csv")).toEqual([expect.objectContaining({ maximum: 100 })]);
});

describe("the submission time in a roster", () => {
  const timeIn = (title: string, time: string): string | undefined =>
    readRoster(`Name,${title}\nAsha Rao,"${time}"\n`, "roster.csv")[0]!.handedInAt;

  it.each([
    "Submission date",
    "Submitted on",
    "Date",
    "Timestamp",
    "Abgegeben",
    "Dernière modification (travail remis)",
  ])("is read from a column %s", (title) => {
    expect(timeIn(title, "2026-12-01 23:10")).toBe("2026-12-01 23:10");
  });

  it("takes its time zone from the column header", () => {
    expect(timeIn("Handed in (UTC)", "2026-12-01 23:10")).toBe("2026-12-01 23:10 Z");
  });

  it("comes from the “Handed in” column even if another column has dates", () => {
    const [member] = readRoster(
      "Name,Date,Submitted,Handed in\nAsha,2026-10-01,yes,2026-12-01\n",
      "roster.csv",
    );
    expect(member).toMatchObject({ handedInAt: "2026-12-01", unreadTimes: ["Date"] });
  });
});

describe("withRoster", () => {
  const report = (students: readonly string[]): ClassReport =>
    reportOf(...students.map((student) => unjudged(student, "ballots")));
  const roster = readRoster(
    'Student,ID,Email\n"Rao, Ásha",4711,asha@uni.example\nBela Sen,4712,bela@uni.example\nDev Das,4713,dd@uni.example\n',
    "roster.csv",
  );

  it.each([
    ["Moodle's names", ["Asha Rao_91", "Bela Sen_92"]],
    ["Canvas' names and numbers", ["raoasha_4711", "senbela_4712_555"]],
    ["names of accounts", ["asha", "bela"]],
  ])("adds a row for a student without a submission: %s", (_, students) => {
    const { report: whole, notOnRoster } = withRoster(report(students), roster);
    expect(notOnRoster).toEqual([]);
    const nothing = whole.grades.filter(({ result }) => result.kind === "not handed in");
    expect(nothing.map(({ student }) => student)).toEqual(["Dev Das_4713"]);
  });

  it("matches students by ID alone and keeps their names", () => {
    const numbers = readRoster("ID,Handed in\n4711,2026-12-13 09:30\n0042,\n", "roster.csv");
    const { report: whole, notOnRoster } = withRoster(report(["Asha Rao_4711"]), numbers);
    expect(notOnRoster).toEqual([]);
    expect(whole.grades).toMatchObject([
      { student: "0042" },
      { student: "Asha Rao_4711", number: "4711", handedIn: { at: "2026-12-13 09:30" } },
    ]);
    expect(whole.grades[1]).not.toHaveProperty("name");
  });

  it("assigns no submission time if two students have the same name", () => {
    const two = readRoster("Name,Handed in\nBela Sen,2026-12-01\nBela Sen,2026-12-09\n", "roster.csv");
    const { report: whole, notOnRoster } = withRoster(report(["Bela Sen_1", "Bela Sen_2"]), two);
    expect(notOnRoster).toEqual([]);
    expect(whole.grades.map(({ handedIn }) => handedIn)).toEqual([undefined, undefined]);
  });

  it("finds repositories of GitHub Classroom by their accounts", () => {
    const two = readRoster("identifier,github_username\nAsha Rao,rao\nBela Sen,bela-rao\n", "roster.csv");
    const { report: whole, notOnRoster } = withRoster(report(["lab-1-bela-rao"]), two);
    expect(notOnRoster).toEqual([]);
    expect(whole.grades.map(({ student }) => student)).toEqual(["Asha Rao", "lab-1-bela-rao"]);
  });

  it("reports a student who is not on the roster and keeps their grade", () => {
    const { report: whole, notOnRoster } = withRoster(report(["Zoya_1"]), roster);
    expect(notOnRoster).toEqual(["Zoya_1"]);
    expect(whole.grades).toHaveLength(4);
  });

  it("distinguishes Devanagari names by their vowel signs", () => {
    const two = readRoster("Name\nराम\nरमा\n", "roster.csv");
    const { report: whole } = withRoster(report(["रमा"]), two);
    expect(whole.grades.map(({ student }) => student)).toEqual(expect.arrayContaining(["रमा", "राम"]));
    expect(whole.grades).toHaveLength(2);
  });
});
