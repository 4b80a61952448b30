import type { Command } from "commander";
import { jupyterExitCode } from "./exit-codes.ts";
import type { JupyterFlags } from "./jupyter/run.ts";

/** Declares `paxoslab jupyter`, which opens the learner's copies of the lessons in JupyterLab. */
export function addJupyterCommand(program: Command): void {
  program
    .command("jupyter")
    .description("open the course in JupyterLab, which must be installed")
    .argument("[options...]", 'options for JupyterLab, after --, such as "--" --no-browser --port 9000')
    .option("--work <folder>", "your work folder, as for paxoslab lab")
    .option("--kernel <name>", "kernel that runs the lessons; tslab is downloaded if needed", "paxoslab")
    .addHelpText("after", jupyterExitCode.inHelp)
    .action(async (options: readonly string[], flags: JupyterFlags) => {
      const { runJupyter } = await import("./jupyter/run.ts");
      process.exitCode = await runJupyter(options, flags);
    });
}
