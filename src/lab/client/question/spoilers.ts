import { computed, signal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { sectionAt } from "../address.ts";
import { isLevelWon } from "../../shared/level-results.ts";
import { levelResults } from "../board/results.ts";
import { useListeners } from "../ui/hooks.ts";
import { findSpoilers, type HiddenPart, type OutlinedCell } from "../../shared/spoilers.ts";
import { outlineOf } from "../lesson/prose.ts";
import { hasFailed, isEdited, isLearnerCell, type CellModel } from "../model/cell.ts";
import { isPlayed } from "../model/games.ts";
import type { LessonModel } from "../model/lesson.ts";
import { answerTo, heldIn } from "./settling.ts";

/** Tracks what an open lesson hides, by the rule in shared/spoilers.ts. It never hides the learner's own work. */
export class Spoilers {
  readonly #model: Pick<LessonModel, "cells" | "isOwn" | "slug">;
  /** The ids of the cells that links have led to. */
  readonly #linked = signal<ReadonlySet<string>>(new Set());
  readonly #hidden = computed(() => this.#find());

  constructor(model: Pick<LessonModel, "cells" | "isOwn" | "slug">, anchor: string | null = null) {
    this.#model = model;
    this.follow(anchor);
  }

  /** What is hidden of the cell, or null if nothing is. */
  partOf(cell: CellModel): HiddenPart | null {
    return this.#hidden.value.parts.get(cell) ?? null;
  }

  /** The question or game whose hidden part ends at this cell, or null if there is none. */
  endingAt(cell: CellModel): CellModel | null {
    return this.#hidden.value.ends.get(cell) ?? null;
  }

  /** The cells that are at least partly visible. */
  get visibleCells(): readonly CellModel[] {
    return this.#model.cells.value.filter((cell) => this.partOf(cell) !== "all");
  }

  /** Shows the cell that an anchor names, such as `cell:rain-run`, `lab:text-ask-agree` or the slug of a heading. */
  follow(anchor: string | null): void {
    if (!anchor) return;
    const withHeading = (): string | undefined =>
      [...outlineOf(this.#model.cells.peek())].find(([, headings]) =>
        headings.some(({ slug }) => slug === anchor),
      )?.[0].id;
    const id = /^(?:cell:|lab:text-)(.+)/.exec(anchor)?.[1] ?? withHeading();
    if (id !== undefined) this.#linked.value = new Set(this.#linked.peek()).add(id);
  }

  #find() {
    const { cells, isOwn } = this.#model;
    const ofLesson = isOwn ? [] : cells.value.filter((cell) => !isLearnerCell(cell));
    const outline = ofLesson.flatMap((cell) => (cell.isOutsideLab ? [] : { cell, ...this.#outline(cell) }));
    // These cells stand in for a game that the lab shows itself. They appear only if they were edited in another viewer.
    const standIns = ofLesson.filter((cell) => cell.isOutsideLab && !isEdited(cell) && !hasWork(cell));
    const parts = new Map<CellModel, HiddenPart>(standIns.map((cell) => [cell, "all"]));
    const lastOf = new Map<CellModel, CellModel>();
    for (const [{ cell }, { part, of }] of findSpoilers(outline)) {
      if (!of.isHeld && (hasWork(cell) || (part === "all" && this.#linked.value.has(cell.id)))) continue;
      // The learner's code stays visible, but its output would still give the answer away.
      if (!isEdited(cell) && !hasWork(cell)) parts.set(cell, part);
      else if (cell.kind === "code") parts.set(cell, "outputs");
      if (parts.has(cell)) lastOf.set(of.cell, cell);
    }
    return { parts, ends: new Map([...lastOf].map(([open, last]) => [last, open])) };
  }

  #outline(cell: CellModel): OutlinedCell {
    const source = cell.source.peek();
    const role = roleOf(cell);
    const isLinked = this.#linked.value.has(cell.id);
    if (role !== "question" && role !== "game") {
      const isReached = isLinked && source.startsWith("#");
      return { role, source, isOpen: false, isReached, isSpoiler: cell.kind !== "code" && cell.isSpoiler };
    }
    const held = heldIn(this.#model, cell);
    const isHeld = held !== undefined;
    const isDone = cell.isRevealed.value || (cell.kind === "code" ? isPlayed(cell) : answerTo(cell) !== null);
    const isReached = isDone || Boolean(held?.poll) || isLinked;
    const isWonElsewhere =
      cell.kind === "code" && cell.level !== null && isLevelWon(levelResults.value, cell.level);
    return { role, source, isOpen: isHeld || !(isDone || isWonElsewhere), isReached, isHeld };
  }
}

function roleOf(cell: CellModel): OutlinedCell["role"] {
  if (cell.kind !== "code") return cell.question.value === null ? "text" : "question";
  if (cell.isGame) return "game";
  return cell.isFolded ? "folded code" : "code";
}

/** Whether the learner is editing the text or has run the code, or the cell needs their attention after “Run all”. */
function hasWork(cell: CellModel): boolean {
  if (cell.kind !== "code") return cell.isEditing.value;
  if (cell.run.value.kind === "never") return false;
  return !cell.isAutomatic.value || hasFailed(cell) || cell.outputs.value.question !== null;
}

/** The spoilers of a lesson, which follow the links that the reader takes within it. */
export function useSpoilers(model: LessonModel): Spoilers {
  const spoilers = useMemo(() => new Spoilers(model, sectionAt(location.hash)), [model]);
  useListeners(
    (signal) => {
      for (const type of ["hashchange", "popstate"])
        addEventListener(type, () => spoilers.follow(sectionAt(location.hash)), { signal });
    },
    [spoilers],
  );
  return spoilers;
}
