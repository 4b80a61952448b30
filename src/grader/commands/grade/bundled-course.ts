/** The part of a course that goes into a bundle for Gradescope or GitHub Actions, where other people may read it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { stringify } from "yaml";
import { catalogue, type PackedExercise } from "../../../judge/core/index.ts";
import { fileLimits, readBytes } from "../../../platform/files/index.ts";
import { parseCourseYaml, type Fields } from "../../course/fields.ts";
import type { Course } from "../../index.ts";
import { isRecord } from "../../../text/index.ts";
import { loadCourse, readUserFile } from "./course.ts";
import type { GeneratedFile } from "./deliver.ts";
import { coursePath } from "./templates.ts";

export interface BundledCourse {
  readonly course: Course;
  /** The course file and the course's own exercises, by their paths in the bundle. */
  readonly files: readonly GeneratedFile[];
  /** The keys of the course file that are about single students, and are therefore missing from the bundle. */
  readonly personalKeys: readonly string[];
}

/** The rules that apply to every student. Only listed keys are copied, so that a new key is private by default. */
const sharedKeys = [
  "title",
  "homework",
  "points",
  "deadline",
  "timeZone",
  "dates",
  "grace",
  "late",
  "weights",
];

/** Keys that contain no personal data but are not copied verbatim into the bundle. */
const localKeys = ["exercises", "hideSolutions", "keepUntil", "scoring", "unsafe"];

/** @param graded the exercises that the bundle grades; empty for all. */
export async function bundleCourse(file: string, graded: readonly string[]): Promise<BundledCourse> {
  const course = await loadCourse(file);
  const text = await readUserFile(file, (text) => text, fileLimits.course);
  const fields = parseCourseYaml(text) as Fields;
  const { included = [], omitted = [] } = Object.groupBy(
    catalogue.flatMap(({ packed }) => packed ?? []),
    ({ slug }) => (graded.length === 0 || graded.includes(slug) ? "included" : "omitted"),
  );
  const rules = {
    ...sharedRules(fields, slugsOf(omitted)),
    ...(included.length > 0 && { exercises: slugsOf(included) }),
  };
  const exercises = await Promise.all(included.map(exerciseFiles));
  return {
    course,
    files: [{ path: coursePath, content: yamlOf(rules) }, ...exercises.flat()],
    personalKeys: Object.keys(fields).filter((key) => isPersonal(key) && !isEmpty(fields[key])),
  };
}

const slugsOf = (exercises: readonly PackedExercise[]): readonly string[] =>
  exercises.map(({ slug }) => slug);

const isPersonal = (key: string): boolean => !sharedKeys.includes(key) && !localKeys.includes(key);

const isEmpty = (value: unknown): boolean => value === "" || (Array.isArray(value) && value.length === 0);

/** Serialises the parsed rules instead of copying the course file, so that the instructor's comments are left out. */
const yamlOf = (rules: Fields): string => stringify(rules, { schema: "failsafe", lineWidth: 0 });

/**
 * Selects the rules that apply to every student.
 *
 * @param omitted the exercises that are not in the bundle. Their rules are removed, because the bundle's grader would reject a
 * rule for an unknown exercise.
 */
function sharedRules(fields: Fields, omitted: readonly string[]): Fields {
  const isKept = (slug: unknown): boolean => !omitted.includes(String(slug));
  const keptHomework = ([name, homework]: [string, unknown]): readonly [string, Fields][] => {
    const exercises = [(homework as Fields)["exercises"]].flat().filter(isKept);
    return exercises.length === 0 ? [] : [[name, { ...(homework as Fields), exercises }]];
  };
  const kept = (key: string, value: unknown): unknown => {
    if (!isRecord(value) || key === "late") return value;
    const entries = Object.entries(value);
    return Object.fromEntries(
      key === "homework" ? entries.flatMap(keptHomework) : entries.filter(([slug]) => isKept(slug)),
    );
  };
  return Object.fromEntries(
    sharedKeys.filter((key) => key in fields).map((key) => [key, kept(key, fields[key])]),
  );
}

/** The exercise's judge and its stub. */
async function exerciseFiles({ slug, folder }: PackedExercise): Promise<readonly GeneratedFile[]> {
  const texts = [`${slug}.ts`]
    .filter((name) => existsSync(join(folder, name)))
    .map(async (name) => ({
      path: name,
      content: await readBytes(join(folder, name), fileLimits.attachment),
    }));
  return [
    { path: "judge.ts", content: 'export { default } from "./judge.min.js";\n' },
    { path: "judge.min.js", content: await minifiedJudge(folder) },
    ...(await Promise.all(texts)),
  ].map(({ path, content }) => ({ path: `course/${slug}/${path}`, content }));
}

/**
 * Bundles an exercise's judge into one minified file. The judge has to contain the solution, because it compares a
 * submission's answers with the solution's, but minifying at least removes the comments and local names.
 */
async function minifiedJudge(folder: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(folder, "judge.ts")],
    bundle: true,
    write: false,
    format: "esm",
    platform: "node",
    external: ["paxoslab/*"],
    minify: true,
    legalComments: "none",
    tsconfigRaw: "{}",
  });
  return outputFiles[0]!.text;
}
