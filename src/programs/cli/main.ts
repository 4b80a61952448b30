import { Command, Help } from "commander";
import { version } from "../../notebook/runtime/index.ts";
import type { Requirement } from "../grader/index.ts";
import { toAmount, toPort } from "./arguments.ts";
import { addClusterCommand } from "./cluster.ts";
import { report, fileTrouble } from "./errors.ts";
import { doctorExitCode, siteExitCode, newExitCode, historyExitCode, workExitCode } from "./exit-codes.ts";
import { addExperimentCommand } from "./experiment.ts";
import { addGradeCommand, addSemesterCommands } from "./grade.ts";
import type { HistoryFlags } from "./history/run.ts";
import { addKernelCommand } from "./kernel.ts";
import type { LabFlags, LessonFlags } from "./lab/run.ts";
import { addCheckCommand, addLearnCommand } from "./learn.ts";
import type { NewFlags } from "./new/run.ts";
import { addRunCommand } from "./run.ts";
import type { SiteFlags } from "./site/run.ts";
import { addVerifyCommand } from "./verify.ts";
import { addWorkshopCommand } from "./workshop.ts";

/**
 * The command line.
 *
 * @param args the arguments after `paxoslab`. In a terminal, none means `lab`.
 *
 * Reports errors on standard error and sets the exit code of the process.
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
 * A file such as verify.ts declares a command, and verify/run.ts runs it. The second is loaded only when the command is called,
 * so that `--help` stays quick.
 */
export function newProgram(): Command {
  const program = new Command("paxoslab")
    .description("Learn distributed consensus by breaking it.")
    .version(version, "-v, --version")
    // Parent and child commands may have options with the same name.
    .enablePositionalOptions()
    .exitOverride()
    // The descriptions say what an option means without a value.
    .configureHelp({
      optionDescription: (option) => new Help().optionDescription(option).replace(/ \(preset: .*\)$/, ""),
    })
    .configureOutput({ outputError: (text, write) => write(asSentence(text)) });
  addRunCommand(program);
  addLabCommand(program);
  addLearnCommand(program);
  addCheckCommand(program);
  addGradeCommand(program);
  addSemesterCommands(program);
  addNewCommand(program);
  addVerifyCommand(program);
  addExperimentCommand(program);
  addWorkCommand(program);
  addSiteCommand(program);
  addClusterCommand(program);
  addHistoryCommand(program);
  addWorkshopCommand(program);
  addKernelCommand(program);
  addDoctorCommand(program);
  return program;
}

/** `error: unknown option '--htm'` becomes one of our sentences. */
function asSentence(text: string): string {
  return text.replace(/^error: /, "paxoslab: ").replace(/\n\(Did you mean (.+)\?\)/, "; did you mean $1?");
}

/** The exit code if standard output cannot be written, as for an unwritable `--out`. */
const outputFailed = 3;

/** Tests call the command many times in one process. */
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
    process.stderr.write(`paxoslab: standard output cannot be written: ${fileTrouble(error)}.\n`);
    // The command sets its own exit code later.
    process.once("exit", () => (process.exitCode ||= outputFailed));
  });
  // There is no other place to report it.
  process.stderr.on("error", () => undefined);
}

/** `paxoslab site`: the course as files for any web server. */
function addSiteCommand(program: Command): void {
  program
    .command("site")
    .description("write the course as a static site, which any web server can hold")
    .requiredOption("--out <folder>", "the folder to write")
    .option("--base <path>", "where the site will be: a path such as /paxos/, or its whole address", "/")
    .option(
      "--source <address>",
      "the repository with the code of the course, for readers who want their own lab",
    )
    .option("--notebooks <folder>", "take the lessons from this folder")
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .addHelpText("after", siteExitCode.inHelp)
    .action(async (flags: SiteFlags) => {
      const { runSite } = await import("./site/run.ts");
      await runSite(flags);
    });
}

interface WorkFlags {
  readonly work?: string;
}

/** `paxoslab work`: takes a learner's work from the lab to a static site of the course, and back. */
function addWorkCommand(program: Command): void {
  const work = program
    .command("work")
    .description("take your work along in one file, and open it again")
    .addHelpText("afterAll", workExitCode.inHelp);
  work
    .command("save")
    .description("save your lessons, solutions and progress to one file")
    .argument("<file>", "the file to write, such as paxoslab-work.json")
    .option("--work <folder>", "where your copies of the lessons are kept")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { saveWork } = await import("./work-file/run.ts");
      await saveWork(file, folder);
    });
  work
    .command("open")
    .description("take in the work of such a file; what it replaces is kept beside it")
    .argument("<file>", "a file that this command or a site of the course has saved")
    .option("--work <folder>", "where your copies of the lessons are kept")
    .action(async (file: string, { work: folder }: WorkFlags) => {
      const { openWork } = await import("./work-file/run.ts");
      process.exitCode = await openWork(file, folder);
    });
}

