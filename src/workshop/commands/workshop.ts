import type { Command } from "commander";
import { parsePort } from "../../platform/command/index.ts";
import { workshopExitCode } from "./exit-codes.ts";
import type { WorkshopFlags } from "./workshop/run.ts";

/** Declares `paxoslab workshop`, which serves the course to a room of participants who have installed nothing. */
export function addWorkshopCommand(program: Command): void {
  program
    .command("workshop")
    .description("run a live workshop: participants join in their browsers, and you see who needs help")
    .option(
      "--plan [plan]",
      "a built-in plan's name, or your own file; saved with the room. Without a value, list the plans and print one as a template",
    )
    .option("--name <name>", "the workshop's name (default: the title of its plan); saved with the room")
    .option(
      "--course <file>",
      "a course file that adds exercises or hides solutions; saved with the room (default: course.yaml, if there is one)",
    )
    .option(
      "--data <folder>",
      "the folder that stores the room; reuse it to reopen the same room at the same address",
      "paxoslab-workshop",
    )
    .optionsGroup("The network:")
    .option("--host <address>", "address to listen on (default: all interfaces, for the local network)")
    .option("--port <number>", "port to listen on (default: 8270, or the next free one)", parsePort)
    .option(
      "--address <url>",
      "the URL that participants open, if it is not this machine's address, such as a tunnel or the name in the certificate",
    )
    .option("--cert <file>", "TLS certificate in PEM format, for HTTPS (requires --key)")
    .option("--key <file>", "the certificate's private key in PEM format")
    .addHelpText("after", workshopExitCode.inHelp)
    .action(async ({ plan, ...others }: Omit<WorkshopFlags, "plan"> & { readonly plan?: string | true }) => {
      if (plan !== true) console.log("Preparing the course for the room. This takes a few seconds.");
      const { listPlans, runWorkshop } = await import("./workshop/run.ts");
      await (plan === true ? listPlans() : runWorkshop({ ...others, ...(plan !== undefined && { plan }) }));
    });
}
