import { parseSync } from "oxc-parser";
import { tagsOf, type Notebook } from "../../../src/kernel/ipynb/types.ts";
import { namesOf } from "../../../src/kernel/service/names.ts";

/** A code cell, with its import statements separated from the rest. */
interface CellCode {
  readonly imports: readonly string[];
  readonly body: string;
  /** The values that the cell declares or imports. Types are left out, because they do not exist at run time. */
  readonly variables: readonly string[];
}

function codeOf({ cells }: Notebook): readonly CellCode[] {
  return cells
    .filter((cell) => cell.cell_type === "code" && !tagsOf(cell).includes("skip-execution"))
    .map(({ source }) => {
      const { staticImports } = parseSync("cell.ts", source, { sourceType: "module" }).module;
      const imported = staticImports.flatMap(({ entries }) => entries).filter(({ isType }) => !isType);
      const declared = [...namesOf(source).declared].filter(
        ([, kind]) => kind !== "import" && kind !== "type",
      );
      return {
        imports: staticImports.map(({ start, end }) => source.slice(start, end)),
        body: staticImports.reduceRight(
          (rest, { start, end }) => rest.slice(0, start) + rest.slice(end),
          source,
        ),
        variables: [...imported.map(({ localName }) => localName.value), ...declared.map(([name]) => name)],
      };
    });
}

/** An object literal of all variables that exist after the last cell: `{ show, evening }`. */
export function variablesLiteral(lesson: Notebook): string {
  return `{ ${[...new Set(codeOf(lesson).flatMap(({ variables }) => variables))].join(", ")} }`;
}

/**
 * A module from which TypeScript infers the types of a lesson's variables. It is never executed.
 *
 * Each cell opens a block inside the previous one, so that a name declared again hides the earlier one, as it does in the kernel.
 * The kernel checks the cells themselves, by its own rules, so errors in this module are not reported a second time.
 */
export function typesModule(lesson: Notebook): string {
  const cells = codeOf(lesson);
  return `// @ts-nocheck
${[...new Set(cells.flatMap(({ imports }) => imports))].join("\n")}

export type Variables = Awaited<ReturnType<typeof __lesson>>;

async function __lesson() {
${cells.map(({ body }) => `{\n${body.trim()}\n;`).join("\n")}
return ${variablesLiteral(lesson)};
${"}".repeat(cells.length)}
}
`;
}
