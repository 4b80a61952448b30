/**
 * Builds the last section of an updated copy, for the learner's cells that have lost their place in the lesson. Each gets
 * a heading that names the section that it came from, and is preceded by the old cells that it depends on, collapsed.
 *
 * Invariant: the section is self-contained and comes last. Since dependencies point upwards, old code can neither break
 * the lesson nor be broken by later updates.
 */

import { isLearnersId, keptPrefixes, learnerPrefix } from "../../kernel/ipynb/browser.ts";
import { learnerState, ourMetadata, withOurMetadata, type IdentifiedCell } from "./cells.ts";
import { isImport, namesOfCell } from "./needed-cells.ts";
import { sectionTitleAt } from "./sections.ts";

/** The id of the section's heading. */
export const earlierWorkId = `${learnerPrefix}work-on-earlier-versions`;

const originId = `${learnerPrefix}from`;

/** Whether the cell is a heading that names the section from which the cells below it came. */
export const isOriginHeading = (id: string): boolean => id.replace(/-\d+$/, "") === originId;

export interface Need {
  readonly name: string;
  readonly declarer: IdentifiedCell;
  readonly statement: string;
}

/** Answers questions about the learner's copies as they were before the update. */
export class History {
  readonly #copies: readonly (readonly IdentifiedCell[])[];

  /** @param copies the cells of this lesson's copy, and of the copies that it takes sections from. */
  constructor(copies: readonly (readonly IdentifiedCell[])[]) {
    this.#copies = copies;
  }

  /** The names that a cell took from others, in the order of the cells that declared them. */
  needsOf(cell: IdentifiedCell): readonly Need[] {
    const { declared, used } = namesOfCell(cell);
    const { cells, index } = this.#find(cell);
    const needs = [...used].flatMap((name) => {
      const declares = (one: IdentifiedCell): boolean => namesOfCell(one).declared.has(name);
      // Archived cells have lost their place among the others, so their declarations may be anywhere.
      const declarer =
        !declared.has(name) && (cells.slice(0, index).findLast(declares) ?? cells.findLast(declares));
      return declarer ? [{ name, declarer, statement: namesOfCell(declarer).declared.get(name)! }] : [];
    });
    return needs.toSorted((a, b) => cells.indexOf(a.declarer) - cells.indexOf(b.declarer));
  }

  /** Whether the copy that contained `cell` also had `other`, with the same text. */
  wasBeside(other: IdentifiedCell, cell: IdentifiedCell): boolean {
    return this.#find(cell).cells.some(({ source }) => source === other.source);
  }

  sectionOf(cell: IdentifiedCell): string {
    const { cells, index } = this.#find(cell);
    return sectionTitleAt(cells, index);
  }

  #find({ id, source }: IdentifiedCell) {
    // A cell from a removed lesson has been given a learner's id.
    const isSame = (one: IdentifiedCell): boolean =>
      one.source === source && (one.id === id || `${learnerPrefix}${one.id}`.slice(0, 64) === id);
    const cells = this.#copies.find((copy) => copy.some(isSame)) ?? [];
    return { cells, index: cells.findLastIndex(isSame) };
  }
}

/**
 * @param section the section so far, which is empty if no update has needed it.
 * @param displaced the cells to add to it.
 * @param newId turns a wanted id into one that no cell has.
 */
export function withEarlierWork(
  section: readonly IdentifiedCell[],
  displaced: readonly IdentifiedCell[],
  history: History,
  newId: (wanted: string) => string,
): readonly IdentifiedCell[] {
  if (displaced.length === 0) return section;
  const cells = section.length > 0 ? [...section] : [textCell(earlierWorkId, introduction)];
  /** The statements that declare each name for the next cell, among those added here. */
  const visible = new Map<string, string>();
  const add = (cell: IdentifiedCell): void => {
    cells.push(cell);
    for (const [name, statement] of namesOfCell(cell).declared) visible.set(name, statement);
  };
  const addDependencies = (cell: IdentifiedCell, path: readonly IdentifiedCell[]): void => {
    const needs = history.needsOf(cell).filter(({ declarer }) => !path.includes(declarer));
    const isMissing = ({ name, statement }: Need): boolean => visible.get(name) !== statement;
    for (const need of needs) {
      if (isImport(need.statement) || !isMissing(need)) continue;
      addDependencies(need.declarer, [...path, need.declarer]);
      add(codeCell(newId(`${keptPrefixes.earlier}${need.declarer.id}`), need.declarer.source));
    }
    const imports = needs
      .filter(isMissing)
      .map(({ statement }) => statement)
      .filter(isImport);
    if (imports.length > 0) add(codeCell(newId(`${keptPrefixes.earlier}imports`), imports.join("\n")));
  };
  let previousTitle: string | undefined;
  for (const cell of displaced) {
    const title = history.sectionOf(cell);
    if (title !== previousTitle) add(textCell(newId(originId), `### From “${title}”`));
    previousTitle = title;
    addDependencies(cell, [cell]);
    add(isLearnersId(cell.id) ? cell : asLearnersOwn(cell, newId(`${learnerPrefix}${cell.id}`)));
  }
  return cells;
}

/** A former lesson cell can be deleted, is no longer a task, and must not be run with the lesson's new check. */
function asLearnersOwn(cell: IdentifiedCell, id: string): IdentifiedCell {
  const { question } = ourMetadata(cell.metadata);
  return {
    ...cell,
    id,
    metadata: withOurMetadata({}, { ...learnerState(cell), ...(question !== undefined && { question }) }),
  };
}

const introduction = `## Your work on earlier versions

You wrote or edited these cells in passages that the lesson has since removed or rewritten. The lesson does not use them, so you can keep them or delete them.`;

const textCell = (id: string, source: string): IdentifiedCell => ({
  cell_type: "markdown",
  id,
  metadata: {},
  source,
});

const codeCell = (id: string, source: string): IdentifiedCell => ({
  cell_type: "code",
  id,
  metadata: { jupyter: { source_hidden: true } },
  source,
  execution_count: null,
  outputs: [],
});
