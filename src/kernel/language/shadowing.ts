/**
 * Keeps a cell's declarations from replacing the globals of other code.
 *
 * Cells declare their names in the global scope, where the kernel and every module look up their built-ins too. A
 * declaration that has the name of a global therefore gets an alias, which the cell and all later ones use:
 *
 *     class Promise {}    →    let Promise$cell = class Promise {};
 *
 * A function may be called after a later cell has declared a global that it uses, so it looks the name up in a scope
 * object, which that declaration replaces (see worker/shadowed-globals.ts):
 *
 *     () => new Event()    →    () => new Event$scope.Event()
 *
 * Invariant: `asWritten` undoes every change inside a function.
 */
import { MagicString } from "magic-string";
import type { CallExpression, CatchClause, Node, Program } from "oxc-parser";
import {
  aliasOf,
  generated,
  kernelGlobal,
  modulesGlobal,
  scopeOf,
  withoutAliases,
} from "../worker/protocol.ts";
import type { Compiled } from "./compile.ts";
import { nameFunction } from "./declarations.ts";
import { parseWithRanges } from "./parse.ts";
import {
  evidentGlobals,
  localsAt,
  topLevelUses,
  walk,
  type TopLevelUse,
  type TopLevelWrite,
} from "./walk.ts";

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
const platformGlobals = new Set([
  ..."window document self location localStorage importScripts Worker XMLHttpRequest".split(" "),
  ..."HTMLElement Element Node define module exports process global setImmediate Deno Bun".split(" "),
]);

/** TypeScript does not let a program declare these, so functions need no scope for them. */
const fixedGlobals = new Set(["undefined", "globalThis", "eval"]);

let builtIns: ReadonlySet<string> | undefined;

/** The list is made before the first cell runs, because in a browser cells add their names to the global object. */
function isBuiltIn(name: string): boolean {
  const namesOf = (object: object): readonly string[] =>
    object === Object.prototype
      ? []
      : [...Object.getOwnPropertyNames(object), ...namesOf(Object.getPrototypeOf(object) as object)];
  return (builtIns ??= new Set([...namesOf(globalThis), ...kernelGlobals])).has(name);
}

export const needsAlias = (name: string): boolean => isBuiltIn(name) || platformGlobals.has(name);

/**
 * Makes a cell use the aliases of shadowed globals.
 *
 * @param shadows the globals that the cell itself declares.
 * @returns undefined if nothing has to change.
 */
export function withAliases(code: string, shadows: readonly string[]): Compiled | undefined {
  const shadowed = [...shadows, ...shadowedGlobals].filter((name) => code.includes(name));
  if (shadowed.length === 0) return undefined;
  const script = new MagicString(code);
  const renamer = new Renamer(script, parseWithRanges(code));
  for (const use of renamer.uses) if (shadowed.includes(use.name)) renamer.rename(use);
  if (!script.hasChanged()) return undefined;
  return { code: script.toString(), maps: [script.generateMap({ hires: "boundary" })] };
}

/**
 * Does the same for an expression of the debugger. Here the choice is made at run time, because a breakpoint's condition
 * is compiled before its cell runs, and because a variable of the paused function takes precedence.
 */
export function withAliasesInFrame(code: string): string {
  const script = new MagicString(code);
  const renamer = new Renamer(script, parseWithRanges(code));
  for (const use of renamer.uses) {
    const { name } = use;
    if (use.isDeclared || !needsAlias(name)) continue;
    if (!use.isWrite) renamer.readAliasIfDeclared(use);
    else if (shadowedGlobals.has(name)) renamer.rename(use);
  }
  return script.toString();
}

/**
 * Makes functions look up the globals that no cell has declared yet in their scope objects. `Deno` exists only there.
 *
 * @param program the tree of the script, which already uses the aliases.
 * @param withRanges returns the same tree for scope analysis.
 * @returns the uses that were rewritten.
 */
export function useScopes(
  script: MagicString,
  program: Program,
  withRanges: () => Program,
): readonly TopLevelWrite[] {
  const mayChange = (name: string): boolean => needsAlias(name) && !fixedGlobals.has(name);
  const isLate = ({ name, isInFunction }: Pick<TopLevelUse, "name" | "isInFunction">): boolean =>
    isInFunction || name === "Deno";
  const evident = evidentGlobals(program, mayChange)?.filter(isLate);
  if (evident) {
    for (const { name, start } of evident) script.update(start, start + name.length, memberOfScope(name));
    return evident;
  }
  const renamer = new Renamer(script, withRanges());
  // Inside a class that has an alias, its own name remains, and refers to the class itself.
  const declared = new Set(
    renamer.uses.flatMap(({ name, isDeclared }) => (isDeclared ? withoutAliases(name) : [])),
  );
  const uses = renamer.uses.filter((use) => mayChange(use.name) && !declared.has(use.name) && isLate(use));
  for (const use of uses) renamer.lookUpInScope(use);
  return uses;
}

