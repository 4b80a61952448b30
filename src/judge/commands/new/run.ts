import { existsSync } from "node:fs";
import { readFile, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { runCommand } from "../../../kernel/project/index.ts";
import { badUsage, CliError, cannotBeWritten } from "../../../platform/command/index.ts";
import { capitalise } from "../../../text/index.ts";
import { newExitCode } from "../../../tools/commands/exit-codes.ts";
import { writeNewFile } from "../../../tools/commands/new/run.ts";
import { catalogue } from "../../core/index.ts";

/** The example that is copied. This package's tests keep it working. */
const exampleCourse = new URL("../../../../docs/example-course/", import.meta.url);
const exampleSlug = "tickets";

/**
 * Writes an exercise for a course into a folder of its own, and a course file if there is none.
 *
 * @param course the folder of the course.
 */
export async function newExercise(slug: string, course = process.cwd()): Promise<void> {
  if (!/^[a-z][a-z0-9-]*$/.test(slug)) {
    throw badUsage(
      `"${slug}" is not a valid exercise name. Use lower-case letters, digits and hyphens, as in vector-clocks.`,
    );
  }
  if (catalogue.some((known) => known.slug === slug))
    throw new CliError(
      `The course already has an exercise "${slug}". Choose another name.`,
      newExitCode.file,
    );
  if (existsSync(join(course, slug)))
    throw new CliError(`${slug} already exists. Move it away, or choose another name.`, newExitCode.file);
  const renamed = (text: string): string => text.replaceAll(exampleSlug, slug);
  const folder = new URL(`${exampleSlug}/`, exampleCourse);
  const written: string[] = [];
  const writeNew = async (path: string, text: string): Promise<void> => {
    await writeNewFile(join(course, path), text, path);
    written.push(path);
  };
  await mkdir(join(course, slug)).catch((error: unknown) => {
    throw cannotBeWritten(slug, error, newExitCode.file);
  });
  for (const name of await readdir(folder)) {
    const text = await readFile(new URL(name, folder), "utf8");
    await writeNew(join(slug, renamed(name)), withName(text, slug));
  }
  const hasCourse = existsSync(join(course, "course.yaml"));
  if (!hasCourse)
    await writeNew("course.yaml", renamed(await readFile(new URL("course.yaml", exampleCourse), "utf8")));
  process.stdout.write(stepsToExercise(slug, { written, hasCourse, run: runCommand(course) }));
}

/** Renames only the files and the title, so that the example's prose stays intact. */
const withName = (text: string, slug: string): string =>
  text
    .replaceAll(`${exampleSlug}.ts`, `${slug}.ts`)
    .replace("# Tickets", `# ${titleOf(slug)}`)
    .replace('title: "Tickets"', `title: "${titleOf(slug)}"`);

const titleOf = (slug: string): string => capitalise(slug.replaceAll("-", " "));

interface NewExercise {
  readonly written: readonly string[];
  readonly hasCourse: boolean;
  /** The project's package runner, such as `npx`. */
  readonly run: string;
}

function stepsToExercise(slug: string, { written, hasCourse, run }: NewExercise): string {
  const listed = hasCourse ? `\nIn your course.yaml, add ${slug} to the list "exercises".\n` : "";
  return `Wrote ${written.join(", ")}.
${listed}
This is a small, complete exercise. Put your own task into README.md and ${slug}.ts, a correct solution into solution.ts, and
the checks and their points into judge.ts. To run the judge on the stub that students start from:

  ${run} paxoslab check ${slug} --course course.yaml

To see the exercise as students do:

  ${run} paxoslab lab --course course.yaml
`;
}
