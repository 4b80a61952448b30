import type { Command } from "commander";
import type { Requirement } from "../index.ts";
import { doctorExitCode } from "./exit-codes.ts";

/** Declares `paxoslab doctor`, which checks the grader's sandbox. */
export function addDoctorCommand(program: Command): void {
  program
    .command("doctor")
    .description("check whether this machine can isolate submissions, and explain how to fix what is missing")
    .addHelpText("after", doctorExitCode.inHelp)
    .action(async () => {
      const { checkRequirements } = await import("../index.ts");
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
