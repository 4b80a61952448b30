import { existsSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join } from "node:path";
import { ownManifest } from "../../platform/runtime/own-manifest.ts";
import { readModule } from "../../platform/files/read-sync.ts";

/** The package name at the start of a specifier; undefined for paths, URLs and built-in modules. */
export function packageName(specifier: string): string | undefined {
  if (isBuiltin(specifier)) return undefined;
  return /^(?:@[a-z0-9~-][\w.~-]*\/)?[a-z0-9~-][\w.~-]*(?=\/|$)/i.exec(specifier)?.[0];
}

/** Calls `find` on a folder and then on each of its ancestors, and returns the first defined result. */
export function findUpwards<T>(folder: string, find: (folder: string) => T | undefined): T | undefined {
  const parent = dirname(folder);
  return find(folder) ?? (parent === folder ? undefined : findUpwards(parent, find));
}

const ifPackage = (folder: string): string | undefined =>
  existsSync(join(folder, "package.json")) ? folder : undefined;

/** The folder of the installed package that files in `folder` would import. */
export function folderOfPackage(name: string, folder: string): string | undefined {
  return findUpwards(folder, (ancestor) => ifPackage(join(ancestor, "node_modules", name)));
}

/** Whether files in `folder` can import a package, which may be the package that contains them. */
export function isInstalled(name: string, folder: string): boolean {
  return folderOfPackage(name, folder) !== undefined || nearestManifest(folder)?.name === name;
}

/** The name of a package's DefinitelyTyped package, such as `@types/lodash`. */
export function typesPackageName(name: string): string {
  return `@types/${name.replace(/^@/, "").replace("/", "__")}`;
}

/** Every cell can import the package that contains the kernel, but not that package's dependencies. */
export const ownPackage = ownManifest === undefined ? undefined : readManifest(dirname(ownManifest))?.name;

/** Whether the files of a folder are ES modules by default. */
export function isModulePackage(folder: string): boolean {
  return nearestManifest(folder)?.type === "module";
}

function nearestManifest(folder: string): Manifest | undefined {
  const found = findUpwards(folder, ifPackage);
  return found === undefined ? undefined : readManifest(found);
}

const managers = [
  { name: "pnpm", command: "pnpm add", run: "pnpm exec", locks: ["pnpm-lock.yaml", "pnpm-workspace.yaml"] },
  { name: "yarn", command: "yarn add", run: "yarn", locks: ["yarn.lock"] },
  { name: "bun", command: "bun add", run: "bunx", locks: ["bun.lock", "bun.lockb"] },
  { name: "npm", command: "npm install", run: "npx", locks: ["package-lock.json", "npm-shrinkwrap.json"] },
] as const;

/** The command that runs a program of an installed package, such as `npx`. */
export function runCommand(folder: string): string {
  return detectPackageManager(folder).run;
}

/** The command that installs packages into the project of a folder. */
export function installCommand(folder: string, ...packages: readonly string[]): string {
  return [detectPackageManager(folder).command, ...packages].join(" ");
}

function detectPackageManager(folder: string): (typeof managers)[number] {
  const found = findUpwards(folder, (ancestor) => {
    const declared = String(readManifest(ancestor)?.packageManager);
    return (
      managers.find(({ name }) => declared.startsWith(`${name}@`)) ??
      managers.find(({ locks }) => locks.some((lock) => existsSync(join(ancestor, lock))))
    );
  });
  return found ?? managers[3];
}

export function missingPackage(name: string, folder: string): string {
  // This happens when only the kernel is installed. Do not suggest `npm install paxoslab`: that name on the registry is
  // not ours.
  if (name === "paxoslab")
    return "Cannot find package 'paxoslab'; install paxoslab.tgz from a release of Paxos Lab in this project.";
  const command = installCommand(folder, name);
  return `Cannot find package '${name}'; to install it, run: ${command} (in a cell: %${command})`;
}

export function missingTypes(name: string, folder: string): string {
  const command = installCommand(folder, typesPackageName(name));
  return `The package '${name}' has no type declarations, so its use is not checked. If they exist, install them with: ${command} (in a cell: %${command})`;
}

/** The fields of a package.json that the kernel reads. */
interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly main?: string;
  readonly types?: string;
  readonly typings?: string;
  readonly exports?: unknown;
  readonly packageManager?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** The package.json of a folder; undefined if it cannot be read. */
export function readManifest(folder: string): Manifest | undefined {
  try {
    return JSON.parse(readModule(join(folder, "package.json"))) as Manifest;
  } catch {
    return undefined;
  }
}
