import type { Command } from "commander";
import { newExitCode } from "./exit-codes.ts";
import type { NewFlags } from "./new/run.ts";

/** Declares `paxoslab new protocol NAME`, which writes starter files. Returns `new`, to which the judge adds `exercise`. */
export function addNewCommand(program: Command): Command {
  const command = program
    .command("new")
    .description("create starter files for your own protocol or exercise");
  command
    .command("protocol")
    .description("create a small protocol with a bug to find, and a test for it, in the current folder")
    .argument("<name>", "the name of the protocol and its file, such as lease")
    .option("--typescript", "write TypeScript (default: the project's language)")
    .option("--javascript", "write JavaScript, with types in comments")
    .addHelpText("after", newExitCode.inHelp)
    .action(async (name: string, flags: NewFlags) => {
      const { newProtocol } = await import("./new/run.ts");
      await newProtocol(name, flags);
    });
  return command;
}