/** `paxoslab doctor`: whether this machine can isolate submissions, and how to fix what is missing. */
function addDoctorCommand(program: Command): void {
  program
    .command("doctor")
    .description("say whether this machine can isolate submissions, and how to fix what is missing")
    .addHelpText("after", doctorExitCode.inHelp)
    .action(async () => {
      const { checkRequirements } = await import("../grader/index.ts");
      const { requirements, isStrong } = await checkRequirements();
      for (const requirement of requirements) console.log(requirementLine(requirement));
      console.log(
        isStrong
          ? "\nbubblewrap isolates submissions: this machine can grade a class."
          : "\nOnly an interpreter (QuickJS) isolates submissions. That is enough for your own code. " +
              "To grade other people's code all the same, add --allow-weak-isolation.",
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

/** `paxoslab new protocol NAME` and `paxoslab new exercise NAME`: files to begin with. */
function addNewCommand(program: Command): void {
  const command = program
    .command("new")
    .description("write the first files of a protocol or an exercise of your own");
  command
    .command("protocol")
    .description("write a small protocol with a mistake to find, and a test for it, into this folder")
    .argument("<name>", "the name of the protocol and its file, such as lease")
    .option("--typescript", "write TypeScript; by default the project's language")
    .option("--javascript", "write JavaScript, with types in comments")
    .addHelpText("after", newExitCode.inHelp)
    .action(async (name: string, flags: NewFlags) => {
      const { newProtocol } = await import("./new/run.ts");
      await newProtocol(name, flags);
    });
  command
    .command("exercise")
    .description(
      "write a small exercise with its judge into a folder of its own, and a course.yaml if there is none",
    )
    .argument("<name>", "the name of the exercise and its folder, such as vector-clocks")
    .addHelpText("after", newExitCode.inHelp)
    .action(async (name: string) => {
      const { newExercise } = await import("./new/run.ts");
      await newExercise(name);
    });
}

/** `paxoslab history`: was a recorded history linearizable? */
function addHistoryCommand(program: Command): void {
  program
    .command("history")
    .description("judge a recorded history: is it linearizable?")
    .argument(
      "<file>",
      "a history of `paxoslab cluster run --history` or of Jepsen (EDN), or a log with Jepsen's operations; also with gzip",
    )
    .option("--spec <file>", "what the object does, in a file of your own, *.ts")
    .option(
      "--initial <value>",
      "the initial value of the register, or of every key, in JSON or EDN (default: nil)",
    )
    .option("--max-seconds <s>", "search this long for an order; by default 5 million steps", toAmount)
    .option("--html <file>", "draw the shortest part that fits no order, as a page")
    .addHelpText("after", historyExitCode.inHelp)
    .action(async (file: string, flags: HistoryFlags) => {
      const { judgeHistory } = await import("./history/run.ts");
      process.exitCode = await judgeHistory(file, flags);
    });
}

/** `paxoslab lab`: the course in the browser. `paxoslab singleuser`: the same, for a user of JupyterHub. */
function addLabCommand(program: Command): void {
  const lab = program
    .command("lab")
    .description("open the course in the browser")
    .option(
      "--port <number>",
      "port to listen on; 0 for any free one (default: that of the last start, 8227, or the next free)",
      toPort,
    )
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--new-token", "let in nobody who has an address of an earlier start")
    .option("--no-open", "print the address only, open no browser");
  withLessons(lab).action(async (flags: LabFlags) => {
    // Loading the server takes a while, most of all the first time.
    console.log(
      "Starting the lab on this machine: a server for the course's pages. This takes a few seconds.",
    );
    const { runLab } = await import("./lab/run.ts");
    await runLab(flags);
  });

  const singleUser = program
    .command("singleuser")
    .description("serve the lab to one user of JupyterHub, which starts this command");
  withLessons(singleUser).action(async (flags: LessonFlags) => {
    const { runSingleUser } = await import("./lab/run.ts");
    await runSingleUser(flags);
  });
}

const withLessons = (command: Command): Command =>
  command
    .option("--work <folder>", "where your work is kept: copies of lessons, and exercises")
    .option("--notebooks <folder>", "take the lessons from this folder")
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .option("--kernel <name>", "kernel that runs the lessons", "paxoslab");
