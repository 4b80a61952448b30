/**
 * Reads a class from its own source text, and compiles copies of it that omit a line or report the lines that they run.
 *
 * A line's letter is a JavaScript label, because labels, unlike comments, survive the removal of types.
 */
import { parseExpressionAt, type AnyNode, type BlockStatement, type ClassExpression } from "acorn";
import * as core from "../../protocols/core/index.ts";
import type { CodeLine, Method } from "../../figures/index.ts";

export type ProcessClass = new (around: never) => object;

/** A statement, or the part of one that opens or closes a block. */
interface Line extends CodeLine {
  /** The position of the whole statement in the source. */
  readonly span?: { readonly start: number; readonly end: number };
}

interface CopyOptions {
  /** The line to leave out. */
  readonly without?: CodeLine | undefined;
  /** Called before each line runs, and in place of the one that is left out. */
  readonly onLine?: (method: string, line: number) => void;
}

export class ClassSource {
  readonly Class: ProcessClass;
  readonly methods: readonly (Omit<Method, "lines"> & { readonly lines: readonly Line[] })[];
  readonly #text: string;
  readonly #bodyStart: number;

  constructor(Class: ProcessClass) {
    const text = String(Class);
    if (!text.startsWith("class")) throw new TypeError("A listing must be a class that extends Process.");
    const { body } = parseExpressionAt(text, 0, { ecmaVersion: "latest" }) as ClassExpression;
    [this.Class, this.#text, this.#bodyStart] = [Class, text, body.start];
    this.methods = body.body.flatMap((member) => {
      if (member.type !== "MethodDefinition" || member.kind !== "method" || member.static) return [];
      const block = member.value.body;
      return {
        name: text.slice(member.key.start, member.key.end),
        head: tidy(text.slice(member.start, block.start + 1)),
        lines: linesIn(block, text, 1),
      };
    });
  }

  /** The copy sees the global scope, which holds a notebook's variables, and `paxoslab/core`. */
  copy({ without, onLine }: CopyOptions): ProcessClass {
    const edits = this.methods.flatMap(({ name, lines }) =>
      lines.flatMap((line, index) => {
        if (line.span === undefined) return [];
        const { start, end } = line.span;
        const text = onLine ? `$onLine(${JSON.stringify(name)}, ${index});` : "";
        return { start, end: line === without ? end : start, text };
      }),
    );
    let [body, at] = ["", this.#bodyStart];
    for (const { start, end, text } of edits) {
      if (start < at) continue;
      body += this.#text.slice(at, start) + text;
      at = end;
    }
    body += this.#text.slice(at);
    const scope = {
      ...importsOf(body),
      $Base: Object.getPrototypeOf(this.Class) as unknown,
      $onLine: onLine,
    };
    // oxlint-disable-next-line typescript/no-implied-eval, no-new-func -- the text is that of a class which is already running.
    const compile = new Function(
      ...Object.keys(scope),
      `return class ${this.Class.name} extends $Base ${body}`,
    );
    // Some compilers assign the static fields after the class.
    return Object.assign(compile(...Object.values(scope)) as ProcessClass, this.Class);
  }
}

/** tslab compiles the imported `isAbove` to `core_1.isAbove`. */
const compiledImport = /\(0, core_\d+\.(\w+)\)|\bcore_\d+\./g;

/** The names of `paxoslab/core` that some code uses, unless the global scope has a meaning for them. */
function importsOf(code: string): Readonly<Record<string, unknown>> {
  const library: Readonly<Record<string, unknown>> = { ...core };
  // oxlint-disable-next-line no-eval -- a notebook's variables are not properties of `globalThis`.
  const isGlobal = (name: string): boolean => (0, eval)(`typeof ${name}`) !== "undefined";
  return Object.fromEntries(
    [...new Set(code.match(/[\w$]+/g))].flatMap((name) => {
      const meaning = /^core_\d+$/.test(name) ? library : Object.hasOwn(library, name) && library[name];
      return meaning === false || isGlobal(name) ? [] : [[name, meaning] as const];
    }),
  );
}

/** The browser's kernel begins the body of each loop with this. Copies keep it, so that their endless loops are stopped too. */
const loopHook = / if\(__kernel__\.onIteration\(\)\);else /g;

/** A string, or the space that the browser's compiler leaves of a cast, as in `f(value )`. */
const stringOrGap = /((["'`])(?:\\.|(?!\2)[^\\])*\2)|(?<=[^\s,;]) +(?=[)\],;])/g;

/** Undoes the additions, line breaks and gaps of a compiler. */
const tidy = (code: string): string =>
  code
    .replaceAll(compiledImport, "$1")
    .replaceAll(loopHook, "")
    .replaceAll(/^\s*\/\/.*$/gm, "")
    .replaceAll(/(?<=[([])\s*\n\s*|\s*\n\s*(?=[)\]])/g, "")
    .replaceAll(/\s*\n\s*/g, " ")
    .replaceAll(stringOrGap, "$1");

function linesIn({ body }: BlockStatement, text: string, depth: number): readonly Line[] {
  return body.flatMap((whole): readonly Line[] => {
    const isLettered = whole.type === "LabeledStatement" && /^[A-Z]$/.test(whole.label.name);
    const statement = isLettered ? whole.body : whole;
    const blocks = blocksIn(statement);
    const between = (index: number): string =>
      tidy(
        text.slice(
          index === 0 ? statement.start : blocks[index - 1]!.end - 1,
          index === blocks.length ? statement.end : blocks[index]!.start + 1,
        ),
      );
    return [
      {
        text: between(0),
        depth,
        span: { start: whole.start, end: whole.end },
        ...(isLettered && { letter: whole.label.name }),
      },
      ...blocks.flatMap((block, index) => [
        ...linesIn(block, text, depth + 1),
        { text: between(index + 1), depth },
      ]),
    ];
  });
}

function blocksIn(node: AnyNode | null | undefined): readonly BlockStatement[] {
  if (node?.type === "BlockStatement") return [node];
  if (node?.type === "IfStatement") return [...blocksIn(node.consequent), ...blocksIn(node.alternate)];
  return node && "body" in node && node.type.endsWith("Statement") ? blocksIn(node.body as AnyNode) : [];
}
