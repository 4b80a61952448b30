import type { Command } from "commander";
import { siteExitCode } from "./exit-codes.ts";
import type { SiteFlags } from "./site/run.ts";

/** Declares `paxoslab site`, which exports the course as static files. */
export function addSiteCommand(program: Command): void {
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
    .option(
      "--course <file>",
      "a course file that adds exercises or hides solutions (default: course.yaml, if there is one)",
    )
    .addHelpText("after", siteExitCode.inHelp)
    .action(async (flags: SiteFlags) => {
      const { runSite } = await import("./site/run.ts");
      await runSite(flags);
    });
}
