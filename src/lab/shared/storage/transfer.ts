/** Exports and imports all of a learner's work, for the lab, the static site and `paxoslab work`. */
import type { OpenedWork, SavedWork } from "../../host/host.ts";
import { WorkChange, type Snapshot } from "./change.ts";
import { mergeWork, type AgeOf } from "./merge-work.ts";
import { isBackup, isDocument, isWorkPath } from "./paths.ts";
import type { WorkStore } from "./store.ts";
import { versionsPath } from "./versions.ts";
import { readWorkFile, validFiles, workFile, type Work } from "./work-file.ts";

/** Damaged or unreadable files are reported, and do not stop the export. */
export async function exportWork(store: WorkStore): Promise<SavedWork> {
  const all = await store.peekAll();
  const handedOut = await findHandedOut(store, all.files);
  const work = new Map<string, string>();
  const problems: string[] = [];
  for (const [path, text] of all.files) {
    if (!isWorkPath(path) || handedOut.has(path)) continue;
    if (text instanceof Error) problems.push(text.message);
    else work.set(path, text);
  }
  const text = workFile(work, all.versions);
  const exported = [...work].filter(([path]) => isDocument(path));
  const record = store.files.change([versionsPath], (before) => {
    const change = new WorkChange(before, new Date());
    for (const [path, content] of exported) change.addAncestors(path, [all.typed(path, content).id]);
    return change;
  });
  // Full storage must not stop an export. Without this record, a later import asks instead of replacing.
  await Promise.allSettled([record]);
  return { text, count: work.size, problems: [...problems, ...validFiles(work).problems] };
}

/** @param name the file's name, for messages. @throws Error if the text is not a work file, or a backup cannot be written. */
export async function importWork(store: WorkStore, text: string, name?: string): Promise<OpenedWork> {
  const { work, versions, problems } = readWorkFile(text, name);
  const handedOut = await findHandedOut(store, await store.files.read(["exercises/*", "notebooks/*"]));
  const { result, failures } = await store.changeAll((change) => {
    const { ancestors } = change.versions;
    const ageOf: AgeOf = (path, { own, incoming }) => {
      const isNewer = versions.ancestors[path]?.includes(own) === true;
      const isOlder = ancestors[path]?.includes(incoming) === true;
      return isNewer === isOlder ? "unknown" : isNewer ? "newer" : "older";
    };
    for (const [path, content] of work)
      if (handedOut.has(path) && handedOut.get(path) === change.files.get(path)) change.edit(path, content);
    const report = mergeWork(change, work, ageOf);
    for (const [path, content] of work) {
      if (!isDocument(path) || report.notTaken.some((one) => one.path === path)) continue;
      change.addAncestors(path, [...(versions.ancestors[path] ?? []), change.typed(path, content).id]);
    }
    for (const [path, ids] of Object.entries(versions.undecided))
      if (isWorkPath(path))
        change.ask(
          path,
          ids.filter((id) => !ancestors[path]?.includes(id)),
        );
    const brought = new Set<unknown>(
      [...work].filter(([path]) => isBackup(path)).map(([, content]) => content),
    );
    const backups = [...change.kept]
      .filter(([path, write]) => isBackup(path) && brought.has(write))
      .map(([path]) => path);
    return { ...report, changed: [...backups, ...[...change.written.keys()].filter(isWorkPath)] };
  });
  return {
    changed: result.changed.filter((path) => !failures.has(path)),
    notTaken: result.notTaken.map(({ path, backup, age }) => ({
      path,
      age,
      backup: store.files.place(backup),
    })),
    problems: [...problems, ...result.problems, ...[...failures.values()].map(({ message }) => message)],
  };
}

/** Whether a work file holds a version that is neither in this work nor one of its ancestors. */
export function hasOtherWork(earlier: string, later: string): boolean {
  const { work: own, versions } = readWorkFile(later);
  let work: Work;
  try {
    ({ work } = readWorkFile(earlier));
  } catch {
    // Nothing is known about a file that is damaged, or from a newer release.
    return true;
  }
  const change = new WorkChange(own, new Date());
  return [...work].some(([path, text]) => {
    if (!isDocument(path)) return !own.has(path);
    const { id } = change.typed(path, text);
    const current = own.get(path);
    return !(
      current !== undefined &&
      (change.typed(path, current).id === id || versions.ancestors[path]?.includes(id))
    );
  });
}

/** The texts that hold nothing of the learner's, by path. */
async function findHandedOut({ files }: WorkStore, snapshot: Snapshot): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  for (const [path, text] of snapshot)
    if (typeof text === "string" && isDocument(path) && (await files.isHandedOut(path, text)))
      found.set(path, text);
  return found;
}
