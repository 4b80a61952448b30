import type { Command } from "commander";
import { newExitCode } from "../../tools/commands/exit-codes.ts";

/** Declares `paxoslab new exercise NAME`, which writes starter files. */
export function addNewExerciseCommand(newCommand: Command): void {
  newCommand
    .command("exercise")
    .description("create a small exercise with its judge in a new folder, and a course.yaml if there is none")
    .argument("<name>", "the name of the exercise and its folder, such as vector-clocks")
    .addHelpText("after", newExitCode.inHelp)
    .action(async (name: string) => {
      const { newExercise } = await import("./new/run.ts");
      await newExercise(name);
    });
}
