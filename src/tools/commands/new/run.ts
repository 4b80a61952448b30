import { existsSync, globSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import {
  ProjectConfigs,
  installCommand,
  isInstalled,
  isModulePackage,
  runCommand,
} from "../../../kernel/project/index.ts";
import { badUsage, CliError, cannotBeWritten } from "../../../platform/command/index.ts";
import { newExitCode } from "../exit-codes.ts";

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
  for (const [file, text] of Object.entries(files)) await writeNewFile(join(folder, file), text);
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
export async function writeNewFile(path: string, text: string, shown = path): Promise<void> {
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
