import { Command, Help } from "commander";
import { addClusterCommand } from "../cluster/commands/cluster.ts";
import { addExperimentCommand } from "../experiments/commands/experiment.ts";
import { addDoctorCommand } from "../grader/commands/doctor.ts";
import { addExamCommand } from "../grader/commands/exam.ts";
import { addGradeCommand, addSemesterCommands } from "../grader/commands/grade.ts";
import { addCheckCommand, addLearnCommand } from "../judge/commands/learn.ts";
import type { LoadGraderReader } from "../judge/commands/learn/grader-reader.ts";
import { addNewExerciseCommand } from "../judge/commands/new.ts";
import { addJupyterCommand } from "../jupyter/commands/jupyter.ts";
import { addRunCommand } from "../jupyter/commands/run.ts";
import { addKernelCommand } from "../kernel/commands/kernel.ts";
import { addLabCommand, addSingleUserCommand } from "../lab/commands/lab.ts";
import { addWorkCommand } from "../lab/commands/work-file.ts";
import { quoteListsAdvice, report } from "../platform/command/index.ts";
import { version } from "../platform/runtime/index.ts";
import { addSiteCommand } from "../site/commands/site.ts";
import { addHistoryCommand } from "../tools/commands/history.ts";
import { addNewCommand } from "../tools/commands/new.ts";
import { addVerifyCommand } from "../tools/commands/verify.ts";
import { addWorkshopCommand } from "../workshop/commands/workshop.ts";
import { describeFileError } from "../platform/files/index.ts";

/**
 * Runs the command line. Reports errors on standard error and sets the process's exit code.
 *
 * @param args the arguments after `paxoslab`. In a terminal, an empty list means `lab`.
 */
export async function main(args: readonly string[]): Promise<void> {
  watchStandardOutput();
  // A user who types only `paxoslab` wants to start the lab. In a script, a missing command is a mistake.
  const command = args.length === 0 && process.stdout.isTTY ? ["lab"] : args;
  try {
    await newProgram().parseAsync(command, { from: "user" });
  } catch (error) {
    process.exitCode = report(error);
  }
}

/**
 * Builds the command tree. In each part's `commands`, a file such as verify.ts declares a command, and verify/run.ts
 * implements it. The implementation is loaded only when the command runs, so that `--help` stays fast.
 */
export function newProgram(): Command {
  const program = new Command("paxoslab")
    .description("Learn distributed consensus by breaking it.")
    .version(version, "-v, --version")
    // Parent and child commands may have options with the same name.
    .enablePositionalOptions()
    .exitOverride()
    // Hide commander's "(preset: …)", because the descriptions already explain what an option means without a value.
    .configureHelp({
      optionDescription: (option) => new Help().optionDescription(option).replace(/ \(preset: .*\)$/, ""),
    })
    .configureOutput({ outputError: (text, write) => write(asSentence(text)) });
  program.commandsGroup("For learners:");
  addLabCommand(program);
  addJupyterCommand(program);
  addLearnCommand(program, loadGraderReader);
  addCheckCommand(program, loadGraderReader);
  addWorkCommand(program);
  addRunCommand(program);
  addKernelCommand(program);

  program.commandsGroup("For instructors:");
  addGradeCommand(program);
  addSemesterCommands(program);
  addExamCommand(program);
  addDoctorCommand(program);
  addWorkshopCommand(program);
  addSiteCommand(program);
  addSingleUserCommand(program);

  program.commandsGroup("For engineers:");
  addNewExerciseCommand(addNewCommand(program));
  addVerifyCommand(program);
  addExperimentCommand(program);
  addClusterCommand(program);
  addHistoryCommand(program);

  program.commandsGroup("Help:").helpCommand(true);
  return program;
}

const loadGraderReader: LoadGraderReader = async () => import("../grader/commands/reader.ts");

/** Reformats an error from commander, such as `error: unknown option '--htm'`, like our own errors. */
function asSentence(text: string): string {
  return text
    .replace(/^error: /, "paxoslab: ")
    .replace(/\n\(Did you mean (.+)\?\)/, "; did you mean $1?")
    .replace(/too many arguments for '(?:experiment|exam|run)'.*/, `$& ${quoteListsAdvice}`);
}

/** The exit code if standard output cannot be written, as for an unwritable `--out`. */
const outputFailed = 3;

/** The listeners are added only once, because tests call `main` many times in one process. */
let isWatched = false;

/** Handles errors of standard output. Without a listener, Node ends the process with a stack trace. */
function watchStandardOutput(): void {
  if (isWatched) return;
  isWatched = true;
  let isReported = false;
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    // The reader, such as `head`, has closed the pipe. Windows reports EOF.
    if (error.code === "EPIPE" || error.code === "EOF" || isReported) return;
    isReported = true;
    process.stderr.write(`paxoslab: standard output cannot be written: ${describeFileError(error)}.\n`);
    // The command sets its own exit code later.
    process.once("exit", () => (process.exitCode ||= outputFailed));
  });
  // An error on standard error cannot be reported anywhere.
  process.stderr.on("error", () => undefined);
}
