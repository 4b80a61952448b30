/**
 * Models a notebook's shared scope for the type checker. Each cell becomes a module in a numbered *slot* (see
 * `Project`), with a generated first line that brings in the names it uses from earlier cells, and a last line that
 * exports its own. After `const a = 1` in slot 1, the cell `const b = a + 1` becomes:
 *
 *     import { __cell1 } from "./hub.ts"; import a = __cell1.a;
 *     const b = a + 1
 *     ;export { b };
 *
 * Invariant: a slot stays occupied as long as it holds the latest declaration of a name, augments other types, or is
 * used by another occupied slot. A cell's types therefore keep their meaning when a name is redeclared later, while the
 * number of files does not grow when a cell is simply rerun.
 */

import type { LanguageOptions } from "../language/compile.ts";
import { readCell, withoutHashbang, type CellReading } from "../language/parse.ts";
import { namesOf, findWords, type CellNames, isPlain } from "./names.ts";
import type { NameKind } from "../language/declarations.ts";
import { globalsSlot, slotName, type Project } from "./project.ts";

/** The latest declaration of a name. */
interface Binding {
  readonly slot: number;
  readonly kind: NameKind;
  /** For a namespace, the slot that declares each member. */
  readonly members?: ReadonlyMap<string, number>;
}

/** A cell that has been assigned a slot and a file, whether or not it has been added to the notebook yet. */
export interface PlacedCell {
  readonly slot: number;
  /** The contents of the cell's virtual file, which has one generated line before the source. */
  readonly text: string;
  readonly lang: CellReading["lang"];
  readonly cell: CellText;
  readonly names: CellNames;
  /** The slots whose names it uses. */
  readonly uses: ReadonlySet<number>;
  /** The revision of the notebook against which `text` was generated. */
  readonly revision: number;
}

export interface CellText {
  readonly source: string;
  /** The cell's name in messages, such as `In [3]`. */
  readonly label: string;
  /** The cell's id in the notebook, which is stable across edits, if the client sends it. */
  readonly id?: string;
}

/** The number of lines before the cell's source in its file. */
export const linesInFront = 1;

/** Tracks the names that cells have declared, and generates their virtual files. */
export class Notebook {
  readonly #project: Project;
  readonly #globals: ReadonlyMap<string, Binding>;
  #bindings: Map<string, Binding>;
  readonly #slots = new Map<number, PlacedCell>();
  #revision = 0;
  #latestName: string | undefined;

  constructor(project: Project, globals: readonly string[]) {
    this.#project = project;
    this.#globals = new Map(globals.map((name) => [name, { slot: globalsSlot, kind: "import" }]));
    this.#bindings = new Map(this.#globals);
  }

