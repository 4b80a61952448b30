/** Chooses the stored outputs with which a lesson opens in JupyterLab, which cannot hide any until a question is answered. */
import {
  gameType,
  labBundleType,
  prepareForLearners,
  type Notebook,
  type Output,
} from "../../../kernel/ipynb/index.ts";
import { findSpoilers, outlineOf } from "../../../lab/shared/spoilers.ts";

/** Prepares a lesson for learners, with all stored outputs except those that would give away a question or game. */
export function withFigures(lesson: Notebook): Notebook {
  const prepared = prepareForLearners(lesson);
  const outline = outlineOf(prepared);
  // Every question is in view here, so one that the lab would hide at first also hides its own answer.
  const spoilers = outline.flatMap((asked) =>
    asked.isOpen
      ? [...findSpoilers(outline.map((cell) => ({ ...cell, isOpen: cell === asked }))).keys()]
      : [],
  );
  const hidden = new Set(spoilers.map(({ id }) => id));
  const cells = prepared.cells.map((cell, index) => {
    const stored = lesson.cells[index]!;
    if (cell.cell_type !== "code" || stored.cell_type !== "code" || hidden.has(outline[index]!.id))
      return cell;
    return { ...cell, outputs: stored.outputs.map(withoutLabData) };
  });
  return { ...prepared, cells };
}

function withoutLabData(output: Output): Output {
  if (!("data" in output)) return output;
  const { [labBundleType]: _, [gameType]: __, ...data } = output.data;
  return { ...output, data };
}
