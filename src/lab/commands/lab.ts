import type { Command } from "commander";
import { parsePort } from "../../platform/command/index.ts";
import type { LabFlags, LessonFlags } from "./lab/run.ts";

/** Declares `paxoslab lab`, which serves the course to a browser. */
export function addLabCommand(program: Command): void {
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
    const { runLab } = await import("./lab/run.ts");
    await runLab(flags);
  });
}

/** Declares `paxoslab singleuser`, which serves the lab to one user of JupyterHub. */
export function addSingleUserCommand(program: Command): void {
  const singleUser = program
    .command("singleuser")
    .description("serve the lab to one JupyterHub user (started by the Hub)");
  withLessons(singleUser).action(async (flags: LessonFlags) => {
    const { runSingleUser } = await import("./lab/run.ts");
    await runSingleUser(flags);
  });
}

const withLessons = (command: Command): Command =>
  command
    .option("--work <folder>", "your work folder, which holds your copies of the lessons and your solutions")
    .option("--notebooks <folder>", "read the lessons from this folder")
    .option("--course <file>", "a course file that adds exercises or hides solutions")
    .option("--kernel <name>", "kernel that runs the lessons; tslab is downloaded if needed", "paxoslab");
