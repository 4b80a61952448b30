import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { gradeHomework, initSemester, writeTotal } from "../../../../src/grader/commands/grade/semester.ts";
import { readCourse } from "../../../../src/grader/index.ts";
import { writeFiles, type Files } from "../../fixtures.ts";
import { folderOfTest } from "../../../support/folders.ts";
const right = await readFile(new URL("../../../../solutions/ballots/ballots.ts", import.meta.url), "utf8");
const homework = "homework: { hw1: { exercises: [ballots], deadline: 2026-10-11 } }\n";

let [folder, said] = ["", ""];
beforeEach(() => {
  [folder, said] = [join(folderOfTest(), "semester"), ""];
  const capture = (text: unknown): boolean => {
    said += `${String(text)}\n`;
    return true;
  };
  const spies = [
    vi.spyOn(process.stderr, "write").mockImplementation(capture),
    vi.spyOn(console, "log").mockImplementation(capture),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
});

const put = (files: Files): Promise<string> => writeFiles(folder, files);
const read = (path: string): Promise<string> => readFile(join(folder, path), "utf8");

it("initSemester shifts the example's deadlines to the start date and overwrites nothing", async () => {
  await initSemester("2027-02-01", { folder });
  const course = readCourse(await read("course.yaml"), "course.yaml");
  expect(course.deadlines.get("acceptor")).toBe("2027-02-14 23:59");
  expect(await readdir(join(folder, "submissions"))).toHaveLength(8);
  await expect(initSemester("2027-02-01", { folder })).rejects.toThrow("already exists");
  await expect(initSemester("2027-02-30", { folder })).rejects.toThrow('"2027-02-30" is not a valid date');
});

it.each([
  ["homework: { ../up: { exercises: [ballots] } }", '"../up" is not a valid name'],
  ["homework: { a: { exercises: [ballots] }, b: { exercises: ballots } }", "ballots appears twice"],
  [
    "homework: { a: { exercises: [ballots], late: { perDay: 1, free: 2 } } }",
    'Unknown key "free" (late of a)',
  ],
  [`${homework}excused: [{ student: Asha }]`, 'entry 1 of excused needs "homework" or "exercise"'],
  [`${homework}excused: [{ student: Asha, homework: hw2 }]`, 'Unknown homework "hw2"'],
])("a course file with %j is refused", (text, sentence) => {
  expect(() => readCourse(text, "course.yaml")).toThrow(sentence);
});

it("semester recomputes damaged or missing grade files with the same seed", async () => {
  await put({
    "course.yaml": homework,
    "class.csv": "Asha Rao\n",
    "submissions/hw1/raoasha_1_2_ballots.ts": right,
  });
  const flags = { folder, allowWeakIsolation: true } as const;
  await gradeHomework("hw1", flags);
  const files = ["judged.json", "grades.json", "canvas.csv", "../total.csv"].map(
    (name) => `grades/hw1/${name}`,
  );
  const contentOf = async (file: string): Promise<unknown> =>
    file.endsWith(".json") ? JSON.parse(await read(file)) : read(file);
  const before = await Promise.all(files.map(contentOf));
  for (const damaged of [files, ["grades/hw1/judged.json", "grades/hw1/verdicts.jsonl"]]) {
    await put(Object.fromEntries(damaged.map((file) => [file, '{"vers'])));
    expect(await writeTotal(flags)).toBe(0);
    expect(await Promise.all(files.map(contentOf))).toEqual(before);
  }
  expect(said).toMatch(/judged\.json is damaged, and will be computed again.*grades\.json is damaged/s);
});

it("semester lists copied programs on the homework's page, but not with the totals", async () => {
  await put({
    "course.yaml": homework,
    "class.csv": "Asha Rao\n",
    "submissions/hw1/raoasha_1_2_ballots.ts": right,
  });
  await gradeHomework("hw1", { folder, allowWeakIsolation: true });
  await writeTotal({ folder });
  expect(await read("grades/hw1/pages/index.html")).toContain("the published solution");
  expect(await read("grades/total/index.html")).not.toContain("Similar programs");
});

it("semester keeps namesakes apart and counts the better of two submissions", async () => {
  await put({
    "course.yaml": `${homework}points: { ballots: 10 }\nkeepUntil: 2020-01-01`,
    "class.csv": "Name,Email\nAsha Rao,a@uni.example\nBela Sen,b1@uni.example\nBela Sen,b2@uni.example\n",
    "submissions/hw1/Asha Rao_1_assignsubmission_file/ballots.ts": "}",
    "submissions/hw1/Asha Rao ballots.ts": right,
    "submissions/hw1/Bela Sen_2_assignsubmission_file/ballots.ts": right,
  });
  expect(await gradeHomework("hw1", { folder, allowWeakIsolation: true })).toBe(5);
  const points = async (): Promise<string[]> =>
    (await read("grades/total.csv")).match(/\w+(?=\n)/g)!.slice(1);
  expect(await points()).toEqual(["100", "0", "0"]);
  expect(await read("grades/hw1/moodle.csv")).toContain("Participant 1,Asha Rao,10,");
  expect(said).toMatch(/kept only until 2020.*submission: "Bela Sen_2".* matches several students/s);

  await put({
    "submissions/hw1/sheet.csv": "Identifier,Full name,Email\nParticipant 2,Bela Sen,b2@uni.example\n",
  });
  await writeTotal({ folder });
  expect(await points()).toEqual(["100", "0", "100"]);
  await put({ "course.yaml": `${homework}excused: [{ student: Bela Sen, homework: hw1 }]` });
  await expect(writeTotal({ folder })).rejects.toThrow(
    '2 students "Bela Sen" (excused): write the email address',
  );
});
