import { parse, type Options } from "acorn";
import { transform } from "sucrase";

/**
 * A shim for the kernel's native parser, oxc. It produces the same ESTree format with acorn, but only for JavaScript,
 * which is enough because types are stripped before the tree is used.
 */
export interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
}

interface Program extends Node {
  readonly body: readonly (Node & {
    readonly specifiers?: readonly { readonly local: { readonly name: string } }[];
  })[];
}

interface CodeError {
  readonly message: string;
  readonly labels: readonly { readonly start: number; readonly end?: number }[];
}

interface Parsed {
  readonly program: Program;
  readonly errors: readonly CodeError[];
  readonly module: { readonly staticImports: readonly object[] };
}

const options: Options = {
  ecmaVersion: "latest",
  sourceType: "module",
  allowAwaitOutsideFunction: true,
  allowHashBang: true,
  preserveParens: true,
  ranges: true,
};

export const parseSync = (_: string, source: string): Parsed => parseWith(source, {});

function parseWith(source: string, hooks: Pick<Options, "onInsertedSemicolon">): Parsed {
  try {
    const program = parse(source, { ...options, ...hooks }) as unknown as Program;
    return { program, errors: [], module: { staticImports: importsOf(program) } };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const { pos } = error as SyntaxError & { readonly pos: number };
    const message = error.message.replace(/ \(\d+:\d+\)$/, "");
    const nothing = { type: "Program", start: 0, end: 0, body: [] };
    return {
      program: nothing,
      errors: [{ message, labels: [{ start: pos, end: pos }] }],
      module: { staticImports: [] },
    };
  }
}

const importsOf = ({ body }: Program): readonly object[] =>
  body
    .filter(({ type }) => type === "ImportDeclaration")
    .map(({ specifiers = [] }) => ({
      entries: specifiers.map(({ local }) => ({ localName: { value: local.name } })),
    }));

type Handlers = Readonly<Record<string, (node: Node) => void>>;

/** Walks a tree, calling the handler for each node's type on entry, and one such as `Program:exit` on exit. */
export class Visitor {
  readonly #handlers: Handlers;

  constructor(handlers: Handlers) {
    this.#handlers = handlers;
  }

  visit(node: Node): void {
    this.#handlers[node.type]?.(node);
    for (const part of Object.values(node)) {
      if (Array.isArray(part)) for (const each of part) this.#visitIfNode(each);
      else this.#visitIfNode(part);
    }
    this.#handlers[`${node.type}:exit`]?.(node);
  }

  #visitIfNode(part: unknown): void {
    if (typeof part === "object" && part !== null && typeof Reflect.get(part, "type") === "string")
      this.visit(part as Node);
  }
}

interface Transformed {
  readonly code: string;
  readonly map?: object;
  readonly errors: readonly CodeError[];
}

interface TransformOptions {
  readonly typescript?: { readonly onlyRemoveTypeImports?: boolean };
}

/** Strips TypeScript's types, preserving line numbers. */
export function transformSync(_: string, source: string, { typescript }: TransformOptions = {}): Transformed {
  try {
    const { code, sourceMap } = transform(source, {
      transforms: ["typescript"],
      disableESTransforms: true,
      keepUnusedImports: typescript?.onlyRemoveTypeImports === true,
      filePath: "cell.ts",
      sourceMapOptions: { compiledFilename: "cell.js" },
    });
    // Sucrase passes some invalid syntax through, so parse the result to find it.
    const omitted: number[] = [];
    const [error] = parseWith(code, { onInsertedSemicolon: (at) => omitted.push(at) }).errors;
    if (!error) return { code: withSemicolons(code, omitted), map: sourceMap!, errors: [] };
    const line = code.slice(0, error.labels[0]?.start).split("\n").length;
    return { code, errors: [{ message: error.message, labels: [{ start: startOf(source, line, 1) }] }] };
  } catch (error) {
    const { message, loc } = error as SyntaxError & {
      readonly loc?: { readonly line: number; readonly column: number };
    };
    const reason = message.replace(/^Error transforming [^:]*: /, "").replace(/ \(\d+:\d+\)$/, "");
    return {
      code: "",
      errors: [{ message: reason, labels: [{ start: startOf(source, loc?.line ?? 1, loc?.column ?? 1) }] }],
    };
  }
}

/**
 * Writes out omitted semicolons, as oxc does, because the kernel may put a parenthesis at the start of the next statement.
 * One before a closing brace is not needed, and would shift the columns of the source map.
 */
function withSemicolons(code: string, omitted: readonly number[]): string {
  const ends = omitted.filter((at) => !/^\s*\}/.test(code.slice(at)));
  return [0, ...ends].map((start, index) => code.slice(start, ends[index])).join(";");
}

/** The offset of a one-based line and column. */
function startOf(source: string, line: number, column: number): number {
  const before = source.split("\n").slice(0, line - 1);
  return before.reduce((sum, text) => sum + text.length + 1, 0) + column - 1;
}
