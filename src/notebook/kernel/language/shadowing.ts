/**
 * Keeps a cell's declarations from replacing the globals of other code.
 *
 * Cells declare their names in the global scope, where the kernel and every module look up their built-ins too. A
 * declaration that has the name of a global therefore gets an alias, which the cell and all later ones use:
 *
 *     class Promise {}    →    let Promise$cell = class Promise {};
 *
 * Other names stay as they are, so that `eval` and a function's `toString` see what the user wrote.
 */
import MagicString from "magic-string";
import type { Node } from "oxc-parser";
import { aliasOf, kernelGlobal, modulesGlobal } from "../worker/protocol.ts";
import type { Compiled } from "./compile.ts";
import { nameFunction } from "./declarations.ts";
import { parseWithRanges } from "./parse.ts";
import { childrenOf, topLevelUses, type TopLevelUse } from "./walk.ts";

/** The globals that earlier cells have declared. Whoever runs a cell adds its `shadows`. */
export const shadowedGlobals = new Set<string>();

/** The globals of the cell process that the process which compiles cells lacks. */
const kernelGlobals = [
  ..."alert clearOutput comms confirm display html md progress prompt svg".split(" "),
  ..."require __dirname __filename babelHelpers".split(" "),
  kernelGlobal,
  modulesGlobal,
];

/** Libraries test whether these exist, to find out where they run. */
const platformGlobals =
  /\b(?:window|document|self|location|localStorage|importScripts|Worker|XMLHttpRequest|(?:HTML)?Element|Node|define|module|exports|process|global|setImmediate|Deno|Bun)\b/g;

let builtIns: ReadonlySet<string> | undefined;

/** The list is made before the first cell runs, because in a browser cells add their names to the global object. */
function isBuiltIn(name: string): boolean {
  const namesOf = (object: object): readonly string[] =>
    object === Object.prototype
      ? []
      : [...Object.getOwnPropertyNames(object), ...namesOf(Object.getPrototypeOf(object) as object)];
  return (builtIns ??= new Set([...namesOf(globalThis), ...kernelGlobals])).has(name);
}

export const needsAlias = (name: string): boolean =>
  isBuiltIn(name) || name.match(platformGlobals)?.[0] === name;

/**
 * Makes a cell use the aliases of shadowed globals.
 *
 * @param shadows the globals that the cell itself declares.
 * @returns undefined if nothing has to change.
 */
export function withAliases(code: string, shadows: readonly string[]): Compiled | undefined {
  const shadowed = [...shadows, ...shadowedGlobals].filter((name) => code.includes(name));
  const absent = code.match(platformGlobals)?.filter((name) => !isBuiltIn(name)) ?? [];
  if (shadowed.length + absent.length === 0) return undefined;
  const renamer = new Renamer(code);
  for (const use of renamer.uses) {
    if (shadowed.includes(use.name)) renamer.rename(use);
    // A function may use a name that only a later cell declares.
    else if (absent.includes(use.name) && use.isInFunction && !use.isWrite) renamer.renameIfDeclared(use);
  }
  const { script } = renamer;
  if (!script.hasChanged()) return undefined;
  return { code: script.toString(), maps: [script.generateMap({ hires: "boundary" })] };
}

/**
 * Does the same for an expression of the debugger. Here the choice is made at run time, because a breakpoint's condition
 * is compiled before its cell runs, and because a variable of the paused function takes precedence.
 */
export function withAliasesInFrame(code: string): string {
  const renamer = new Renamer(code);
  for (const use of renamer.uses) {
    const { name } = use;
    if (use.isDeclared || !needsAlias(name)) continue;
    if (!use.isWrite)
      renamer.renameIfDeclared(use, `(typeof ${name} === "undefined" || ${name} === globalThis.${name})`);
    else if (shadowedGlobals.has(name)) renamer.rename(use);
  }
  return renamer.script.toString();
}

/** Replaces top-level names by their aliases, without changing the names of properties, imports or functions. */
class Renamer {
  readonly script: MagicString;
  readonly uses: readonly TopLevelUse[];
  /** The nodes that start at each offset, outermost first. */
  readonly #nodesAt = new Map<number, Node[]>();
  readonly #parents = new Map<Node, Node>();

  constructor(code: string) {
    const program = parseWithRanges(code);
    this.script = new MagicString(code);
    this.#index(program);
    this.uses = topLevelUses(program);
  }

  rename(use: TopLevelUse): void {
    this.#replace(use, aliasOf(use.name));
    const parent = this.#parentOf(use);
    const value = parent?.start === use.start ? assignedValue(parent) : undefined;
    if (value && isAnonymous(value)) nameFunction(this.script, value, use.name);
  }

  /** Reads the alias if it has a value when the code runs, and if the further conditions hold. */
  renameIfDeclared(use: TopLevelUse, ...conditions: readonly string[]): void {
    const { name } = use;
    const test = [`typeof ${aliasOf(name)} !== "undefined"`, ...conditions].join(" && ");
    const parent = this.#parentOf(use);
    const isProbe = parent?.type === "UnaryExpression" && parent.operator === "typeof";
    const otherwise = isProbe ? `typeof ${name} === "undefined" ? void 0 : ${name}` : name;
    this.#replace(use, `(${test} ? ${aliasOf(name)} : ${otherwise})`);
  }

  #replace({ name, start }: TopLevelUse, text: string): void {
    const [outermost] = this.#nodesAt.get(start)!;
    const isShorthand = outermost?.type === "Property" && outermost.shorthand;
    const key = isShorthand ? `${name}: ` : outermost?.type === "ImportSpecifier" ? `${name} as ` : "";
    this.script.update(start, start + name.length, key + text);
  }

  #parentOf({ start }: TopLevelUse): Node | undefined {
    return this.#parents.get(this.#nodesAt.get(start)!.at(-1)!);
  }

  #index(parent: Node): void {
    for (const node of childrenOf(parent)) {
      // Parentheses are transparent: `typeof (window)` is as safe as `typeof window`.
      this.#parents.set(
        node,
        parent.type === "ParenthesizedExpression" ? this.#parents.get(parent)! : parent,
      );
      this.#nodesAt.set(node.start, [...(this.#nodesAt.get(node.start) ?? []), node]);
      this.#index(node);
    }
  }
}

function assignedValue(node: Node): Node | null {
  if (node.type === "VariableDeclarator") return node.init;
  return node.type === "AssignmentExpression" || node.type === "AssignmentPattern" ? node.right : null;
}

/** Whether this is a function or class that takes its name from the variable that it is assigned to. */
function isAnonymous(node: Node): boolean {
  if (node.type === "FunctionExpression" || node.type === "ClassExpression") return !node.id;
  return node.type === "ArrowFunctionExpression";
}
