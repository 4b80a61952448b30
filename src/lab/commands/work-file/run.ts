import { resolve } from "node:path";
import { fileLimits, readText, writeAtomically } from "../../../platform/files/index.ts";
import { formatCount } from "../../../text/index.ts";
import * as folders from "../../server/work-folder.ts";
import { exercisesHere, migrateSolutions } from "../../../judge/study/index.ts";
import { defaultWorkFolder } from "../../../judge/study/folders.ts";
import { cannotBeRead, CliError, rejectOverwriting } from "../../../platform/command/index.ts";
import { workExitCode } from "../exit-codes.ts";

/** @throws CliError */
export async function saveWork(file: string, folder = defaultWorkFolder()): Promise<void> {
  await orCliError(async () => {
    const source = await foldersWith(folder);
    await rejectOverwriting([{ name: "the work file", path: file }], async () =>
      folders.listWorkFiles(source),
    );
    const { text, count, problems } = await folders.saveWork(source);
    await writeAtomically(resolve(file), text);
    console.log(`Saved ${formatCount(count, "file")} to ${file}.`);
    printProblems(problems);
  });
}

/** Resolves with the exit code. @throws CliError */
export async function openWork(file: string, folder = defaultWorkFolder()): Promise<number> {
  return orCliError(async () => {
    const text = await readText(resolve(file), fileLimits.workFile).catch((error: unknown) => {
      throw cannotBeRead(file, error, workExitCode.file);
    });
    const { changed, problems } = await folders.openWork(await foldersWith(folder), text, file);
    console.log(
      `Imported ${formatCount(changed.length, "file")}. Any version that was replaced is kept beside the new one.`,
    );
    printProblems(problems);
    return problems.length === 0 ? workExitCode.ok : workExitCode.partly;
  });
}

async function foldersWith(folder: string): Promise<folders.WorkFolders> {
  const work = resolve(folder);
  await migrateSolutions(work);
  return { work, exercises: exercisesHere(work) };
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
