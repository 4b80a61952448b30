import { Command, Help } from "commander";
import { version } from "../platform/runtime/index.ts";
import type { Requirement } from "../grader/index.ts";
import { parseAmount, parsePort } from "../platform/command/arguments.ts";
import { addClusterCommand } from "../cluster/commands/cluster.ts";
import { report, describeFileError } from "../platform/command/errors.ts";
import {
  doctorExitCode,
  siteExitCode,
  newExitCode,
  historyExitCode,
  workExitCode,
} from "../platform/command/exit-codes.ts";
import { addExamCommand } from "../grader/commands/exam.ts";
import { addExperimentCommand } from "../experiments/commands/experiment.ts";
import { addGradeCommand, addSemesterCommands } from "../grader/commands/grade.ts";
import type { HistoryFlags } from "../tools/commands/history/run.ts";
import { addJupyterCommand } from "../jupyter/commands/jupyter.ts";
import { addKernelCommand } from "../kernel/commands/kernel.ts";
import type { LabFlags, LessonFlags } from "../lab/commands/lab/run.ts";
import { addCheckCommand, addLearnCommand } from "../judge/commands/learn.ts";
import type { NewFlags } from "../judge/commands/new/run.ts";
import { addRunCommand } from "../jupyter/commands/run.ts";
import type { SiteFlags } from "../site/commands/site/run.ts";
import { addVerifyCommand } from "../tools/commands/verify.ts";
import { addWorkshopCommand } from "../workshop/commands/workshop.ts";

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
 * Builds the command tree. A file such as verify.ts declares a command, and verify/run.ts implements it. The
 * implementation is loaded only when the command runs, so that `--help` stays fast.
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
  addLearnCommand(program);
  addCheckCommand(program);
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
  addNewCommand(program);
  addVerifyCommand(program);
  addExperimentCommand(program);
  addClusterCommand(program);
  addHistoryCommand(program);

  program.commandsGroup("Help:").helpCommand(true);
  return program;
}

/** Reformats an error from commander, such as `error: unknown option '--htm'`, like our own errors. */
function asSentence(text: string): string {
  return text.replace(/^error: /, "paxoslab: ").replace(/\n\(Did you mean (.+)\?\)/, "; did you mean $1?");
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

/** Declares `paxoslab site`, which exports the course as static files. */
function addSiteCommand(program: Command): void {
  program
    .command("site")
    .description("export the course as a static site for any web server")
    .requiredOption("--out <folder>", "the output folder")
    .option("--base <path>", "where the site will be served: a path such as /paxos/, or a full URL", "/")
    .option(
      "--source <address>",
      "the URL of the course's repository, for readers who want to run the lab themselves",
    )
    .option("--notebooks <folder>", "read the lessons from this folder")
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .addHelpText("after", siteExitCode.inHelp)
    .action(async (flags: SiteFlags) => {
      const { runSite } = await import("../site/commands/site/run.ts");
      await runSite(flags);
    });
}

interface WorkFlags {
  readonly work?: string;
}

/** Declares `paxoslab work`, which moves a learner's work between the lab and a static site of the course. */
function addWorkCommand(program: Command): void {
  const work = program
    .command("work")
    .description("export your work to one file, or import it again")
    .addHelpText("afterAll", workExitCode.inHelp);
  work
    .command("save")
    .description("save your lessons, solutions, saved failures and progress to one file")
    .argument("<file>", "the file to write, such as paxoslab-work.json")
    .option("--work <folder>", "your work folder, as for paxoslab lab")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { saveWork } = await import("../lab/commands/work-file/run.ts");
      await saveWork(file, folder);
    });
  work
    .command("open")
    .description("import saved work, keeping a backup of each file that it replaces")
    .argument("<file>", "a file saved by `paxoslab work save` or by a course site")
    .option("--work <folder>", "your work folder, as for paxoslab lab")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { openWork } = await import("../lab/commands/work-file/run.ts");
      process.exitCode = await openWork(file, folder);
    });
}