const memberOfScope = (name: string): string => `${scopeOf(name)}.${name}`;

/** Restores the names in the message of a caught error before the `catch` block reads it. */
export function rewriteCatch(script: MagicString, { param, body }: CatchClause): void {
  const restore = `${kernelGlobal}.restoreMessage`;
  if (param?.type === "Identifier")
    script.appendLeft(body.start + 1, generated(`${restore}(${param.name});`));
  else if (param) {
    // A pattern reads the message at once: `catch (thrown) { let { message } = restore(thrown); if (true) { … } }`.
    const thrown = aliasOf("thrown");
    script.appendLeft(param.start, generated(`${thrown}) { let `));
    script.appendRight(param.end, generated(` = ${restore}(${thrown}); if (true`));
    script.appendLeft(body.end, generated("}"));
  }
}

/** Does the same for the rejection handler of a promise, and lets the code of a direct `eval` see shadowed globals. */
export function rewriteCall(script: MagicString, call: CallExpression, withRanges: () => Program): void {
  const { callee } = call;
  const wrap = (index: number, name: string, more = ""): void => {
    const argument = call.arguments[index];
    if (!argument || argument.type === "SpreadElement") return;
    script.appendLeft(argument.start, generated(`${kernelGlobal}.${name}(`));
    script.prependRight(argument.end, generated(`${more})`));
  };
  if (callee.type === "Identifier" && callee.name === "eval")
    wrap(0, "withShadowed", `, ${JSON.stringify(localsAt(withRanges(), callee.start))}`);
  if (callee.type !== "MemberExpression" || callee.computed) return;
  if (callee.property.name === "catch") wrap(0, "restoringMessage");
  if (callee.property.name === "then") wrap(1, "restoringMessage");
}

/** Replaces top-level names, without changing the names of properties, imports or functions. */
class Renamer {
  readonly uses: readonly TopLevelUse[];
  readonly #script: MagicString;
  /** What has to precede the name at an offset, because it also serves as a key. */
  readonly #keys = new Map<number, string>();
  /** The offsets of the operands of `typeof`. */
  readonly #probed = new Set<number>();
  /** The anonymous function or class that is assigned to the name at an offset. */
  readonly #assigned = new Map<number, Node>();

  constructor(script: MagicString, program: Program) {
    this.#script = script;
    this.uses = topLevelUses(program);
    const noteValue = (target: Node, value: Node | null): void => {
      if (target.type === "Identifier" && value && isAnonymous(value))
        this.#assigned.set(target.start, value);
    };
    walk(program, {
      Property: ({ shorthand, start }) => void (shorthand && this.#keys.set(start, ": ")),
      ImportSpecifier: ({ start }) => void this.#keys.set(start, " as "),
      UnaryExpression: ({ operator, argument }) =>
        void (operator === "typeof" && this.#probed.add(identifierIn(argument)?.start ?? -1)),
      VariableDeclarator: ({ id, init }) => noteValue(id, init),
      AssignmentExpression: ({ left, right }) => noteValue(left, right),
      AssignmentPattern: ({ left, right }) => noteValue(left, right),
    });
  }

  rename(use: TopLevelUse): void {
    this.#replace(use, aliasOf(use.name));
    const value = this.#assigned.get(use.start);
    if (value) nameFunction(this.#script, value, use.name);
  }

  lookUpInScope(use: TopLevelUse): void {
    const { name, start } = use;
    const member = memberOfScope(name);
    const probe = generated(`("${name}" in ${scopeOf(name)} ? ${member} : void 0)`, name);
    this.#replace(use, this.#probed.has(start) ? probe : member);
  }

  /** Reads the alias if it has a value when the code runs, unless a local variable has the name. */
  readAliasIfDeclared(use: TopLevelUse): void {
    const { name, start } = use;
    const isMissing = `typeof ${name} === "undefined"`;
    const test = `typeof ${aliasOf(name)} !== "undefined" && (${isMissing} || ${name} === globalThis.${name})`;
    const otherwise = this.#probed.has(start) ? `${isMissing} ? void 0 : ${name}` : name;
    this.#replace(use, `(${test} ? ${aliasOf(name)} : ${otherwise})`);
  }

  #replace({ name, start }: TopLevelUse, text: string): void {
    const separator = this.#keys.get(start);
    this.#script.update(start, start + name.length, (separator ? generated(name + separator) : "") + text);
  }
}

/** Parentheses are transparent: `typeof (window)` is as safe as `typeof window`. */
function identifierIn(node: Node): Node | undefined {
  if (node.type === "ParenthesizedExpression") return identifierIn(node.expression);
  return node.type === "Identifier" ? node : undefined;
}

/** Whether this is a function or class that takes its name from the variable that it is assigned to. */
function isAnonymous(node: Node): boolean {
  if (node.type === "FunctionExpression" || node.type === "ClassExpression") return !node.id;
  return node.type === "ArrowFunctionExpression";
}
