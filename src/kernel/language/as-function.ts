import { programOf, readCell } from "./parse.ts";

/**
 * The source of an async function that does what a cell has done, and returns its last expression. The cell's imports are left
 * out, since they remain in scope. Returns null if the cell is not a plain module, as one with a magic is not.
 */
export function asFunction(source: string): string | null {
  const body = programOf(source, readCell(source).lang)?.body;
  if (body === undefined) return null;
  const textOf = ({ start, end }: { readonly start: number; readonly end: number }): string =>
    source.slice(start, end);
  const statements = body.flatMap((statement) => {
    if (statement.type === "ExportNamedDeclaration")
      return statement.declaration ? textOf(statement.declaration) : [];
    if (/^(?:Import|Export)/.test(statement.type)) return [];
    const isResult = statement.type === "ExpressionStatement" && statement === body.at(-1);
    return isResult ? `return (${textOf(statement.expression)})` : textOf(statement);
  });
  return `async () => {\n${statements.join(";\n")}\n}`;
}
