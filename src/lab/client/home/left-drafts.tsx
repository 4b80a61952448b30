import { useState } from "preact/hooks";
import { plainSlug } from "../../shared/storage/paths.ts";
import { exerciseUrl, lessonUrl, workId } from "../address.ts";
import { describeSafety, drafts, type Draft } from "../model/drafts.ts";
import { Button, download, Link } from "../ui/controls.tsx";
import { useListeners } from "../ui/hooks.ts";

/** Lists the edits that are only in this browser, so that none is stranded if its page is never opened again. */
export function LeftDrafts() {
  const [, setStored] = useState(0);
  useListeners(
    (signal) => addEventListener("storage", () => setStored((count) => count + 1), { signal }),
    [],
  );
  void drafts.changes.value;
  const all = drafts.all();
  if (all.length === 0) return null;
  return (
    <section class="notice warning left-drafts" aria-label="Unsaved changes">
      <span>These changes have not been saved yet. {describeSafety()}</span>
      <ul>
        {all.map((draft) => (
          <DraftRow key={draft.key} draft={draft} />
        ))}
      </ul>
    </section>
  );
}

function DraftRow({ draft }: { readonly draft: Draft }) {
  const { kind, slug, work } = draft;
  const [isDownloaded, setIsDownloaded] = useState(false);
  const save = async (): Promise<void> => {
    const file = (await import("../model/export.ts")).draftAsFile(draft);
    download(new Blob([file?.text ?? draft.json]), file?.name ?? `${slug}.txt`);
    setIsDownloaded(true);
  };
  const name = plainSlug(slug);
  return (
    <li>
      {work === workId ? (
        <Link to={kind === "solution" ? exerciseUrl(slug) : lessonUrl(slug)}>Open {name} to save it</Link>
      ) : (
        <>
          {name}, which belongs to <code>{work}</code>
        </>
      )}{" "}
      <Button onClick={() => void save()}>Download</Button>{" "}
      {isDownloaded && <Button onClick={() => drafts.release(draft)}>Remove from this browser</Button>}
    </li>
  );
}
