import { lessonUrl } from "../address.ts";
import type { CodeCellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { showInCorner } from "../ui/corner-notice.ts";
import { navigate } from "../ui/controls.tsx";
import { storedPosition } from "../ui/reading-position.ts";
import { pushHistory, type ReadingPosition } from "../ui/tab-history.ts";

/** The solution to run in the next lesson that opens. It is not passed in the URL, because a URL must never run code. */
let pending: {
  readonly lesson: string;
  readonly exercise: string;
  /** The learner's previous reading position in the lesson. */
  readonly left: ReadingPosition | null;
} | null = null;

/** Opens a lesson and runs the cells that use the learner's solution to an exercise. */
export function openInLesson(exercise: string, lesson: string): void {
  pending = { lesson, exercise, left: storedPosition(lesson) };
  navigate(lessonUrl(lesson));
}

/** Carries out a pending {@link openInLesson} request once the lesson has opened. */
export function runOwnSolution(model: LessonModel): void {
  if (pending?.lesson !== model.slug) return;
  const { exercise, left } = pending;
  pending = null;
  const cells = cellsWith(model, exercise);
  // The fragment makes the page open at this cell.
  history.replaceState(null, "", `#cell:${cells[0]!.id}`);
  if (left) offerReturn(left);
  void model.runner.ready.then(() => cells.forEach((cell) => model.run(cell)));
}

/** Offers to return to the previous reading position. Returning pushes a history entry, so that Back leads here again. */
function offerReturn(position: ReadingPosition): void {
  const path = location.pathname;
  showInCorner("lab:own-solution", "Your solution runs in this lesson.", {
    "Back to where you were": (close) => {
      close();
      pushHistory(path, position);
      dispatchEvent(new PopStateEvent("popstate"));
    },
    "Stay here": (close) => close(),
  });
}

/** The cell that imports the solution, and the code cells that directly follow it. */
function cellsWith(model: LessonModel, exercise: string): readonly CodeCellModel[] {
  const cells = model.cells.peek();
  const uses = (name: string) =>
    cells.findIndex(({ kind, source }) => {
      const text = source.peek();
      return kind === "code" && text.includes(name) && text.includes(`"${exercise}"`);
    });
  const first = uses("ownModule");
  if (first === -1) return [addedCell(model, exercise, uses("check("))];
  const after = cells.slice(first);
  const end = after.findIndex(({ kind }) => kind !== "code");
  return after.slice(0, end === -1 ? undefined : end).filter((cell) => cell.kind === "code");
}

/** Adds a cell that imports the solution, for lessons that have none. */
function addedCell(model: LessonModel, exercise: string, position: number): CodeCellModel {
  const name = `own-${exercise}`.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  const type = "Record<string, (...args: any[]) => any>";
  const text = `import { ownModule } from "paxoslab/study";

// Your functions, to be used in this lesson: ${name}.module.…
const ${name} = await ownModule<${type}>("${exercise}");
console.log(${name}.sentence);
${name}.module`;
  return model.edits.insert("below", model.cells.peek().at(position)!, "code", text) as CodeCellModel;
}
