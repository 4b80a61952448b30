import { existsSync, globSync } from "node:fs";
import { readFile, writeFile, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { catalogue } from "../../../course/judge/index.ts";
import {
  ProjectConfigs,
  installCommand,
  isInstalled,
  isModulePackage,
  runCommand,
} from "../../../notebook/kernel/project/index.ts";
import { badUsage, CliError, cannotBeWritten } from "../errors.ts";
import { newExitCode } from "../exit-codes.ts";

export interface NewFlags {
  readonly javascript?: true;
  readonly typescript?: true;
}

/** The complete example that is copied; the tests of this package check it. */
const example = new URL("../../../../docs/example-protocol/", import.meta.url);

/** Writes a protocol, its test and perhaps a tsconfig.json into the working directory, and says what to do next. */
export async function newProtocol(name: string, { javascript, typescript }: NewFlags): Promise<void> {
  if (!/^[a-z][a-z0-9]*(?:[-_][a-z0-9]+)*$/i.test(name)) {
    throw badUsage(
      `"${name}" cannot be the name of a protocol: use letters, digits and hyphens, such as two-phase-queue.`,
    );
  }
  if (javascript === true && typescript === true) {
    throw badUsage("--typescript and --javascript are two languages: name one.");
  }
  const folder = process.cwd();
  const style = styleOf(folder, javascript ? "JavaScript" : typescript ? "TypeScript" : undefined);
  const files = await filesFor(name, style);
  const there = Object.keys(files).find((file) => existsSync(join(folder, file)));
  if (there !== undefined) {
    throw new CliError(`${there} is there already: choose another name, or move it away.`, newExitCode.file);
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

/** For code that Node, vitest and paxoslab run as it is. */
const compilerOptions = {
  target: "es2024",
  module: "preserve",
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  skipLibCheck: true,
};

/** @param shown the path in messages. */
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

The protocol has a mistake. See the shortest run in which it goes wrong:

  ${run} paxoslab verify ${protocol}

Fix ${protocol} until the verdict is "Held". Add --watch to verify it again whenever you save.
The test keeps it that way:

${[...install, `  ${run} vitest run ${test}`].join("\n")}

The same file runs as real processes, which are killed while clients call:

  ${run} paxoslab cluster run ${protocol}
`;
}

type Language = "TypeScript" | "JavaScript";

/** The conventions of a project for its files. */
interface ProjectStyle {
  readonly language: Language;
  /** Of its ES modules: ".ts", ".mts", ".js" or ".mjs". */
  readonly extension: string;
  /** How other files import such a file: TypeScript may want the name of the file that it compiles to. */
  readonly importedAs: string;
  /** Whether no tsconfig.json applies to it. */
  readonly lacksConfig: boolean;
}

export function styleOf(folder: string, asked?: Language): ProjectStyle {
  const config = new ProjectConfigs().for(folder);
  const language = asked ?? languageOf(folder, config?.path);
  const isModule = isModulePackage(folder);
  if (language === "JavaScript") {
    const extension = isModule ? ".js" : ".mjs";
    return { language, extension, importedAs: extension, lacksConfig: false };
  }
  const { module = "", allowImportingTsExtensions, rewriteRelativeImportExtensions } = config?.options ?? {};
  // There, TypeScript takes a .ts file for CommonJS unless package.json says "module".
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

/** The complete example that is copied; the tests of this package check it. */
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
      `"${slug}" cannot be the name of an exercise: use lower-case letters, digits and hyphens, such as vector-clocks.`,
    );
  }
  if (catalogue.some((known) => known.slug === slug))
    throw new CliError(
      `The course has an exercise "${slug}" already: choose another name.`,
      newExitCode.file,
    );
  if (existsSync(join(course, slug)))
    throw new CliError(`${slug} is there already: choose another name, or move it away.`, newExitCode.file);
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

/** Only file names and the title change: the words of the example stay whole. */
const withName = (text: string, slug: string): string =>
  text
    .replaceAll(`${exampleSlug}.ts`, `${slug}.ts`)
    .replace("# Tickets", `# ${titleOf(slug)}`)
    .replace('title: "Tickets"', `title: "${titleOf(slug)}"`);

const titleOf = (slug: string): string => `${slug[0]!.toUpperCase()}${slug.slice(1).replaceAll("-", " ")}`;

interface NewExercise {
  readonly written: readonly string[];
  readonly hasCourse: boolean;
  /** How the project runs its packages: `npx`. */
  readonly run: string;
}

function stepsToExercise(slug: string, { written, hasCourse, run }: NewExercise): string {
  const listed = hasCourse ? `\nIn your course.yaml, add ${slug} to the list "exercises".\n` : "";
  return `Wrote ${written.join(", ")}.
${listed}
It is a complete small exercise. Put your own task into README.md and ${slug}.ts, a right solution into solution.ts, and
the questions with their points into judge.ts. Ask the judge what it says of the file that students begin with:

  ${run} paxoslab check ${slug} --course course.yaml

See it as students do:

  ${run} paxoslab lab --course course.yaml
`;
}
