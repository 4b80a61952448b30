import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ownSpec, startKernel, type Kernel } from "../../../src/kernel/client/index.ts";
import type { TypesMode } from "../../../src/kernel/service/types-mode.ts";

const builtKernel = join(import.meta.dirname, "../../../dist/kernel/main.js");

/**
 * Starts the built kernel in an empty temporary folder, where a lesson finds no solved exercises. Inside the repository,
 * tsconfig.json would map `paxoslab/*` to the sources, and checking their types would add about seven seconds to each lesson.
 */
export async function startLessonKernel(types: TypesMode): Promise<Kernel> {
  const cwd = await mkdtemp(join(tmpdir(), "lesson-"));
  const spec = { ...ownSpec(), argv: [process.execPath, builtKernel, "{connection_file}"] };
  return startKernel(spec, { cwd, env: { PAXOSLAB_KERNEL_TYPES: types, PAXOSLAB_WORK: join(cwd, "work") } });
}