  /** Assigns a slot to a cell and generates its file. The slot remains free until {@link keep} is called. */
  place(cell: CellText): PlacedCell {
    const { lang, insertions } = readCell(cell.source);
    const { front, source } = applyInsertions(cell.source, insertions);
    const names = namesOf(front + source, lang);
    const words = findWords(
      lang === "tsx" ? `${cell.source} ${jsxFactories(this.#project.language)}` : cell.source,
    );
    const used = [...this.#bindings].filter(([name]) => words.has(name) && !names.declared.has(name));
    const inherited = this.#inheritedMembers(names);
    const uses = new Set([...used.map(([, { slot }]) => slot), ...inherited.map(({ slot }) => slot)]);
    const aliases = inherited.map(({ name, member, slot }) => {
      const keyword = names.exported.has(name) ? "export namespace" : "namespace";
      return `${keyword} ${name} { export import ${member} = ${slotName(slot)}.${name}.${member}; }`;
    });
    const lines = [this.#declarations(used, uses) + aliases.join(" ") + front, source];
    const toExport = [...names.declared.keys()].filter((name) => !names.exported.has(name));
    if (toExport.length > 0) lines.push(`;export { ${toExport.join(", ")} };`);
    const text = lines.join("\n");
    return { slot: this.#freeSlot(), text, lang, cell, names, uses, revision: this.#revision };
  }

  /** Whether a cell certainly has no type errors and does not affect other cells. */
  isPlain({ source }: CellText): boolean {
    // Never skip a cell while any cell augments types: this may be an edited version of that cell, and `keep` must then
    // remove the old augmentation.
    const isAugmented = [...this.#slots.values()].some(({ names }) => names.isAugmenting);
    return !isAugmented && isPlain(source, (name) => this.kindOf(name));
  }

  /**
   * Adds a cell to the notebook, so that later cells see its names. If other cells were added since it was placed, it
   * is placed again, and the result reflects that.
   */
  keep(proposed: PlacedCell): PlacedCell {
    const placed = proposed.revision === this.#revision ? proposed : this.place(proposed.cell);
    this.#revision += 1;
    for (const old of this.#slots.values()) {
      if (old.names.isAugmenting && isSameCell(old.cell, placed.cell)) this.#slots.delete(old.slot);
    }
    const { slot, names } = placed;
    for (const [name, kind] of names.declared) {
      const own = (names.members.get(name) ?? []).map((member) => [member, slot] as const);
      const members = new Map([...(this.#bindings.get(name)?.members ?? []), ...own]);
      this.#bindings.set(name, { slot, kind, ...(kind === "namespace" && { members }) });
    }
    this.#latestName = [...placed.names.declared.keys()].at(-1) ?? this.#latestName;
    this.#slots.set(placed.slot, placed);
    this.#dropUnused();
    return placed;
  }

  /** Generates the virtual file for code that is still being edited, and may be incomplete. */
  draft(source: string): Pick<PlacedCell, "text" | "lang"> {
    const { lang } = readCell(source);
    const declared = new Set([...namesOf(source, lang).declared.keys(), ...guessDeclaredNames(source)]);
    const visible = [...this.#bindings].filter(([name]) => !declared.has(name));
    const uses = new Set(visible.map(([, { slot }]) => slot));
    return { text: `${this.#declarations(visible, uses)}\n${withoutHashbang(source)}`, lang };
  }

  /** Forgets all cells. Call this when the cell process has restarted. */
  clear(): void {
    this.#revision += 1;
    this.#latestName = undefined;
    this.#bindings = new Map(this.#globals);
    this.#slots.clear();
  }

  cellIn(slot: number): CellText | undefined {
    return this.#slots.get(slot)?.cell;
  }

  /** The latest cell that declares a name. */
  declarationOf(name: string): PlacedCell | undefined {
    return this.#slots.get(this.#bindings.get(name)?.slot ?? globalsSlot);
  }

  /** The declaration of `name` as seen from a cell: the nearest one in that cell or in its transitive dependencies. */
  declarationFor(name: string, from: PlacedCell): PlacedCell | undefined {
    const reached = new Set([from]);
    for (const placed of reached) {
      if (placed.names.declared.has(name)) return placed;
      for (const slot of placed.uses) reached.add(this.#slots.get(slot) ?? from);
    }
    return undefined;
  }

  kindOf(name: string): NameKind | undefined {
    return this.#bindings.get(name)?.kind;
  }

  /** The name that was declared last. */
  get latestName(): string | undefined {
    return this.#latestName;
  }

  /** All occupied slots with their texts. */
  get cells(): ReadonlyMap<number, Pick<PlacedCell, "text" | "lang">> {
    return this.#slots;
  }

  /**
   * Generates the first line of a cell's file. A variable is redeclared with `declare let` and its type, since any cell
   * may assign to it. Every other name becomes an import alias, which preserves its types and documentation. The trailing
   * empty statement prevents completions that would continue the last import.
   */
  #declarations(used: readonly (readonly [string, Binding])[], uses: ReadonlySet<number>): string {
    const declarations = used.map(([name, { slot, kind }]) =>
      kind === "variable"
        ? `declare let ${name}: typeof ${slotName(slot)}.${name};`
        : `import ${name} = ${slotName(slot)}.${name};`,
    );
    return `${this.#project.hubImport(uses)} ${declarations.join(" ")};`;
  }

  /** The members that a cell's namespaces keep from earlier cells. */
  #inheritedMembers({
    declared,
    members,
  }: CellNames): readonly { name: string; member: string; slot: number }[] {
    return [...members]
      .filter(([name]) => declared.get(name) === "namespace")
      .flatMap(([name, own]) =>
        [...(this.#bindings.get(name)?.members ?? [])]
          .filter(([member]) => !own.includes(member))
          .map(([member, slot]) => ({ name, member, slot })),
      );
  }

  #freeSlot(): number {
    let slot = globalsSlot + 1;
    while (this.#slots.has(slot)) slot += 1;
    return slot;
  }

  /** Frees the slots whose names have all been redeclared, unless a live cell still refers to them (mark and sweep). */
  #dropUnused(): void {
    const used = new Set<number>();
    const mark = (slot: number): void => {
      const placed = this.#slots.get(slot);
      if (!placed || used.has(slot)) return;
      used.add(slot);
      for (const second of placed.uses) mark(second);
    };
    for (const { slot } of this.#bindings.values()) mark(slot);
    for (const [slot, { names }] of this.#slots) if (names.isAugmenting) mark(slot);
    for (const slot of this.#slots.keys()) if (!used.has(slot)) this.#slots.delete(slot);
  }
}

/**
 * Inserts the parentheses around a trailing object literal without moving other code. An insertion at offset 0 goes on
 * the generated line before it.
 */
function applyInsertions(
  source: string,
  insertions: CellReading["insertions"],
): { readonly front: string; readonly source: string } {
  let front = "";
  let result = withoutHashbang(source);
  for (const { at, text } of insertions.toReversed()) {
    if (at === 0) front = text;
    else result = result.slice(0, at) + text + result.slice(at);
  }
  return { front, source: result };
}

/** The names that compiled JSX refers to. */
function jsxFactories({ jsx }: LanguageOptions): string {
  if (jsx?.runtime !== "classic") return "";
  return `${jsx.pragma ?? "React"} ${jsx.pragmaFrag ?? "React"}`;
}

function isSameCell(first: CellText, second: CellText): boolean {
  return first.source === second.source || (first.id !== undefined && first.id === second.id);
}

/** The names that a cell declares, or seems to declare if it has syntax errors. */
export function declaredNames(source: string): ReadonlySet<string> {
  const names = [...namesOf(source).declared.keys()];
  return new Set(names.length > 0 ? names : guessDeclaredNames(source));
}

/** Guesses the names that incomplete code declares, since the parser only handles complete code. */
function guessDeclaredNames(source: string): readonly string[] {
  const declarations = source.matchAll(
    /\b(?:const|let|var|function\*?|class|enum|interface|type|namespace)\s+([\p{ID_Start}$_][\p{ID_Continue}$]*)/gu,
  );
  const imports = source.matchAll(/\bimport\s+(?:type\s+)?([^"']*?)\bfrom\b/gu);
  return [
    ...Array.from(declarations, ([, name]) => name ?? ""),
    ...Array.from(imports, ([, clause]) => [...findWords(clause ?? "")]).flat(),
  ];
}
