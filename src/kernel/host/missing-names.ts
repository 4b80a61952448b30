import { declaredNames, type CellText } from "../service/notebook.ts";
import type { CellError, Outcome } from "../worker/protocol.ts";

interface EarlierCell {
  readonly label: string;
  /** If the cell failed, the reason why its names may be undefined. */
  readonly failure: "was not run" | "did not get that far" | undefined;
  /** How many times the cell process had restarted before this cell ran. */
  readonly restarts: number;
}

/** The maximum number of cells to remember. */
const maxCells = 1_000;

/**
 * Explains a ReferenceError for a name that an earlier cell declares. The name is missing either because that cell
 * failed, or because the cell process has restarted since it ran.
 */
export class MissingNames {
  /** The earlier cells, keyed by their source, oldest first. The sources are parsed only when a name is missing. */
  readonly #cells = new Map<string, EarlierCell>();

  /** Records a finished cell, and returns its outcome with any ReferenceError explained. */
  record({ source, label }: CellText, outcome: Outcome, restarts: number): Outcome {
    const explained =
      outcome.kind === "ok" ? outcome : { ...outcome, error: this.#explain(outcome.error, restarts) };
    const failure =
      outcome.kind === "ok" ? undefined : outcome.isRefused ? "was not run" : "did not get that far";
    this.#cells.delete(source);
    this.#cells.set(source, { label, failure, restarts });
    if (this.#cells.size > maxCells) this.#cells.delete(this.#cells.keys().next().value ?? "");
    return explained;
  }

  #explain(error: CellError, restarts: number): CellError {
    const { ename, evalue, traceback } = error;
    const [, name] = /^([\p{ID_Continue}$]+) is not defined/u.exec(evalue) ?? [];
    if (ename !== "ReferenceError" || name === undefined) return error;
    const [, cell] =
      [...this.#cells].findLast(([source]) => source.includes(name) && declaredNames(source).has(name)) ?? [];
    const isLost = cell !== undefined && cell.restarts < restarts && cell.failure !== "was not run";
    const reason = isLost ? "the kernel has restarted since. Run that cell again" : cell?.failure;
    if (!cell || reason === undefined) return error;
    const explanation = `${cell.label} defines \`${name}\`, but ${reason}.`;
    return {
      ename,
      evalue: explanation,
      traceback: traceback.map((text) => text.replace(evalue, () => explanation)),
    };
  }
}
