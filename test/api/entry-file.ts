/** Reads the files of src/api, without compiling them. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import ts from "typescript-6";
import { entryFiles } from "../support/source-of.ts";

export const headings = ["Supported", "Used by the course"] as const;

export interface Listed {
  readonly name: string;
  readonly heading: string;
}

function listedIn(path: string): readonly Listed[] {
  const text = readFileSync(path, "utf8");
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  let heading = "";
  return file.statements.flatMap((statement) => {
    heading = /^\/\/ (.*)/m.exec(text.slice(statement.pos, statement.getStart(file)))?.[1] ?? heading;
    if (ts.isImportDeclaration(statement) && statement.importClause === undefined) return [];
    const wholeModule = /^export \* from "(.*)"/.exec(statement.getText(file))?.[1];
    if (wholeModule !== undefined) return listedIn(join(dirname(path), wholeModule));
    if (
      !ts.isExportDeclaration(statement) ||
      !statement.exportClause ||
      !ts.isNamedExports(statement.exportClause)
    )
      throw new Error(`${path} may only re-export by name, but has: ${statement.getText(file)}`);
    if (!headings.some((known) => known === heading))
      throw new Error(`${path} has the unknown heading "${heading}".`);
    return statement.exportClause.elements.map((element) => ({
      name: element.name.text,
      heading,
    }));
  });
}

/** The exports of each entry point, by its specifier. */
export const listed: ReadonlyMap<string, readonly Listed[]> = new Map(
  [...entryFiles].map(([specifier, path]) => [specifier, listedIn(path)]),
);

/** Whether an entry point only repeats the names of others. */
export const isRepeat = (specifier: string): boolean => specifier === "paxoslab";
