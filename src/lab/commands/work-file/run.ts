import { existsSync } from "node:fs";
import { parse, resolve } from "node:path";
import { defaultWorkFolder } from "../../../judge/study/folders.ts";
import { exercisesHere, migrateSolutions } from "../../../judge/study/index.ts";
import { cannotBeRead, CliError, rejectOverwriting } from "../../../platform/command/index.ts";
import {
  fileLimits,
  moveFile,
  readStored,
  readText,
  workFormat,
  writeAtomically,
} from "../../../platform/files/index.ts";
import { formatCount } from "../../../text/index.ts";
import { WorkFolder } from "../../server/storage/folder.ts";
import { describeNotTaken } from "../../shared/storage/not-taken.ts";
import { hasOtherWork, importWork } from "../../shared/storage/transfer.ts";
import { workExitCode } from "../exit-codes.ts";

/** @throws CliError */
export async function saveWork(file: string, folder = defaultWorkFolder()): Promise<void> {
  await orCliError(async () => {
    const source = await workIn(folder);
    const { files } = source.work;
    await rejectOverwriting([{ name: "the work file", path: file }], async () =>
      [...(await files.list("")).keys()].map((path) => files.place(path)),
    );
    const { text, count, problems } = await source.export();
    printProblems(problems);
    if (count === 0)
      throw new Error(
        `${source.folder} has no work to save. To import a work file, use \`paxoslab work open\`.`,
      );
    await setAsideOtherWork(resolve(file), text);
    await writeAtomically(resolve(file), text);
    console.log(`Saved ${formatCount(count, "file")} to ${file}.`);
  });
}

/** Renames an earlier export if it has work that this one lacks, as one from another machine may. */
async function setAsideOtherWork(file: string, text: string): Promise<void> {
  const earlier = await readStored(file, fileLimits.workFile);
  if (!earlier?.includes(`"${workFormat}"`) || !hasOtherWork(earlier, text)) return;
  const { dir, name, ext } = parse(file);
  const aside = (nth: number): string => resolve(dir, `${name}.earlier-${nth}${ext}`);
  let nth = 1;
  while (existsSync(aside(nth))) nth++;
  await moveFile(file, aside(nth));
  console.log(`The earlier file has work that is not in this folder, so it was renamed to ${aside(nth)}.`);
}

/** Resolves with the exit code. @throws CliError */
export async function openWork(file: string, folder = defaultWorkFolder()): Promise<number> {
  return orCliError(async () => {
    const text = await readText(resolve(file), fileLimits.workFile).catch((error: unknown) => {
      throw cannotBeRead(file, error, workExitCode.file);
    });
    const { changed, notTaken, problems } = await importWork((await workIn(folder)).work, text, file);
    console.log(
      `Imported ${formatCount(changed.length, "file")}. Any version that was replaced has a backup.`,
    );
    for (const one of notTaken) console.log(describeNotTaken(one));
    printProblems(problems);
    return problems.length === 0 ? workExitCode.ok : workExitCode.partly;
  });
}

async function workIn(folder: string): Promise<WorkFolder> {
  const work = resolve(folder);
  await migrateSolutions(work);
  return new WorkFolder(work, exercisesHere(work));
}

/** Damaged parts are reported but do not stop the rest. */
function printProblems(problems: readonly string[]): void {
  for (const problem of problems) console.error(`paxoslab: ${problem}`);
}

async function orCliError<T>(task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (error instanceof CliError) throw error;
    throw new CliError((error as Error).message, workExitCode.file, { cause: error });
  }
}
