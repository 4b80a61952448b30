import { useMemo, useState } from "preact/hooks";
import { describeSafety, drafts } from "../model/drafts.ts";
import type { Saver } from "../model/saver.ts";
import { Button } from "./controls.tsx";
import { useLoaded } from "./loading.tsx";

interface Props<Content> {
  readonly saver: Saver<Content>;
  /** What the file is, such as "lesson". */
  readonly subject: string;
  /** The text on the page and that of the other version, as they are to be compared. */
  readonly texts: (other: Content) => readonly [mine: string, other: string];
  /** Called with a message about where the version that was not chosen is. */
  readonly chosen?: (message: string) => void;
}

/** Shows how the text on the page differs from another version of it, and lets the learner choose. */
export function TwoVersions<Content>({ saver, subject, texts, chosen }: Props<Content>) {
  const [other, state] = [saver.alternative.value, saver.state.value];
  const [problem, setProblem] = useState("");
  const compared = useMemo(() => other !== null && texts(other), [other, state, drafts.changes.value]);
  if (!compared) return null;
  const choose = async (choice: "mine" | "other"): Promise<void> => {
    try {
      const backup = await saver.choose(choice);
      setProblem("");
      if (backup !== null)
        chosen?.(`${choice === "mine" ? "The other" : "Your"} version was backed up to ${backup}.`);
    } catch (error) {
      setProblem(`Both versions are still there, but your choice failed: ${(error as Error).message}`);
    }
  };
  const cause =
    state.kind !== "conflict"
      ? `This ${subject} has also been changed by another editor, tab, device or import`
      : state.current.revision === null
        ? `This ${subject}’s file has been renamed, deleted or reset elsewhere`
        : `Another editor, tab or device saved this ${subject} while you were editing it here`;
  return (
    <section class="notice warning" aria-label="Two versions">
      <span>
        {cause}, so there are two versions. The one that you do not choose is kept as a backup.{" "}
        {drafts.isAtRisk.value && state.kind === "conflict" && describeSafety()}
      </span>
      <Difference mine={compared[0]} other={compared[1]} />
      <Button onClick={() => void choose("mine")}>Keep this version</Button>
      <Button onClick={() => void choose("other")}>Use the other version</Button>
      <span class="legend">
        <del>only on this page</del> <ins>only in the other version</ins>
      </span>
      {problem !== "" && <p role="alert">{problem}</p>}
    </section>
  );
}

/** The editor is loaded lazily, as it is for a lesson's cells. */
function Difference(texts: { readonly mine: string; readonly other: string }) {
  const { state } = useLoaded(async () => import("../editor/difference.tsx"), "difference");
  return (
    <div class="two-versions">
      {state.kind === "ready" && <state.value.Difference {...texts} />}
      {state.kind === "failed" && <pre>{texts.other}</pre>}
    </div>
  );
}
