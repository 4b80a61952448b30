import { useState } from "preact/hooks";
import type { Picture } from "./floor.tsx";
import type { BoardProps } from "./props.ts";

/** Which picture the board shows. One button goes through all that it has. */
export function usePicture(
  { sheet = false, opensOnHistory }: Pick<BoardProps, "sheet" | "opensOnHistory">,
  isOver: boolean,
  setWithReplies: (withReplies: boolean) => void,
) {
  const [chosen, setChosen] = useState<Picture | null>(opensOnHistory ? "history" : null);
  const ballots = typeof sheet === "boolean" ? undefined : sheet;
  const pictures: readonly Picture[] =
    ballots || (sheet && isOver) ? ["sheet", "stage", "history"] : ["stage", "history"];
  const picture = chosen !== null && pictures.includes(chosen) ? chosen : pictures[0]!;
  const next = pictures[(pictures.indexOf(picture) + 1) % pictures.length]!;
  const showNext = (): void => {
    setChosen(next === pictures[0] ? null : next);
    // The sheet has no switch for the replies.
    if (next === "sheet") setWithReplies(true);
  };
  return { ballots, picture, next, showNext };
}
