// Classifies the errors that a worker thread reports when its task fails.
import { isAbsolute, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { SettingError } from "../../verify/index.ts";
import { ChangedModelError, ModelFault, StepFault, SymmetryError } from "../../../engine/check/index.ts";
import { UnrepeatableRunError } from "../../../engine/sim/index.ts";
import { frameLocations } from "../../../text/index.ts";
import { faultInFile, FileError } from "../../protocol-file/import.ts";
import { badUsage, CliError } from "../../../platform/command/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import type { Task } from "./worker-client.ts";

/** Turns an error that the user can fix into a message and an exit code. Any other error is our bug, and is rethrown. */
export function explain(error: unknown, { subject }: Task): CliError {
  const { brokenStep, file } = verifyExitCode;
  if (error instanceof CliError) return error;
  if (error instanceof StepFault || error instanceof ModelFault || error instanceof UnrepeatableRunError)
    return new CliError(`${locationOf(error.cause)}${error.message}`, brokenStep);
  if (error instanceof SettingError) return badUsage(error.message);
  if (error instanceof ChangedModelError)
    return new CliError(`The search cannot be resumed: ${error.message}`, file);
  if (error instanceof FileError) return new CliError(error.message, file);
  if (subject.kind === "file") {
    const { path } = subject;
    // This check comes first, because infinite recursion in the user's file also throws a RangeError.
    const fault = faultInFile(error);
    if (fault !== null) return new CliError(`${path}: ${fault}`, brokenStep);
    if (error instanceof RangeError || error instanceof SymmetryError)
      return new CliError(`${path}: ${error.message}`, file);
  }
  throw error;
}

/** The folder of this package's code. */
const packageFolder = fileURLToPath(new URL("../../../", import.meta.url));

/** Where the user's code threw, as "lock.ts:12:5: ". Empty if the error has no stack, or none of the user's code in it. */
function locationOf(thrown: unknown): string {
  const stack = thrown instanceof Error ? (thrown.stack ?? "") : "";
  for (const { script, line, column } of frameLocations(stack)) {
    const file = script.startsWith("file:") ? fileURLToPath(script) : script;
    const isUsers =
      isAbsolute(file) && !file.startsWith(packageFolder) && !/[/\\]node_modules[/\\]/.test(file);
    if (isUsers) return `${relative(".", file)}:${line}:${column}: `;
  }
  return "";
}
