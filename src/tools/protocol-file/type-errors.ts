import { execFile } from "node:child_process";
import { statSync } from "node:fs";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileLimits, readText } from "../../platform/files/index.ts";
import { codeFrame } from "../../kernel/language/index.ts";
import { languageOf, ProjectConfigs, type ProjectConfig } from "../../kernel/project/index.ts";
import { compilerOptions, findCompiler } from "../../kernel/service/index.ts";
import { removeTemporary } from "../../platform/runtime/index.ts";
import { formatCount } from "../../text/index.ts";

export interface TypeDiagnostic {
  /** Relative to the working directory. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** TypeScript's error code, such as 2322. */
  readonly code: number;
  readonly message: string;
}

export interface TypeOptions {
  /** Whether to allow implicit `any` in a file outside any project, which may be a quick sketch. Defaults to true. */
  readonly maySketch?: boolean;
}

/** Like {@link typeErrorsIn}, but prints a note and returns no errors if the compiler cannot be run. */
export async function tryTypeCheck(path: string, options?: TypeOptions): Promise<readonly TypeDiagnostic[]> {
  try {
    return await typeErrorsIn(path, options);
  } catch (error) {
    process.stderr.write(`The types were not checked: ${(error as Error).message}\n`);
    return [];
  }
}

/** The type errors in a file and in the files that it imports, by the rules of its project. */
export async function typeErrorsIn(
  path: string,
  { maySketch = true }: TypeOptions = {},
): Promise<readonly TypeDiagnostic[]> {
  const file = resolve(path);
  // The compiler has no size limit of its own. An oversized file is reported when it is loaded.
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) > fileLimits.source.bytes) return [];
  const config = new ProjectConfigs().for(dirname(file));
  if (!(await hasTypes(file, config))) return [];
  const folder = await mkdtemp(join(tmpdir(), "paxoslab-types-"));
  try {
    const options = optionsFor(dirname(file), config, maySketch);
    const settings = join(folder, "tsconfig.json");
    await writeFile(settings, JSON.stringify({ compilerOptions: options, files: [file] }));
    const errors = parseDiagnostics(await outputOf(findCompiler(), ["-p", folder, "--pretty", "false"]));
    const rejected = errors.find((error) => resolve(error.file) === settings);
    if (rejected) throw new Error(`TypeScript rejects a compiler option. ${rejected.message}`);
    return errors;
  } finally {
    removeTemporary(folder);
  }
}

/** Formats type errors, each with a code frame. */
export async function typeErrorsText(
  errors: readonly TypeDiagnostic[],
  heading = `${formatCount(errors.length, "type error")}:`,
): Promise<string> {
  const shown = await Promise.all(
    errors.slice(0, maxShown).map(async ({ file, line, column, code, message }) => {
      const frame = codeFrame(await readText(file), { line, column });
      return `${file}:${line}:${column} TS${code}: ${message}\n${frame}\n`;
    }),
  );
  const more = errors.length > maxShown ? [`And ${errors.length - maxShown} more.\n`] : [];
  return [`${heading}\n`, ...shown, ...more].join("\n");
}

const maxShown = 5;

/** A JavaScript file is type-checked only with `checkJs` or `// @ts-check`. */
async function hasTypes(file: string, config: ProjectConfig | undefined): Promise<boolean> {
  if (file.endsWith("ts") || config?.options.checkJs === true) return true;
  return /^\s*\/\/\s*@ts-check\b/m.test(await readText(file).catch(() => ""));
}

function optionsFor(folder: string, config: ProjectConfig | undefined, maySketch: boolean): object {
  return {
    ...compilerOptions(folder, config, languageOf(config, folder)),
    checkJs: config?.options.checkJs ?? false,
    ...(config === undefined && maySketch && { noImplicitAny: false }),
  };
}

/** Runs the compiler and returns its output. A non-zero exit code is not a failure here: it only means there are type errors. */
async function outputOf(command: string, args: readonly string[]): Promise<string> {
  return new Promise((done, fail) => {
    execFile(command, args, { maxBuffer: 2 ** 26 }, (error, stdout) => {
      if (error === null || typeof error.code === "number") done(stdout);
      else fail(error);
    });
  });
}

/** The compiler prints an error as `lock.ts(3,5): error TS2322: …`, and its causes in indented lines below. */
function parseDiagnostics(output: string): readonly TypeDiagnostic[] {
  return output.split(/\r?\n(?=\S)/).flatMap((text) => {
    const [, file, line, column, code, message = ""] =
      /^(.+?)\((\d+),(\d+)\): error TS(\d+): ([^]*)$/.exec(text.trimEnd()) ?? [];
    if (file === undefined || /(?:^|[\\/])node_modules[\\/]/.test(file)) return [];
    return {
      file,
      line: Number(line),
      column: Number(column),
      code: Number(code),
      message: summaryOf(message),
    };
  });
}

/** The error and its innermost cause. */
function summaryOf(message: string): string {
  const [first = "", ...causes] = message.split(/\r?\n/).map((line) => line.trim());
  const last = causes.at(-1);
  return last === undefined ? first : `${first} ${last}`;
}
