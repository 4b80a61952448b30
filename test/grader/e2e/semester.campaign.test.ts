import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import Papa from "papaparse";
import type { ClassReport, Grade } from "../../../src/grader/index.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { paxoslab, type Outcome } from "../../support/cli.ts";
import { folderOfSuite } from "../../support/folders.ts";
import {
  bestSum,
  classOf,
  dayAfter,
  digestOf,
  download,
  moodleId,
  rosterOf,
  textOf,
  type Student,
} from "./semester.ts";
import { needs } from "../../support/needs.ts";

/** Exercises that are quickly judged, one for each homework. */
const exercises =
  "ballots quorum fast-quorum byzantine-quorum batcher learner compaction lock-and-commit".split(" ");
/** The first 24 have every special case. `PAXOSLAB_STUDENTS=120` plays the whole class, in some minutes. */
const students = classOf(7).slice(0, Number(process.env["PAXOSLAB_STUDENTS"] ?? 24));
const [joiners, ill, complains] = [students.slice(8, 12), students[14]!, students[15]!];

/** The entries that the instructor has pasted under `adjust`, to confirm grades that were flagged for review. */
const confirmed: { student: string; exercise: string }[] = [];

/** The manual asks the instructor to remove the entries of students who have left. */
const confirmedAt = (now: number) =>
  confirmed.filter(({ student }) => !students.some(({ email, to }) => to < now && student.endsWith(email)));

/** With homework 6, the class gets another free day, and later homework a stricter rule. */
const courseAt = (now: number, hasComplained = false): string =>
  stringify({
    homework: Object.fromEntries(
      exercises.map((slug, nth) => {
        const late = now >= 5 && nth >= 5 ? { perDay: "20%", most: 2 } : undefined;
        return [`hw${nth + 1}`, { exercises: [slug], deadline: dayAfter(nth, 0), late }];
      }),
    ),
    points: Object.fromEntries(exercises.map((slug) => [slug, 10])),
    late: { perDay: "10%", most: 3, free: now >= 5 ? 4 : 3 },
    extensions: [{ student: ill.name, homework: "hw4", until: dayAfter(3, 7), because: "ill" }],
    excused:
      now < 2
        ? []
        : joiners.flatMap(({ email }) => ["hw1", "hw2"].map((homework) => ({ student: email, homework }))),
    adjust: hasComplained
      ? [
          ...confirmedAt(now),
          { student: complains.email, exercise: "quorum", bonus: 2, because: "complaint" },
        ]
      : confirmedAt(now),
  });