/** Declares `paxoslab doctor`, which checks the grader's sandbox. */
function addDoctorCommand(program: Command): void {
  program
    .command("doctor")
    .description("check whether this machine can isolate submissions, and explain how to fix what is missing")
    .addHelpText("after", doctorExitCode.inHelp)
    .action(async () => {
      const { checkRequirements } = await import("../grader/index.ts");
      const { requirements, isStrong } = await checkRequirements();
      for (const requirement of requirements) console.log(requirementLine(requirement));
      console.log(
        isStrong
          ? "\nbubblewrap isolates submissions, so this machine can grade a class."
          : "\nOnly an interpreter (QuickJS) isolates submissions. That is enough for your own code. " +
              "To grade other people's code anyway, add --allow-weak-isolation.",
      );
      if (!isStrong) process.exitCode = doctorExitCode.weak;
    });
}

function requirementLine(requirement: Requirement): string {
  switch (requirement.kind) {
    case "fine":
      return `  ok       ${requirement.sentence}`;
    case "missing":
      return `  missing  ${requirement.sentence}\n           To fix it: ${requirement.fix}`;
  }
}

/** Declares `paxoslab new protocol NAME` and `paxoslab new exercise NAME`, which write starter files. */
function addNewCommand(program: Command): void {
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
      const { newProtocol } = await import("../judge/commands/new/run.ts");
      await newProtocol(name, flags);
    });
  command
    .command("exercise")
    .description("create a small exercise with its judge in a new folder, and a course.yaml if there is none")
    .argument("<name>", "the name of the exercise and its folder, such as vector-clocks")
    .addHelpText("after", newExitCode.inHelp)
    .action(async (name: string) => {
      const { newExercise } = await import("../judge/commands/new/run.ts");
      await newExercise(name);
    });
}

/** Declares `paxoslab history`, the linearizability checker. */
function addHistoryCommand(program: Command): void {
  program
    .command("history")
    .description("check whether a recorded history is linearizable")
    .argument(
      "<file>",
      "a history from `paxoslab cluster run --history` or Jepsen (EDN), or a log with Jepsen's operations; may be gzipped",
    )
    .option("--spec <file>", "a *.ts file with the sequential specification of the object")
    .option(
      "--initial <value>",
      "the initial value of the register, or of every key, in JSON or EDN (default: nil)",
    )
    .option(
      "--unknown-initial",
      "let the register, or each key, start with any value, as after an earlier test",
    )
    .option(
      "--max-seconds <s>",
      "time limit of the search, in seconds (default: a limit of 5 million steps)",
      parseAmount,
    )
    .option("--html <file>", "draw the minimal counterexample as an HTML page")
    .addHelpText("after", historyExitCode.inHelp)
    .action(async (file: string, flags: HistoryFlags) => {
      const { judgeHistory } = await import("../tools/commands/history/run.ts");
      process.exitCode = await judgeHistory(file, flags);
    });
}

/** Declares `paxoslab lab`, which serves the course to a browser. */
function addLabCommand(program: Command): void {
  const lab = program
    .command("lab")
    .description("open the course in the browser")
    .option(
      "--port <number>",
      "port to listen on, or 0 for any free port (default: the previous port, 8227, or the next free one)",
      parsePort,
    )
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--new-token", "invalidate the links printed by earlier starts")
    .option("--no-open", "print the URL without opening a browser");
  withLessons(lab).action(async (flags: LabFlags) => {
    // Loading the server takes a while, especially the first time.
    console.log("Starting the lab, a local web server for the course. This takes a few seconds.");
    const { runLab } = await import("../lab/commands/lab/run.ts");
    await runLab(flags);
  });
}

/** Declares `paxoslab singleuser`, which serves the lab to one user of JupyterHub. */
function addSingleUserCommand(program: Command): void {
  const singleUser = program
    .command("singleuser")
    .description("serve the lab to one JupyterHub user (started by the Hub)");
  withLessons(singleUser).action(async (flags: LessonFlags) => {
    const { runSingleUser } = await import("../lab/commands/lab/run.ts");
    await runSingleUser(flags);
  });
}

const withLessons = (command: Command): Command =>
  command
    .option("--work <folder>", "your work folder, which holds your copies of the lessons and your solutions")
    .option("--notebooks <folder>", "read the lessons from this folder")
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .option("--kernel <name>", "kernel that runs the lessons; tslab is downloaded if needed", "paxoslab");
