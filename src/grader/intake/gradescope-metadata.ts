import { basename } from "node:path";
import { fileLimits, LimitError, tooLarge } from "../../platform/files/index.ts";
import { parseYamlDocument, type YamlLimits } from "../../platform/files/yaml/index.ts";
import { contentsOf, type Part } from "./contents.ts";
import type { Item } from "./items.ts";
import * as v from "valibot";

/** The file in Gradescope's export that maps folders to students. */
export const gradescopeFile = "submission_metadata.yml";

/** Reads the submitters of each folder in a Gradescope export, or returns null if there is no metadata file. */
export async function submittersAmong(items: readonly Item[]): Promise<Metadata | null> {
  const list = items.find(({ name, isFolder }) => !isFolder && name === gradescopeFile);
  if (list === undefined) return null;
  const entries = await contentsOf(list.part);
  const { path } = list.part;
  const name = basename(path) === gradescopeFile ? path : `${gradescopeFile} in ${path}`;
  const bytes = await entries[0]!.read(fileLimits.gradescopeList.bytes);
  if (bytes.length > fileLimits.gradescopeList.bytes) throw tooLarge(name, fileLimits.gradescopeList);
  return v.parse(metadata, parseList(new TextDecoder().decode(bytes), name));
}

/** The limits are high because the file also contains every submission's results. */
const listLimits: YamlLimits = { tokens: 5_000_000, values: 10_000_000, aliases: 50_000 };

/** @throws LimitError */
function parseList(text: string, name: string): unknown {
  try {
    // All values stay strings, so that times keep their form.
    return parseYamlDocument(text, { schema: "failsafe" }, listLimits).toJS();
  } catch (error) {
    throw new LimitError(name, (error as Error).message.replace(/^It /, "it ").replace(/\.$/, ""));
  }
}

const submitter = v.looseObject({ ":name": v.optional(v.string()), ":email": v.optional(v.string()) });
const submission = v.looseObject({
  ":submitters": v.array(submitter),
  ":created_at": v.fallback(v.optional(v.string()), undefined),
});
/** Keyed by folder name. A malformed entry becomes null. */
const metadata = v.fallback(v.record(v.string(), v.fallback(v.nullable(submission), null)), {});
type Metadata = v.InferOutput<typeof metadata>;

/** One part for each student whom Gradescope lists for this submission, or the part unchanged if it lists nobody. */
export function partsOf({ name, part }: Item, submitters: Metadata): readonly Part[] {
  const { ":submitters": group = [], ":created_at": at } = submitters[name] ?? {};
  const parts = group.flatMap(({ ":name": name, ":email": email }) => {
    const student = name || email;
    if (student === undefined) return [];
    return {
      ...part,
      student,
      ...(email !== undefined && { email }),
      ...(at !== undefined && { handedIn: { at } }),
    };
  });
  return parts.length === 0 ? [part] : parts;
}
