import { unifiedMergeView } from "@codemirror/merge";
import { useMemo } from "preact/hooks";
import { ReadOnlyCode } from "./read-only-code.tsx";

/** The lines in which two texts differ, with a few around them. */
export function Difference({ mine, other }: { readonly mine: string; readonly other: string }) {
  const collapseUnchanged = { margin: 2, minSize: 6 };
  const view = useMemo(
    () => unifiedMergeView({ original: mine, mergeControls: false, collapseUnchanged }),
    [mine],
  );
  return <ReadOnlyCode class="compared" text={other} label="How the two versions differ" more={view} />;
}
