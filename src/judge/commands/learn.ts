import { enableCompileCache } from "node:module";
import { basename, resolve } from "node:path";
import type { Command } from "commander";
import { checkExitCode } from "./exit-codes.ts";
import type { CheckFlags } from "./learn/check.ts";
import type { LoadGraderReader } from "./learn/grader-reader.ts";
import type { LearnFlags } from "./learn/run.ts";

/** Sets the environment variable through which solutions and progress are located. */
const useWork = (folder: string): string => (process.env["PAXOSLAB_WORK"] = resolve(folder));

/** Declares `paxoslab learn`, which goes through the exercises in order and checks each on every save. */
export function addLearnCommand(program: Command, loadReader: LoadGraderReader): void {
  program
    .command("learn")
    .description("work through the exercises in the terminal, with a check on every save")
    .argument("[exercise]", "the exercise to start with (default: the first one that you have not passed)")
    .option(
      "--dir <folder>",
      "the folder with your solutions (default: your work folder, or your project's exercises folder)",
    )
    .option("--work <folder>", "your work folder, as for paxoslab lab", useWork)
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .addHelpText(
      "after",
      "\nKeys: h hint, l list exercises, r reset (your version is backed up), s solution, n next exercise, q quit.",
    )
    .action(async (slug: string | undefined, flags: LearnFlags) => {
      const { learn } = await import("./learn/run.ts");
      process.exitCode = await learn(slug, flags, loadReader);
    });
}

/** Declares `paxoslab check`, which judges one solution once. */
export function addCheckCommand(program: Command, loadReader: LoadGraderReader): void {
  program
    .command("check")
    .description("check your solution to an exercise, and explain any failures")
    .argument(
      "<exercise-or-file>",
      "an exercise, such as acceptor, or a file that solves one, such as mine/acceptor.ts",
    )
    .option("--seed <number>", "random seed for the test inputs; the same seed gives the same inputs", "1")
    .option(
      "--longer",
      "for a project: search for longer than the grader does, with a new seed or the one that --seed gives",
    )
    .option("--work <folder>", "your work folder, as for paxoslab lab", useWork)
    .option("--course <file>", "a course file that adds exercises, as for paxoslab grade")
    .addHelpText("after", helpText + checkExitCode.inHelp)
    .action(async (exerciseOrFile: string, flags: CheckFlags, command: Command) => {
      enableCompileCache();
      // The judge's process loads while this one does, and goes ahead with the exercise that the argument seems to name.
      const child = (await import("../study/fork-checker.ts")).forkChecker();
      child.send({ prepare: basename(exerciseOrFile, ".ts") });
      const unused = [{ child }];
      try {
        const { checkOnce } = await import("./learn/check.ts");
        const hasSeed = command.getOptionValueSource("seed") !== "default";
        process.exitCode = await checkOnce(exerciseOrFile, flags, loadReader, hasSeed, () => unused.pop());
      } finally {
        unused.pop()?.child.kill("SIGKILL");
      }
    });
}

const helpText = `
This command runs the code without a sandbox, so use it only for your own work. For other people's, use paxoslab grade.
`;
