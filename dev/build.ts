import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parts as productParts } from "./parts.ts";
import { root } from "./places.ts";

/** A part of the build. It is out of date if its sources are not those that it was built from. */
interface Part {
  readonly sources: readonly string[];
  readonly except?: readonly string[];
  /** Each command is a file for Node, with its arguments. */
  readonly commands: readonly string[];
}

const vite = "node_modules/vite/bin/vite.js build --logLevel warn";

/** No page may import these: see parts.ts. */
const neverInPages = ["src/{cli,cluster,site,workshop,lab/server,*/commands}/**"];

const parts = {
  core: { sources: ["dev/core.ts", "src/engine/check/assembly/*.ts"], commands: ["dev/core.ts"] },
  programs: {
    sources: [
      "tsconfig*.json",
      "rolldown.config.ts",
      "dev/{licences,parts,places,side-effects}.ts",
      "src/**/*.{ts,js,json}",
    ],
    except: ["src/lab/client/**"],
    commands: [
      "node_modules/typescript/bin/tsc -p tsconfig.build.json",
      "rolldown.config.ts",
      "dist/kernel/service/join-declarations.js",
    ],
  },
  page: {
    sources: [
      "vite.config.ts",
      "dev/{licences,parts,places,side-effects}.ts",
      "LICENSE",
      "src/**/*.*",
      "docs/glossary.md",
    ],
    except: [...neverInPages, "src/**/README.md"],
    commands: [vite],
  },
  player: {
    sources: ["{dev,src/platform/files}/licences.ts", "dev/{parts,side-effects}.ts", "src/**/*.{ts,tsx,css}"],
    except: neverInPages,
    commands: ["player", "board", "levels", "knob"].map(
      (mode) => `${vite} --config src/lab/client/player/vite.config.ts --mode ${mode}`,
    ),
  },
  exercises: {
    sources: ["dev/exercises.ts", "exercises/**/*.*", "src/judge/study/released-stubs.json"],
    commands: ["dev/exercises.ts"],
  },
} satisfies Record<string, Part>;

export type PartName = keyof typeof parts;

export const allParts = Object.keys(parts) as readonly PartName[];

/** Builds those parts that are out of date, side by side. All of them need the core. */
export async function build(names: readonly PartName[] = allParts): Promise<void> {
  await update("core");
  await Promise.all(names.map(update));
}

/** The digests of what the parts were built from. They lie in `dist`, so that they go when it goes. */
const stamps = join(root, "dist/.built");

async function update(name: PartName): Promise<void> {
  const [stamp, digest] = [join(stamps, name), digestOf(parts[name])];
  const isThere = name !== "core" || existsSync(join(root, "src/engine/check/engine/compiled.ts"));
  if (isThere && existsSync(stamp) && readFileSync(stamp, "utf8") === digest) return;
  rmSync(stamp, { force: true });
  process.stdout.write(`Building the ${name} …\n`);
  if (name === "programs") removeOrphans();
  // Otherwise Vite keeps what helps developers, such as the paths of sources, when tests build.
  const env = { ...process.env, NODE_ENV: "production" };
  for (const command of parts[name].commands) {
    const child = spawn(process.execPath, command.split(" "), { cwd: root, env, stdio: "inherit" });
    const [code] = (await once(child, "close")) as [number | null];
    if (code !== 0) throw new Error(`The ${name} cannot be built: ${command} failed.`);
  }
  mkdirSync(dirname(stamp), { recursive: true });
  writeFileSync(stamp, digest);
}

/** Of names and texts. Times would not show a file that is gone, and would change with each change of branch. */
function digestOf({ sources, except = [] }: Part): string {
  const hash = createHash("sha1");
  for (const file of globSync(["package.json", ...sources], { cwd: root, exclude: except }).sort()) {
    const path = join(root, file);
    if (statSync(path).isFile()) hash.update(`\0${file}\0`).update(readFileSync(path));
  }
  return hash.digest("hex");
}

/** A module whose source is gone must not be found by a program that still names it. */
function removeOrphans(): void {
  const exclude = ["dist/lab/{page,player,board,levels,knob}/**", "dist/kernel/declarations/**"];
  const built = `dist/{${Object.keys(productParts).join()}}/**/*.{js,d.ts}`;
  for (const file of globSync(built, { cwd: root, exclude })) {
    const source = join(root, file.replace("dist", "src").replace(/\.(?:js|d\.ts)$/, ""));
    if (!existsSync(`${source}.ts`) && !existsSync(`${source}.js`)) rmSync(join(root, file));
  }
  // The last two are folders of version 0.5.0.
  for (const folder of ["chunks", "libraries", "beside", "node_modules", "notebook", "programs"])
    rmSync(join(root, "dist", folder), { recursive: true, force: true });
}

// npm calls this after an installation, before a package is made, before `npm start`, and at the first `npx paxoslab`.
if (import.meta.main) {
  if (!process.argv.includes("--changed")) rmSync(stamps, { recursive: true, force: true });
  await build();
}
