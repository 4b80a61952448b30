/** A class of 120 on four platforms, and its points by a sum that shares no code with the grader. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { zip } from "../fixtures.ts";
import { fromCourse } from "./class.ts";

export interface Student {
  readonly nth: number;
  readonly name: string;
  readonly email: string;
  readonly platform: "moodle" | "canvas" | "gradescope" | "github";
  /** The first and the last homework, counted from 0, for which the roster has the student. */
  readonly from: number;
  readonly to: number;
  /** For each homework: the days after the deadline, and what the programs are. Null if nothing comes. */
  readonly work: readonly ({ readonly days: number; readonly kind: "right" | "partly" | "broken" } | null)[];
}

const firstNames = "Asha Jürgen Zoë Łukasz Søren Ольга राम Nguyễn Ana-María Siân Ben Li".split(" ");
const lastNames = "Rao Müller O'Neil Groß Иванова शर्मा Öztürk Nuñez Das Kim".split(" ");
const platforms = ["moodle", "canvas", "gradescope", "github"] as const;

/** Students 0 to 7 are four pairs of one name, each pair on one platform. 0 to 3 leave, and 8 to 11 join. */
export function classOf(seed: number): readonly Student[] {
  const random = createRandom(seed, "semester");
  const names = random.shuffle(firstNames.flatMap((first) => lastNames.map((last) => `${first} ${last}`)));
  return names.map((name, nth) => {
    const [from, to] = [nth >= 8 && nth < 12 ? 2 : 0, nth < 4 ? 3 : 7];
    const work = Array.from({ length: 8 }, (_, homework) => {
      if (homework < from || homework > to || (nth >= 16 && random.chance(0.06))) return null;
      const days = random.chance(0.25) ? random.integer(1, 7) : 0;
      return { days, kind: random.pick(["right", "right", "right", "partly", "partly", "broken"] as const) };
    });
    const platform = platforms[nth % 4]!;
    return {
      nth,
      name: nth < 8 ? names[nth % 4]! : name,
      email: `s${nth}@uni.example`,
      platform,
      from,
      to,
      work,
    };
  });
}

const canvasId = ({ nth }: Student): number => 1_000 + nth;

/** Another one in each homework, and always the Canvas number of somebody else. */
export const moodleId = ({ nth }: Student, homework: number): number =>
  1_000 + ((nth + 1 + 4 * homework) % 120);

export const rosterOf = (students: readonly Student[]): string =>
  `Name,Email,ID,GitHub username\n${students.map((one) => `${one.name},${one.email},${canvasId(one)},gh${one.nth}x\n`).join("")}`;

/** Sundays at noon, in UTC. */
export const dayAfter = (homework: number, days: number, hour = 12): string =>
  `${new Date(Date.UTC(2026, 9, 11 + 7 * homework + days, hour)).toISOString().slice(0, 16).replace("T", " ")} Z`;

/** No two texts are equal, so the digest of a judged file tells whose it is. */
export function textOf(student: Student, homework: number, exercise: string): string {
  const right = readFileSync(fromCourse(`solutions/${exercise}/${exercise}.ts`), "utf8");
  const last = right.indexOf("{\n", right.lastIndexOf("export function")) + 2;
  const texts = {
    right,
    // The grader would flag any other exception that fails most checks, as a possible slip.
    partly: `${right.slice(0, last)}  throw new Error("Not implemented.");\n${right.slice(last)}`,
    broken: `${right}}`,
  };
  return `${texts[student.work[homework]!.kind]}// ${student.email}\n`;
}

export const digestOf = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Writes what the four platforms hand out so many days after the deadline. Student 12 sends a mail instead. */
export async function download(
  folder: string,
  students: readonly Student[],
  { homework, exercises, days = Infinity }: { homework: number; exercises: readonly string[]; days?: number },
): Promise<void> {
  const files: Record<string, Record<string, string>> = {
    moodle: {},
    canvas: {},
    gradescope: {},
    github: {},
    mail: {},
  };
  const tables = {
    worksheet: "Identifier,Full name,Email address,Maximum grade,Last modified (submission)\n",
    classroom: "github_username,submission_timestamp\n",
    times: "Email,Name,Handed in\n",
    metadata: "",
  };
  for (const one of students) {
    const { nth, name, email, platform } = one;
    const work = one.work[homework]!;
    const at = work === null || work.days > days ? null : dayAfter(homework, work.days, 9);
    const way = nth === 12 ? "mail" : platform;
    if (platform === "moodle")
      tables.worksheet += `Participant ${moodleId(one, homework)},${name},${email},100,${(way === "moodle" && at) || "-"}\n`;
    if (at === null) continue;
    if (way === "github") tables.classroom += `gh${nth}x,${at}\n`;
    // Canvas only says "late".
    if (way === "canvas" && work.days > 0) tables.times += `${email},${name},${at}\n`;
    if (way === "gradescope")
      tables.metadata += `submission_${nth}:\n  :submitters:\n  - :name: ${name}\n    :email: ${email}\n  :created_at: ${at}\n`;
    const lastFirst = name.split(" ").toReversed().join("").replace(/['-]/g, "").toLowerCase();
    for (const exercise of exercises) {
      const place = {
        moodle: `${name}_${moodleId(one, homework)}_assignsubmission_file/`,
        canvas: `${lastFirst}${work.days > 0 ? "_LATE" : ""}_${canvasId(one)}_77_`,
        gradescope: `export/submission_${nth}/`,
        github: `hw${homework + 1}-gh${nth}x/exercises/${exercise}/`,
        mail: `${name} ${at.slice(0, 10)}T09-00Z `,
      }[way];
      files[way]![`${place}${exercise}.ts`] = textOf(one, homework, exercise);
    }
  }
  const { mail, ...archives } = files;
  archives["gradescope"]!["export/submission_metadata.yml"] = tables.metadata;
  await mkdir(folder, { recursive: true });
  for (const [name, its] of Object.entries(archives))
    await writeFile(join(folder, `${name}-submissions.zip`), await zip(its));
  const loose = {
    ...mail,
    "worksheet.csv": tables.worksheet,
    "classroom.csv": tables.classroom,
    "times.csv": tables.times,
  };
  for (const [name, text] of Object.entries(loose)) await writeFile(join(folder, name), text);
}

/** A homework of one student, in hundredths of a point. Each exercise has 10 points. */
export interface Due {
  readonly judged: readonly number[];
  readonly days: number;
  readonly perDay: number;
  readonly most: number;
  readonly byHand: number;
}

/** Tries every way to spend the free days. */
export function bestSum([first, ...later]: readonly Due[], free: number): number {
  if (first === undefined) return 0;
  const sums = Array.from({ length: Math.min(free, first.days) + 1 }, (_, used) => {
    const paid = first.days - used;
    const left = first.judged.map((points) =>
      paid > first.most ? 0 : Math.max(0, points - paid * first.perDay),
    );
    return left.reduce((sum, points) => sum + points, first.byHand) + bestSum(later, free - used);
  });
  return Math.max(...sums);
}
