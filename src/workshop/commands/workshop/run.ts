import { resolve } from "node:path";
import { renderUnicodeCompact } from "uqr";
import { LabStartError } from "../../../lab/server/http.ts";
import { SiteError } from "../../../site/index.ts";
import { startWorkshop, type Workshop } from "../../index.ts";
import { builtInPlans } from "../../plan-file.ts";
import { badUsage, CliError, stopOnSignal } from "../../../platform/command/index.ts";
import { workshopExitCode } from "../exit-codes.ts";
import { describeFileError } from "../../../platform/files/index.ts";

export interface WorkshopFlags {
  readonly host?: string;
  readonly port?: number;
  readonly name?: string;
  readonly plan?: string;
  readonly course?: string;
  readonly data: string;
  readonly cert?: string;
  readonly key?: string;
  readonly address?: string;
}

/** Opens the room and returns. The server keeps running until it receives a signal. @throws CliError */
export async function runWorkshop(flags: WorkshopFlags): Promise<void> {
  const { plan, data, cert, key, ...others } = flags;
  if ((cert === undefined) !== (key === undefined)) {
    throw badUsage("HTTPS requires both --cert and --key.");
  }
  const tls = cert === undefined || key === undefined ? undefined : { cert, key };
  const folder = resolve(data);
  const workshop = await startWorkshop({ ...others, plan, folder, tls }).catch((error: unknown) => {
    throw asCliError(error);
  });
  announce(workshop, folder);
  stopOnSignal(workshop, "Closing the room.");
}

function asCliError(error: unknown): unknown {
  if (error instanceof LabStartError || error instanceof SiteError || error instanceof RangeError) {
    return new CliError(error.message, workshopExitCode.cannotStart, { cause: error });
  }
  if (error instanceof Error && "syscall" in error) {
    const { path = "A file" } = error as NodeJS.ErrnoException;
    return new CliError(
      `${path} cannot be used: ${describeFileError(error)}.`,
      workshopExitCode.cannotStart,
      {
        cause: error,
      },
    );
  }
  return error;
}

function announce({ address, code, link, instructorAddress, warnings }: Workshop, folder: string): void {
  console.log(`\n${renderUnicodeCompact(link)}\n`);
  console.log(`Participants open   ${address}\nand type the code   ${code}\n`);
  const elsewhere = instructorAddress.startsWith(address)
    ? ""
    : "\nOn another machine, put the participants' address in front of “instructor/”.";
  console.log(
    `You open            ${instructorAddress}\n(keep it private: this address gives control of the room)${elsewhere}\n`,
  );
  console.log("To test it, open the first address on your phone, using the room's network.");
  console.log("If it does not open, see docs/workshop.md\n");
  for (const warning of warnings) console.log(warning);
  console.log(
    `The room is stored in ${folder}. If you restart with the same folder, participants continue where they left off.`,
  );
  console.log("Press Ctrl-C to close the room.");
}

/**
 * Prints the list to standard error and a sample plan to standard output, so that the plan can be redirected to a file.
 */
export async function listPlans(): Promise<void> {
  const plans = await builtInPlans();
  console.error("Plans that come with the course:\n");
  for (const { name, title, minutes } of plans)
    console.error(`  ${name.padEnd(12)} ${String(minutes).padStart(3)} min  ${title}`);
  const first = plans.find(({ name }) => name === "90-minutes");
  console.error(`
Start one of them:   paxoslab workshop --plan ${first!.name}
Or write your own:   paxoslab workshop --plan > plan.yaml
                     paxoslab workshop --plan plan.yaml

This is ${first!.name}, which you can adapt. A step can also be a break, or ask your own question:

  - { title: Coffee, minutes: 15 }
  - { title: Your databases, minutes: 3, question: { ask: Which one do you run?, choices: [PostgreSQL, MySQL, other] } }
  - { title: How was it?, minutes: 3, question: { ask: How clear was that?, scale: 5 } }
`);
  console.log(first!.text.trimEnd());
}
