/** The record of how versions of the learner's files relate. It names each version by the id of its typed text. */
import { array, object, optional, record, safeParse, string, type InferOutput } from "valibot";

export const versionsPath = ".versions.json";

const idsByPath = optional(record(string(), array(string())), {});

const schema = object({
  /**
   * The versions that have left or entered this work in a work file, and from which the current one descends. Unlike the
   * clocks of two machines, they can show that one file is newer than another.
   */
  ancestors: idsByPath,
  /** The versions in backups among which the learner has yet to choose, oldest first. */
  undecided: idsByPath,
});

export type Versions = Readonly<InferOutput<typeof schema>>;

/** A damaged record counts as empty. That loses no text, since it only decides whether the learner is asked. */
export function versionsIn(value: unknown): Versions {
  const { success, output } = safeParse(schema, value);
  return success ? output : { ancestors: {}, undecided: {} };
}

export function parseVersions(text: string | null): Versions {
  try {
    return versionsIn(JSON.parse(text ?? "{}"));
  } catch {
    return versionsIn({});
  }
}

/** How many ids are kept for a file. Forgetting an ancestor costs only a question. */
const maxIds = 50;

export function withIdsOf(
  versions: Versions,
  list: keyof Versions,
  path: string,
  change: (ids: readonly string[]) => readonly string[],
): Versions {
  const { [path]: before = [], ...others } = versions[list];
  const ids = [...new Set(change(before))].slice(-maxIds);
  if (ids.join() === before.join()) return versions;
  return { ...versions, [list]: ids.length === 0 ? others : { ...others, [path]: ids } };
}
