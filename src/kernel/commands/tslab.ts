/** Downloads stock tslab on first use, so that `--kernel tslab` works without a separate installation. */
import { spawnSync } from "node:child_process";
import { existsSync, renameSync } from "node:fs";
import { delimiter, join } from "node:path";
import envPaths from "env-paths";
import { makeFolder, writeAtomically } from "../../platform/files/index.ts";
import { findKernelSpecs } from "../client/index.ts";
import { download, NpmError, withRetries, type Staging } from "../../platform/runtime/index.ts";
import { cannotBeWritten, CliError } from "../../platform/command/index.ts";

/** The versions that the lessons are tested with. tslab itself accepts any zeromq 6. */
const dependencies = { tslab: "1.0.22", zeromq: "6.8.0" };

const name = `tslab ${dependencies.tslab}`;

const program = "node_modules/tslab/bin/tslab";

/**
 * If `kernel` is tslab and the user has not installed it, downloads it into the cache unless it is already there, and
 * adds it to `JUPYTER_PATH`, where this process and its children look for kernels.
 *
 * @throws CliError with `exitCode` if tslab cannot be installed.
 */
export async function provideTslab(kernel: string, exitCode: number): Promise<void> {
  if (kernel.toLowerCase() !== "tslab" || (await findKernelSpecs()).some((spec) => spec.name === "tslab"))
    return;
  const { cache } = envPaths("paxoslab", { suffix: "" });
  const folder = join(cache, `tslab-${dependencies.tslab}`);
  const spec = {
    argv: [process.execPath, join(folder, program), "kernel", "--config-path", "{connection_file}"],
    display_name: "TypeScript (tslab)",
    language: "typescript",
  };
  try {
    makeFolder(cache);
    if (!existsSync(join(folder, program))) {
      process.stderr.write(`Downloading ${name} from npm into ${folder}. This happens only once.\n`);
      download(folder, { packages: dependencies, program, finish });
    }
    // Written on every start, because the path of Node may have changed.
    makeFolder(join(folder, "kernels", "tslab"));
    await writeAtomically(join(folder, "kernels", "tslab", "kernel.json"), JSON.stringify(spec));
  } catch (error) {
    if (!(error instanceof NpmError)) throw cannotBeWritten(folder, error, exitCode);
    const message = `${name} cannot be installed: ${error.message}. To use the built-in kernel, leave out --kernel.`;
    throw new CliError(message, exitCode, { cause: error });
  }
  process.env["JUPYTER_PATH"] = [folder, process.env["JUPYTER_PATH"]].filter(Boolean).join(delimiter);
}

/** zeromq ships binaries for the common platforms, and has to be compiled on the others. */
function finish({ modules, result, npm }: Staging): void {
  const loads = (): boolean =>
    spawnSync(process.execPath, ["--eval", 'require("zeromq")'], { cwd: modules, windowsHide: true })
      .status === 0;
  if (!loads()) {
    process.stderr.write(
      "tslab's native module, zeromq, has no binary that runs here. npm is building one, which needs CMake and a C++ compiler.\n",
    );
    npm("rebuild", "zeromq");
    if (!loads()) throw new NpmError("zeromq does not load even after npm has rebuilt it");
  }
  withRetries(() => renameSync(modules, join(result, "node_modules")));
}
