import type { Command } from "commander";
import { workExitCode } from "./exit-codes.ts";

interface WorkFlags {
  readonly work?: string;
}

/** Declares `paxoslab work`, which moves a learner's work between the lab and a static site of the course. */
export function addWorkCommand(program: Command): void {
  const work = program
    .command("work")
    .description("export your work to one file, or import it again")
    .addHelpText("afterAll", workExitCode.inHelp);
  work
    .command("save")
    .description("save your lessons, notebooks, solutions, saved failures and progress to one file")
    .argument("<file>", "the file to write, such as paxoslab-work.json")
    .option("--work <folder>", "your work folder, as for paxoslab lab")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { saveWork } = await import("./work-file/run.ts");
      await saveWork(file, folder);
    });
  work
    .command("open")
    .description("import saved work; a file is replaced only by a newer version, and after a backup")
    .argument("<file>", "a file saved by `paxoslab work save` or by a course site")
    .option("--work <folder>", "your work folder, as for paxoslab lab")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { openWork } = await import("./work-file/run.ts");
      process.exitCode = await openWork(file, folder);
    });
}
