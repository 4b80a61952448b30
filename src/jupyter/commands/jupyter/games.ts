/** Adapts the cells of games and levels to editors that neither run a cell's dependencies nor keep its code folded. */
import { gameType, levelIn, type Notebook } from "../../../kernel/ipynb/index.ts";
import { isImport, namesIn } from "../../../lab/shared/needed-cells.ts";

/** Makes each game and level run by itself in a fresh kernel, as its picture promises, and keeps a game's answers out of view. */
export function withStandaloneGames(lesson: Notebook): Notebook {
  const above: string[] = [];
  const cells = lesson.cells.map((cell) => {
    if (cell.cell_type !== "code") return cell;
    const bundles = cell.outputs.flatMap((output) => ("data" in output ? [output.data] : []));
    const isGame = bundles.some((data) => gameType in data);
    const isLevel = bundles.some((data) => levelIn(data["text/html"]) !== null);
    const source = isGame || isLevel ? withDeclarations(cell.source, above) : cell.source;
    above.push(cell.source);
    return { ...cell, source: isGame && !callsScene(source) ? outOfView(source) : source };
  });
  return { ...lesson, cells };
}

/**
 * Repeats in a cell the declarations that it needs from the cells above. Each is the latest for its name, so that repeating it
 * changes nothing for the cells below.
 */
function withDeclarations(source: string, above: readonly string[]): string {
  const declarations = above.flatMap((cell) => [...namesIn(cell).declared]);
  const latest = new Map(declarations);
  for (const name of namesIn(source).declared.keys()) latest.delete(name);
  const needed = new Set([source]);
  for (const code of needed)
    for (const name of namesIn(code).used) if (latest.has(name)) needed.add(latest.get(name)!);
  const statements = [...new Set(declarations.map(([, code]) => code))].filter((code) => needed.has(code));
  const added = [...statements.filter(isImport), ...statements.filter((code) => !isImport(code))];
  // The declarations may use the cell's own imports.
  return source.replace(
    /^.*\n(?:import [^;]*;\n)*/,
    (head) => head + added.map((code) => `${code}\n`).join(""),
  );
}

/** A scene keeps its answers in the package. */
const callsScene = (source: string): boolean => /\bscenes\.\w+\(/.test(source);

/** VS Code ignores `source_hidden`, but does not wrap lines, so the code goes on one line that starts beyond the window's edge. */
function outOfView(source: string): string {
  const [title, ...lines] = source.split("\n");
  const code = lines.map((line) => line.replace(/(?:^|\s)\/\/ .*/, "").trim()).join(" ");
  return `${title}\n${"/* The code is far to the right, because it contains the answers. */".padEnd(400)}${code}`;
}
