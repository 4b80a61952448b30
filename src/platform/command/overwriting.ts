import { realpathSync, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { isSystemError } from "../files/index.ts";
import { badUsage } from "./errors.ts";

/** Undefined stands for an option that was not given. */
type Paths = readonly (string | undefined)[];

export interface Output {
  /** What a message calls it, such as `--html`. */
  readonly name: string;
  readonly path: string | undefined;
  /** The inputs that are the same kind of file, which the user may update in place. */
  readonly mayReplace?: Paths;
}

/**
 * Rejects an output that is the same file as an input or as another output, however their paths are spelt.
 *
 * @param findInputs is called only if an output exists already, because finding them may take a while.
 * @throws CliError
 */
export async function rejectOverwriting(
  outputs: readonly Output[],
  findInputs: () => Paths | Promise<Paths>,
  advice = "Choose another name for the output.",
): Promise<void> {
  const written = new Map<string, Output>();
  for (const output of outputs) {
    for (const id of identitiesOf(output.path)) {
      const other = written.get(id);
      if (other !== undefined)
        throw badUsage(`${other.name} and ${output.name} would both be written to ${output.path}. ${advice}`);
      written.set(id, output);
    }
  }
  if (!outputs.some(({ path }) => spellingsOf(path).some((one) => statsOf(one) !== undefined))) return;
  for (const input of await findInputs()) {
    for (const id of identitiesOf(input)) {
      const output = written.get(id);
      if (output === undefined || output.mayReplace?.includes(input) === true) continue;
      const alias = resolve(input!) === resolve(output.path!) ? "" : ` It is the same file as ${input}.`;
      throw badUsage(`${output.path} is one of the inputs, and would be overwritten. ${advice}${alias}`);
    }
  }
}

/** The system resolves `..` after following a link, whereas Node's `resolve`, which some writers use, does so before. */
const spellingsOf = (path: string | undefined): readonly string[] =>
  path === undefined ? [] : [path, resolve(path)];

const identitiesOf = (path: string | undefined): ReadonlySet<string> =>
  new Set(spellingsOf(path).flatMap((one) => identityOf(one) ?? []));

/** The same string for all names of a file. Null for a folder, or for a device such as `/dev/null`, which loses nothing. */
function identityOf(path: string): string | null {
  const stats = statsOf(path);
  if (stats?.isFile() === false) return null;
  // Some network drives have no file numbers.
  if (stats !== undefined && stats.ino !== 0n) return `${stats.dev} ${stats.ino}`;
  return process.platform === "linux" ? realPathOf(path) : realPathOf(path).toLowerCase();
}

/** Undefined if the path leads nowhere, which the command reports when it uses the path. */
function statsOf(path: string) {
  try {
    return statSync(path, { bigint: true });
  } catch (error) {
    if (isSystemError(error)) return undefined;
    throw error;
  }
}

/** Resolves symbolic links as far as the path exists. */
function realPathOf(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    const parent = dirname(resolve(path));
    return parent === resolve(path) ? parent : join(realPathOf(parent), basename(path));
  }
}
