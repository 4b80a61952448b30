/** Exports a learner's work from a page, together with the edits that the host has not been able to store. */
import { serializeNotebook } from "../../../kernel/ipynb/browser.ts";
import type { PageHost, SavedWork } from "../../host/host.ts";
import { withCells } from "../../shared/cells.ts";
import { emptyNotebook, safeName } from "../../shared/own-notebooks.ts";
import { solutionRevision } from "../../shared/solutions.ts";
import { WorkChange } from "../../shared/storage/change.ts";
import {
  isWorkPath,
  lessonPath,
  ownNotebookPath,
  ownPrefix,
  plainSlug,
  solutionPath,
} from "../../shared/storage/paths.ts";
import { versionsPath } from "../../shared/storage/versions.ts";
import { contentsOf, workFile } from "../../shared/storage/work-file.ts";
import { fieldsIn } from "./browser-store.ts";
import type { Draft } from "./drafts.ts";
import { withJournal } from "./journal.ts";
import { solutionIn } from "./solution.ts";

type ExportHost = Pick<PageHost, "work"> & { readonly notebooks: Pick<PageHost["notebooks"], "recent"> };

/** In the file, a draft is the current version if it continues a solution, and otherwise the other version. */
export async function exportWithDrafts(host: ExportHost, drafts: readonly Draft[]): Promise<SavedWork> {
  const saved = await host.work.save();
  if (drafts.length === 0) return saved;
  const { files, versions } = contentsOf(saved.text);
  const change = new WorkChange(new Map([...files, [versionsPath, JSON.stringify(versions)]]), new Date());
  for (const draft of drafts) {
    const file = await fileOf(draft, host);
    if (file === null) continue;
    const current = change.text(file.path);
    const continues =
      draft.kind === "solution" &&
      fieldsIn(draft.json)["revision"] === (current && solutionRevision(current));
    if (current !== null && change.typed(file.path, current).id === change.typed(file.path, file.text).id)
      continue;
    if (continues || (current === null && !file.path.startsWith("lessons/")))
      change.replace(file.path, file.text);
    else change.offer(file.path, file.text);
  }
  const work = new Map([...change.files.keys()].filter(isWorkPath).map((path) => [path, change.text(path)!]));
  return { ...saved, text: workFile(work, change.versions), count: work.size };
}

/** A draft as a file of its own, or null if it is damaged. */
export function draftAsFile({
  kind,
  slug,
  json,
}: Draft): { readonly name: string; readonly text: string } | null {
  const content = kind === "solution" ? solutionIn(fieldsIn(json)) : withJournal([], fieldsIn(json));
  if (content === null) return null;
  if (typeof content === "string") return { name: `${slug}.ts`, text: content };
  return { name: `${plainSlug(slug)}.ipynb`, text: serializeNotebook(withCells(emptyNotebook(), content)) };
}

async function fileOf(
  draft: Draft,
  host: ExportHost,
): Promise<{ readonly path: string; readonly text: string } | null> {
  const { kind, slug } = draft;
  const file = draftAsFile(draft);
  if (file === null) return null;
  if (kind === "solution") return { path: solutionPath(slug), text: file.text };
  if (!slug.startsWith(ownPrefix)) return { path: lessonPath(slug), text: file.text };
  const listed = (await host.notebooks.recent()).find((notebook) => notebook.slug === slug);
  return { path: ownNotebookPath(listed?.name ?? safeName(plainSlug(slug))), text: file.text };
}
