import { existsSync, globSync } from "node:fs";
import { readFile, writeFile, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { catalogue } from "../../core/index.ts";
import {
  ProjectConfigs,
  installCommand,
  isInstalled,
  isModulePackage,
  runCommand,
} from "../../../kernel/project/index.ts";
import { badUsage, CliError, cannotBeWritten } from "../../../platform/command/errors.ts";
import { newExitCode } from "../../../platform/command/exit-codes.ts";
import { capitalise } from "../../../text/index.ts";

export interface NewFlags {
  readonly javascript?: true;
  readonly typescript?: true;
}

/** The example that is copied. This package's tests keep it working. */
const example = new URL("../../../../docs/example-protocol/", import.meta.url);

/**
 * Writes a protocol, its test and, if needed, a tsconfig.json into the working directory, and prints the next steps.
 */
export async function newProtocol(name: string, { javascript, typescript }: NewFlags): Promise<void> {
  if (!/^[a-z][a-z0-9]*(?:[-_][a-z0-9]+)*$/i.test(name)) {
    throw badUsage(
      `"${name}" is not a valid protocol name. Use letters, digits and hyphens, as in two-phase-queue.`,
    );
  }
  if (javascript === true && typescript === true) {
    throw badUsage("Specify either --typescript or --javascript, not both.");
  }
  const folder = process.cwd();
  const style = styleOf(folder, javascript ? "JavaScript" : typescript ? "TypeScript" : undefined);
  const files = await filesFor(name, style);
  const existing = Object.keys(files).find((file) => existsSync(join(folder, file)));
  if (existing !== undefined) {
    throw new CliError(`${existing} already exists. Move it away, or choose another name.`, newExitCode.file);
  }
  for (const [file, text] of Object.entries(files)) await write(join(folder, file), text);
  process.stdout.write(nextSteps(Object.keys(files), folder));
}

async function filesFor(
  name: string,
  { language, extension, importedAs, lacksConfig }: ProjectStyle,
): Promise<Readonly<Record<string, string>>> {
  const protocol = await readFile(
    new URL(language === "TypeScript" ? "store.ts" : "store.js", example),
    "utf8",
  );
  const test = await readFile(new URL("store.test.ts", example), "utf8");
  return {
    [`${name}${extension}`]: protocol.replace('name: "store"', `name: "${name}"`),
    [`${name}.test${extension}`]: test.replace("./store.ts", `./${name}${importedAs}`),
    ...(lacksConfig && { "tsconfig.json": `${JSON.stringify({ compilerOptions }, null, 2)}\n` }),
  };
}

/** Options for code that Node, vitest and paxoslab run without a build step. */
const compilerOptions = {
  target: "es2024",
  module: "preserve",
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
};

/** @param shown the path as it appears in messages. */
async function write(path: string, text: string, shown = path): Promise<void> {
  try {
    // `wx` fails if the file has appeared meanwhile.
    await writeFile(path, text, { flag: "wx" });
  } catch (error) {
    throw cannotBeWritten(shown, error, newExitCode.file);
  }
}

function nextSteps(files: readonly string[], folder: string): string {
  const [protocol, test] = files;
  const run = runCommand(folder);
  const install = isInstalled("vitest", folder) ? [] : [`  ${installCommand(folder, "-D", "vitest")}`];
  return `Wrote ${files.join(", ")}.

The protocol has a bug. To see the shortest run that triggers it:

  ${run} paxoslab verify ${protocol}

Fix ${protocol} until the verdict is "Held". Add --watch to verify it again whenever you save.
The test then guards against regressions:

${[...install, `  ${run} vitest run ${test}`].join("\n")}

The same file also runs as real processes, which are killed while clients send requests:

  ${run} paxoslab cluster run ${protocol}
`;
}

type Language = "TypeScript" | "JavaScript";

/** A project's conventions for source files. */
interface ProjectStyle {
  readonly language: Language;
  /** The extension of its ES modules: ".ts", ".mts", ".js" or ".mjs". */
  readonly extension: string;
  /** The extension to write in imports. TypeScript may require the compiled file's extension there, such as ".js" for ".ts". */
  readonly importedAs: string;
  /** Whether no tsconfig.json applies to the folder. */
  readonly lacksConfig: boolean;
}

export function styleOf(folder: string, requested?: Language): ProjectStyle {
  const config = new ProjectConfigs().for(folder);
  const language = requested ?? languageOf(folder, config?.path);
  const isModule = isModulePackage(folder);
  if (language === "JavaScript") {
    const extension = isModule ? ".js" : ".mjs";
    return { language, extension, importedAs: extension, lacksConfig: false };
  }
  const { module = "", allowImportingTsExtensions, rewriteRelativeImportExtensions } = config?.options ?? {};
  // With these settings, TypeScript treats a .ts file as CommonJS unless package.json has "type": "module".
  const isLikeNode = /^(?:node|commonjs)/i.test(module);
  const extension = isLikeNode && !isModule ? ".mts" : ".ts";
  const importsSources =
    config === undefined || allowImportingTsExtensions === true || rewriteRelativeImportExtensions === true;
  const importedAs = importsSources ? extension : extension.replace("t", "j");
  return { language, extension, importedAs, lacksConfig: config === undefined };
}

/** TypeScript, unless the project has JavaScript only. */
function languageOf(folder: string, config: string | undefined): Language {
  if (config !== undefined) return config.endsWith("jsconfig.json") ? "JavaScript" : "TypeScript";
  const files = globSync(["*", "*/*"], { cwd: folder, exclude: ["node_modules"] });
  const has = (pattern: RegExp): boolean => files.some((file) => pattern.test(file));
  return has(/\.[cm]?jsx?$/) && !has(/\.[cm]?tsx?$/) ? "JavaScript" : "TypeScript";
}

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
    await write(join(course, path), text, path);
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