describe("a semester", { ...needs(whyNoBubblewrap()), timeout: 1_800_000 }, () => {
  const folder = folderOfSuite();

  const semester = (...args: readonly string[]): Promise<Outcome> =>
    paxoslab("semester", ...args, "--folder", folder);
  const read = (path: string): Promise<string> => readFile(join(folder, path), "utf8");
  const rowsOf = async (path: string): Promise<readonly Record<string, string>[]> =>
    Papa.parse<Record<string, string>>(await read(path), { header: true, skipEmptyLines: true }).data;
  const enrolled = (now: number): readonly Student[] =>
    students.filter(({ from, to }) => from <= now && now <= to);

  /** The verdict on each text, by its digest: names play no part in the sum. */
  const verdicts = new Map<string, Grade>();
  const gradeOf = (student: Student, nth: number): Grade =>
    verdicts.get(digestOf(textOf(student, nth, exercises[nth]!)))!;

  function hundredths(student: Student, nth: number): number {
    const { result, of } = gradeOf(student, nth);
    if (result.kind !== "judged") throw new Error(`${student.email} was ${result.kind}.`);
    const { kind } = student.work[nth]!;
    expect(result.verdict.points === of).toBe(kind === "right");
    return kind === "broken" ? 0 : Math.round((1_000 * result.verdict.points) / of);
  }

  async function expectTotals(now: number, hasComplained = false): Promise<void> {
    const report = JSON.parse(await read(`grades/hw${now + 1}/judged.json`)) as ClassReport;
    for (const grade of report.grades) verdicts.set(grade.file!.sha256, grade);
    const wanted = enrolled(now).map((student) => {
      const due = student.work.slice(0, now + 1).flatMap((work, nth) => {
        if (work === null) return [];
        const days = student === ill && nth === 3 ? 0 : work.days;
        const byHand = hasComplained && student === complains && nth === 1 ? 200 : 0;
        const rule = nth >= 5 ? { perDay: 200, most: 2 } : { perDay: 100, most: 3 };
        return { judged: [hundredths(student, nth)], days, byHand, ...rule };
      });
      return `${student.email}: ${bestSum(due, now >= 5 ? 4 : 3) / 100} of ${10 * (now + 1 - student.from)}`;
    });
    const rows = await rowsOf("grades/total.csv");
    expect(rows.map((row) => `${row["email"]}: ${row["points"]} of ${row["of"]}`)).toEqual(wanted);
  }

  /** Each platform gets the points of the totals, under its own numbers. */
  async function expectUploads(nth: number, now: number): Promise<void> {
    const name = `hw${nth + 1}`;
    const totals = new Map(
      (await rowsOf("grades/total.csv")).map((row) => [row["email"], Number(row[name])]),
    );
    const [moodle, canvas] = [
      await rowsOf(`grades/${name}/moodle.csv`),
      await rowsOf(`grades/${name}/canvas.csv`),
    ];
    for (const one of enrolled(now).filter(({ work }) => work[nth] !== null)) {
      const inMoodle = moodle.find((row) => row["Identifier"] === `Participant ${moodleId(one, nth)}`);
      const inCanvas = canvas.find((row) => row["ID"] === `${1_000 + one.nth}`);
      if (one.platform === "moodle")
        expect(Number(inMoodle?.["Grade"]) / 10).toBeCloseTo(totals.get(one.email)!, 3);
      if (one.platform === "canvas") expect(Number(inCanvas?.[name])).toBe(totals.get(one.email));
    }
  }

  it.each([0, 1, 2, 3, 4, 5, 6, 7])(
    "homework %$ is graded and reviewed, and all totals are correct",
    async (now) => {
      const name = `hw${now + 1}`;
      await writeFile(join(folder, "course.yaml"), courseAt(now));
      await writeFile(join(folder, "class.csv"), rosterOf(enrolled(now)));
      const gradeAfter = async (days: number): Promise<string> => {
        await download(join(folder, "submissions", name), enrolled(now), {
          homework: now,
          exercises: [exercises[now]!],
          days,
        });
        const { code, stderr } = await semester("grade", name, "--seed", `${now}`);
        const flagged = stderr.match(/- \{ student: .*/g) ?? [];
        expect(code, stderr).toBe(flagged.length > 0 ? 5 : 0);
        confirmed.push(...flagged.flatMap((line) => parse(line) as typeof confirmed));
        await writeFile(join(folder, "course.yaml"), courseAt(now));
        const reviewed = await semester("grade", name, "--seed", `${now}`);
        expect(reviewed.code, reviewed.stderr).toBe(0);
        return stderr;
      };
      // Once, the instructor grades on Monday, and again when the late ones have come.
      if (now === 1) await gradeAfter(1);
      const said = await gradeAfter(7);
      if (now === 1) expect(said).toMatch(/points of hw2 have changed.*\n.*, quorum: – → /);
      if (now === 5) expect(said).toMatch(/points of hw[1-5] have changed, so distribute the files in /);
      await expectTotals(now);
      await expectUploads(now, now);
      const broken = enrolled(now).filter(({ work }) => work[now]?.kind === "broken");
      const flagged = confirmed.filter(({ exercise }) => exercise === exercises[now]);
      // A name that two students share is followed by an email address.
      expect(flagged.map(({ student }) => student.replace(/ \S+@\S+$/, "")).toSorted()).toEqual(
        broken.map((student) => student.name).toSorted(),
      );
    },
  );

  it("after a complaint, the file gets the same verdict, and an adjustment changes one total", async () => {
    const { student, result } = gradeOf(complains, 1);
    await writeFile(join(folder, "quorum.ts"), textOf(complains, 1, "quorum"));
    const [, seed] = /Seeds of your test inputs: quorum (\d+)/.exec(
      await read(`grades/hw2/pages/${complains.name.replace(/[ ']/g, "-")}.html`),
    )!;
    const { stdout } = await paxoslab("check", join(folder, "quorum.ts"), "--seed", seed!);
    expect(stdout, student).toContain(
      result.kind === "judged" && `${result.verdict.points} of ${result.verdict.of}`,
    );
    await writeFile(join(folder, "course.yaml"), courseAt(7, true));
    const { code, stderr } = await semester("total");
    expect(stderr.match(/.* → /g)).toEqual([expect.stringContaining(`${complains.name}, quorum`)]);
    // Those who have left are named for each of their four pieces of homework.
    expect([code, stderr.match(/owners of these submissions are uncertain/g)?.length]).toEqual([5, 4]);
    await expectTotals(7, true);
    for (const nth of exercises.keys()) await expectUploads(nth, 7);
  });

  it("paxoslab forget keeps the course's rules and deletes the students' data", async () => {
    expect((await paxoslab("forget", folder, "--yes")).code).toBe(0);
    expect((await readdir(folder)).sort()).toEqual(["course.yaml", "quorum.ts"]);
    expect(await read("course.yaml")).toMatch(/^homework:(?!.*student)/s);
  });
});
