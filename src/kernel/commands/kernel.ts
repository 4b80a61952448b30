import { Command, Option } from "commander";
import type { InstallOptions, InstallTarget } from "../client/index.ts";
import { typesModes } from "../service/index.ts";
import { version } from "../../platform/runtime/index.ts";
import { CliError, report, requireCompleteInstallation, writtenPath } from "../../platform/command/index.ts";

/** The options that choose the installation folder. */
interface TargetOptions {
  readonly user?: true;
  readonly prefix?: string;
}

/** The exit code for a folder that cannot be written. */
const cannotWrite = 1;

/** `paxoslab kernel install | uninstall | list`. */
export function addKernelCommand(program: Command): void {
  addSubcommands(program.command("kernel"));
}

/** The command line of `paxoslab-kernel`, the package that contains only the kernel. */
export async function main(args: readonly string[]): Promise<void> {
  const program = new Command("paxoslab-kernel").version(version, "-v, --version").exitOverride();
  addSubcommands(program);
  try {
    await program.parseAsync(args, { from: "user" });
  } catch (error) {
    process.exitCode = report(error);
  }
}

function addSubcommands(kernel: Command): void {
  kernel.description("install the TypeScript kernel for Jupyter");
  kernel
    .command("install")
    .description("install the kernel for the current user, or under a prefix")
    .addOption(userOption())
    .addOption(prefixOption())
    .addOption(
      new Option(
        "--types <mode>",
        "how to treat cells with type errors: run with a hint, refuse to run, run with a warning, or skip the check (default: hint)",
      ).choices(typesModes),
    )
    .action(async (options: TargetOptions & InstallOptions) => {
      requireCompleteInstallation();
      const { installKernelSpec } = await import("../client/index.ts");
      const folder = await withWriteErrors("install", async () =>
        installKernelSpec(targetOf(options), options),
      );
      console.log(`Installed the kernel "paxoslab" in ${folder}.`);
    });
  kernel
    .command("uninstall")
    .description("remove the kernel from Jupyter")
    .addOption(userOption())
    .addOption(prefixOption())
    .action(async (options: TargetOptions) => {
      const { uninstallKernelSpec } = await import("../client/index.ts");
      const folder = await withWriteErrors("uninstall", async () => uninstallKernelSpec(targetOf(options)));
      console.log(folder === undefined ? "The kernel was not installed there." : `Removed ${folder}.`);
    });
  kernel
    .command("list")
    .description("list the kernels that are available on this machine")
    .action(async () => {
      const { findKernelSpecs } = await import("../client/index.ts");
      const specs = await findKernelSpecs((problem) => console.error(`paxoslab: ${problem}`));
      const width = Math.max(...specs.map(({ name }) => name.length));
      for (const { name, displayName, resourceDir } of specs) {
        console.log(
          `${name.padEnd(width)}  ${displayName}${resourceDir === undefined ? "" : `  ${resourceDir}`}`,
        );
      }
    });
}

function userOption(): Option {
  return new Option("--user", "use the current user's Jupyter folder (default)").conflicts("prefix");
}

function prefixOption(): Option {
  return new Option(
    "--prefix <folder>",
    "use share/jupyter/kernels under this folder, such as a Python environment",
  );
}

function targetOf({ prefix }: TargetOptions): InstallTarget {
  return prefix === undefined ? { kind: "user" } : { kind: "prefix", prefix };
}

/** Converts a file system error into a CliError. */
async function withWriteErrors<T>(verb: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const path = writtenPath(cause);
    if (code === undefined || path === undefined) throw cause;
    const message = `Cannot ${verb} the kernel: ${path} cannot be written (${code}). Choose another folder with --prefix.`;
    throw new CliError(message, cannotWrite, { cause });
  }
}
