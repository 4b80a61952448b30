import { randomUUID } from "node:crypto";
import type { Expression } from "oxc-parser";

import { tagsOf, type Cell, type CodeCell, type Notebook } from "./types.ts";
import { parse } from "../language/parse.ts";
import { withoutExport } from "../language/declarations.ts";

/** A parameter of a notebook for one run, such as `n=5`. */
export interface Parameter {
  readonly name: string;
  /** The value as JSON. Anything that is not valid JSON is taken as a string. */
  readonly text: string;
}

export interface Parameterized {
  readonly notebook: Notebook;
  /** Warnings about likely mistakes. Each is the rest of a sentence that begins with the notebook's file name. */
  readonly warnings: readonly string[];
}

/**
 * Injects parameters as papermill does: in a new cell after the one tagged `parameters`, which holds the defaults, or
 * at the top if no cell has that tag. Each parameter keeps its declared type.
 */
export function withParameters(notebook: Notebook, parameters: readonly Parameter[]): Parameterized {
  if (parameters.length === 0) return { notebook, warnings: [] };
  // Removes the cell that an earlier run inserted.
  const cells = notebook.cells.filter((cell) => !tagsOf(cell).includes(injectedTag));
  const position = cells.findIndex(
    (cell) => cell.cell_type === "code" && tagsOf(cell).includes("parameters"),
  );
  const declared = findDeclarations(cells[position]?.source ?? "");
  const lines = parameters.map((parameter) => formatDeclaration(parameter, declared.get(parameter.name)));
  const injected = newCell(["// Parameters", ...lines].join("\n"), notebook);
  const warnings =
    position < 0
      ? [
          `has no cell tagged "parameters": the parameters are set before its first cell, so the notebook may overwrite them.`,
        ]
      : parameters
          .filter(({ name }) => !declared.has(name))
          .map(({ name }) => `does not declare "${name}" in its cell tagged "parameters".`);
  return { notebook: { ...notebook, cells: cells.toSpliced(position + 1, 0, injected) }, warnings };
}

const injectedTag = "injected-parameters";

function newCell(source: string, { nbformat_minor: minor, cells }: Notebook): Cell {
  const cell: CodeCell = {
    cell_type: "code",
    metadata: { tags: [injectedTag] },
    execution_count: null,
    outputs: [],
    source,
  };
  const hasIds = minor >= 5 || cells.some(({ id }) => id !== undefined);
  return hasIds ? { ...cell, id: randomUUID().slice(0, 8) } : cell;
}

function formatDeclaration({ name, text }: Parameter, declared: Declared | undefined): string {
  const value = formatLiteral(text, declared?.type);
  const type = declared?.type === undefined ? "" : `: ${declared.type}`;
  return `${declared?.kind ?? "let"} ${name}${type} = ${value};`;
}

/**
 * Formats a value as a TypeScript literal. A parameter of type string stays a string, even if it looks like a number.
 */
function formatLiteral(text: string, type: string | undefined): string {
  if (type === "bigint" && /^-?\d+$/.test(text)) return `${text}n`;
  const value = parseJsonOrString(text);
  return JSON.stringify(type === "string" && typeof value !== "string" ? text : value);
}

function parseJsonOrString(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

/** A variable declaration. */
interface Declared {
  readonly kind: string;
  /** The annotated type, or else the type of the literal initialiser. */
  readonly type: string | undefined;
}

/** The variables that a cell declares, by name. */
function findDeclarations(source: string): ReadonlyMap<string, Declared> {
  const found = parse(source)
    .program.body.map(withoutExport)
    .flatMap((statement) => {
      if (statement.type !== "VariableDeclaration") return [];
      return statement.declarations.flatMap(({ id, init }) => {
        if (id.type !== "Identifier") return [];
        const written = id.typeAnnotation?.typeAnnotation;
        const type = written ? source.slice(written.start, written.end) : widenedType(init);
        return [[id.name, { kind: statement.kind, type }] as const];
      });
    });
  return new Map(found);
}

/** The widened type of a literal (`number` for 5), since the parameter may be given a different value. */
function widenedType(value: Expression | null): string | undefined {
  if (value?.type === "TemplateLiteral") return "string";
  if (value?.type === "UnaryExpression" && value.operator === "-") return widenedType(value.argument);
  if (value?.type !== "Literal" || value.value === null || typeof value.value === "object") return undefined;
  return typeof value.value;
}
