/** Plays the instructor of a generated semester: fills its folder, grades it with prepared verdicts, and follows the advice. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import {
  findDoubts,
  semesterPaths,
  withChanges,
  withTables,
} from "../../../src/grader/commands/grade/semester-folder.ts";
import {
  readCourse,
  readRoster,
  Semester,
  type ClassReport,
  type Doubt,
  type GradedHomework,
} from "../../../src/grader/index.ts";
import {
  courseOf,
  downloadOf,
  due,
  emailsOf,
  extensionOf,
  onPlatform,
  rosterOf,
  tablesOf,
  timeOf,
  type Texts,
} from "./delivery.ts";
import { judgePrepared } from "./prepared.ts";
import { isGradedEarly, pointsSet, unknownStatus, type Homework, type Person, type Truth } from "./truth.ts";

export interface Outcome {
  readonly semester: Semester;
  readonly graded: readonly GradedHomework[];
  readonly doubts: readonly (Doubt & { readonly homework: Homework })[];
}

export const aboutLeftovers = "a file or a status";
export const aboutChecks = "No check ran";
export const aboutLateness = "disagree about who is late";

export class Instructor {
  readonly #truth: Truth;
  readonly #folder: string;
  /** What `semester` keeps in judged.json and grades.json. */
  readonly #judged = new Map<Homework, ClassReport>();
  readonly #grades = new Map<Homework, ClassReport>();
  /** Folders that have not changed since they were read, because reading takes most of the time. */
  readonly #folders = new Map<Homework, GradedHomework>();
  /** The files in each homework's folder, by their source. */
  readonly #files = new Map<string, Texts>();

  constructor(truth: Truth, folder: string) {
    [this.#truth, this.#folder] = [truth, folder];
  }

  /** Delivers and grades each homework, with its mishap. */
  async teach(): Promise<void> {
    this.#write("course.yaml", courseOf(this.#truth));
    this.#write("class.csv", rosterOf(this.#truth));
    for (const homework of this.#truth.homework) {
      const { mishap } = homework;
      const moment =
        isGradedEarly(homework) && onPlatform(homework, "deadline").length > 0 ? "deadline" : "end";
      this.#replace(homework, "emails", emailsOf(homework, this.#truth, mishap));
      this.#replace(homework, "download", downloadOf(homework, moment));
      this.#replace(homework, "tables", tablesOf(homework, moment, mishap, this.#truth));
      await this.#judge(homework);
      if (moment === "end") continue;
      await this.total();
      if (mishap !== "stale download") this.#replace(homework, "download", downloadOf(homework, "end"));
      if (mishap !== "stale table")
        this.#replace(homework, "tables", tablesOf(homework, "end", mishap, this.#truth));
      if (mishap !== "not judged again") await this.#judge(homework);
    }
  }

  /** `paxoslab semester total`, without writing its pages. */
  async total(): Promise<Outcome> {
    const paths = semesterPaths(this.#folder);
    const [course, roster] = [
      readCourse(this.#read("course.yaml"), paths.course),
      readRoster(this.#read("class.csv"), paths.roster),
    ];
    const setting = { paths, course, roster };
    const homework = [...this.#judged.keys()];
    const graded: GradedHomework[] = [];
    for (const one of homework) {
      const earlier = this.#grades.get(one) ?? null;
      const read =
        this.#folders.get(one) ??
        (await withChanges(
          await withTables(setting.course.homework[one.nth]!, this.#judged.get(one)!, earlier, setting),
          setting,
        ));
      this.#folders.set(one, read);
      graded.push({ ...read, timed: earlier?.timed ?? [] });
    }
    const semester = new Semester(graded, setting.course, setting.roster);
    for (const [nth, one] of graded.entries()) this.#grades.set(homework[nth]!, semester.reportOf(one));
    const doubts = graded.flatMap((one, nth) =>
      findDoubts(semester, one, setting).map((doubt) => ({ ...doubt, homework: homework[nth]! })),
    );
    return { semester, graded, doubts };
  }

  /** The true authors of the submission that a report calls by this name. */
  authorsOf(homework: Homework, student: string): readonly Person[] {
    const grade = this.#judged
      .get(homework)!
      .grades.find((one) => (one.handedInAs ?? one.student) === student && one.result.kind === "judged");
    if (grade?.result.kind !== "judged") return [];
    const { questions } = grade.result.verdict;
    const { authors } = homework.submissions.find(({ serial }) => serial === questions)!;
    return authors.filter(({ email }) => email === (grade.email ?? email));
  }

  /** Does what a doubt says and no more. Where it asks for a name or a time, the instructor finds out the true one. */
  async follow({ text, lines = [], homework }: Outcome["doubts"][number]): Promise<void> {
    if (!text.includes('under "owners:"')) this.#folders.delete(homework);
    const isTimesWanted = /their times in (.*):$/.exec(text);
    if (text.includes("move the dates of emailed files")) {
      rmSync(isTimesWanted![1]!);
      this.#replace(homework, "emails", emailsOf(homework, this.#truth, null));
      await this.#judge(homework);
    }
    if (/Download the submissions again|If the download is older/.test(text)) {
      this.#replace(homework, "download", downloadOf(homework, "end"));
      await this.#judge(homework);
    } else if (
      text.includes("Put the date into the name") ||
      lines.some((line) => line.includes("put the email address"))
    ) {
      this.#replace(homework, "emails", emailsOf(homework, this.#truth, null));
      await this.#judge(homework);
    } else if (text.includes('Run "paxoslab semester grade')) await this.#judge(homework);
    else if (text.includes('under "owners:"')) this.#decide(homework, lines);
    else if (text.includes(aboutLateness)) this.#copyDeadlines(homework);
    else if (text.includes(aboutLeftovers) || text.includes(aboutChecks)) await this.#review(homework, lines);
    else if (
      text.includes("Add Moodle's grading worksheet") ||
      (text.includes("If the table is older") && homework.platform === "moodle" && isGradedEarly(homework))
    )
      this.#replace(homework, "tables", tablesOf(homework, "end", null, this.#truth));
    else if (isTimesWanted) this.#giveTimes(homework, isTimesWanted[1]!, lines, text.includes("confirm"));
    else if (text.includes("or delete them")) for (const line of lines) this.#deleteRow(homework, line);
    else if (text.includes("have no sign"))
      this.#write(
        "course.yaml",
        this.#read("course.yaml").replaceAll(`points: ${pointsSet}\n`, `set: ${pointsSet}\n`),
      );
    else throw new Error(`Nobody knows what to do about: ${text}`);
  }

  /** Tidies the files that are named. Where a file or a status has to stay, acts on it and confirms the grade. */
  async #review(homework: Homework, lines: readonly string[]): Promise<void> {
    if (lines.some((line) => /It imports|account: .*\.(?:ts|txt)/.test(line))) {
      this.#replace(homework, "download", downloadOf(homework, "end", true));
      return this.#judge(homework);
    }
    if (lines.some((line) => line.includes(unknownStatus))) this.#copyDeadlines(homework);
    const course = parse(this.#read("course.yaml")) as { adjust: object[] };
    course.adjust.push(...(parse(lines.join("\n")) as object[]));
    this.#write("course.yaml", stringify(course));
  }

  /** Brings the course file into line with the platform. */
  #copyDeadlines(homework: Homework): void {
    const course = parse(this.#read("course.yaml")) as {
      homework: Record<string, { deadline: string }>;
      extensions: object[];
    };
    course.homework[homework.name]!.deadline = due(homework, 0);
    const granted = this.#truth.favours.filter(
      (one) => one.homework === homework && one.status === unknownStatus,
    );
    course.extensions.push(...granted.map(extensionOf));
    this.#write("course.yaml", stringify(course));
  }

  #decide(homework: Homework, lines: readonly string[]): void {
    const entries = lines.map((line) => {
      const [, name] = /submission: (".*?")/.exec(line) ?? [];
      if (name === undefined) return line;
      const authors = this.authorsOf(homework, JSON.parse(name) as string);
      const emails = authors.filter((one) => this.#truth.enrolled.includes(one)).map(({ email }) => email);
      return line.replace("WHO", emails.length > 1 ? `[${emails.join(", ")}]` : (emails[0] ?? "nobody"));
    });
    const course = this.#read("course.yaml");
    const heading = course.includes("\nowners:") ? "" : "owners:\n";
    this.#write("course.yaml", `${course}${heading}${entries.map((line) => `  ${line}\n`).join("")}`);
  }

  #giveTimes(
    homework: Homework,
    file: string,
    [header, ...rows]: readonly string[],
    isOfPlatform: boolean,
  ): void {
    const filled = rows.map((row) => {
      const [name] = row.split(",");
      const person = this.#truth.enrolled.find((one) => name === one.name || name!.endsWith(one.email))!;
      const submissions = homework.submissions.filter(
        ({ authors, isDraft }) => authors.includes(person) && !isDraft,
      );
      const undated =
        homework.mishap === "email without a date" && !isOfPlatform
          ? submissions.find(({ isEmail }) => isEmail)
          : undefined;
      return row.replace("YYYY-MM-DD HH:MM", timeOf(homework, undated ?? submissions[0]!));
    });
    appendFileSync(
      file,
      [...(existsSync(file) ? [] : [header]), ...filled].map((row) => `${row}\n`).join(""),
    );
  }

  #deleteRow(homework: Homework, line: string): void {
    const [, student, table] = /^(?:.* )?(\S+): .* in (.*)$/.exec(line)!;
    const file = join("submissions", homework.name, table!);
    const rows = this.#read(file)
      .split("\n")
      .filter((row) => row !== "" && !row.includes(student!));
    this.#write(file, rows.map((row) => `${row}\n`).join(""));
  }

  async #judge(homework: Homework): Promise<void> {
    const shards = homework.submissions.length % 3 === 0 ? 2 : 1;
    const report = await judgePrepared(
      join(this.#folder, "submissions", homework.name),
      homework.exercises,
      shards,
    );
    this.#folders.delete(homework);
    this.#judged.set(homework, report);
  }

  #replace(homework: Homework, source: "download" | "tables" | "emails", files: Texts): void {
    const { name } = homework;
    this.#folders.delete(homework);
    const folder = join("submissions", name);
    for (const path of Object.keys(this.#files.get(`${name} ${source}`) ?? {}))
      rmSync(join(this.#folder, folder, path.split("/")[0]!), { recursive: true, force: true });
    for (const [path, text] of Object.entries(files)) this.#write(join(folder, path), text);
    this.#files.set(`${name} ${source}`, files);
  }

  #read = (path: string): string => readFileSync(join(this.#folder, path), "utf8");

  #write(path: string, text: string): void {
    mkdirSync(dirname(join(this.#folder, path)), { recursive: true });
    writeFileSync(join(this.#folder, path), text);
  }
}
