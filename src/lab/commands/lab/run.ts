import { resolve } from "node:path";
import open from "open";
import {
  hubSettings,
  isLoopback,
  LabStartError,
  startLab,
  defaultStartsFolder,
  type Lab,
  type LabOptions,
} from "../../server/index.ts";
import { CliError, stopOnSignal } from "../../../platform/command/index.ts";
import { loadCourseForLearners } from "../../../grader/commands/grade/course.ts";
import { provideTslab } from "../../../kernel/commands/tslab.ts";

/** The options that `lab` and `singleuser` share. */
export interface LessonFlags {
  readonly notebooks?: string;
  readonly work?: string;
  readonly course?: string;
  readonly kernel: string;
}

export interface LabFlags extends LessonFlags {
  readonly port?: number;
  readonly host: string;
  readonly newToken?: boolean;
  readonly open: boolean;
}

/** Starts the lab and returns. The server keeps running until it receives a signal. @throws CliError */
export async function runLab(flags: LabFlags): Promise<void> {
  const lab = await startLabCommand(flags, () => ({
    host: flags.host,
    port: flags.port,
    starts: defaultStartsFolder(),
    newToken: flags.newToken,
  }));
  announce(lab, flags);
  stopOnSignal(lab, "Stopping the lab and its kernels.");
  // If no browser can be launched, the user still has the printed URL.
  if (flags.open) await open(lab.url).catch(() => undefined);
}

function announce(lab: Lab, flags: LabFlags): void {
  if (lab.portChanged) console.log(`The default port is in use, so the lab is on port ${lab.port}.`);
  console.log(`\nPaxos Lab is open at\n\n    ${lab.url}\n`);
  console.log(`Your work is kept in ${lab.workFolder}`);
  if (!isLoopback(flags.host)) {
    console.log(
      `Listening on ${flags.host} lets anyone who reaches this machine and knows the URL above run ` +
        "any program as you, and that URL is sent over the network unencrypted.",
    );
  }
  console.log("Press Ctrl-C to stop the lab and its kernels.");
}

/** Serves the lab to one user of JupyterHub until the Hub ends it. @throws CliError */
export async function runSingleUser(flags: LessonFlags): Promise<void> {
  const lab = await startLabCommand(flags, () => ({ hub: hubSettings(process.env) }));
  // This line goes to the Hub's log.
  console.log(`Paxos Lab listens on port ${lab.port}. Work is kept in ${lab.workFolder}`);
  stopOnSignal(lab, "Stopping the lab and its kernels.");
}

/** The exit code if the lab cannot start, for example because the port is in use or a folder or kernel is missing. */
const cannotStart = 3;

/** @param where returns the options that determine where the lab listens. @throws CliError */
async function startLabCommand(
  flags: LessonFlags,
  where: () => Pick<LabOptions, "host" | "port" | "starts" | "newToken" | "hub">,
): Promise<Lab> {
  const course = flags.course === undefined ? null : await loadCourseForLearners(flags.course);
  await provideTslab(flags.kernel, cannotStart);
  try {
    return await startLab({
      ...where(),
      notebooks: flags.notebooks === undefined ? undefined : resolve(flags.notebooks),
      work: flags.work === undefined ? undefined : resolve(flags.work),
      kernelName: flags.kernel,
      hiddenSolutions: course?.hiddenSolutions,
    });
  } catch (error) {
    if (error instanceof LabStartError) throw new CliError(error.message, cannotStart, { cause: error });
    throw error;
  }
}
