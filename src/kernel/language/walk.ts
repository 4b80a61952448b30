// Syntax tree traversal and scope analysis.
import { analyze, type Reference, type Scope, type Variable } from "eslint-scope";
import { Visitor, type Node, type Program, type VisitorObject } from "oxc-parser";
import { withoutAliases } from "../worker/protocol.ts";
import { isConstantKind } from "./declarations.ts";

type Handler = (node: Node) => void;
type Handlers = Readonly<Record<string, Handler>>;

/** Handlers for {@link walk} that keep track of functions, which have their own scope for `var`. */
export function trackFunctions(): { readonly handlers: VisitorObject; readonly isInFunction: () => boolean } {
  let depth = 0;
  const enter = (): void => void (depth += 1);
  const leave = (): void => void (depth -= 1);
  return {
    handlers: {
      FunctionDeclaration: enter,
      "FunctionDeclaration:exit": leave,
      FunctionExpression: enter,
      "FunctionExpression:exit": leave,
      ArrowFunctionExpression: enter,
      "ArrowFunctionExpression:exit": leave,
      StaticBlock: enter,
      "StaticBlock:exit": leave,
      TSModuleBlock: enter,
      "TSModuleBlock:exit": leave,
    },
    isInFunction: () => depth > 0,
  };
}

/** The cached visitors, keyed by the node types that they handle. */
const walks = new Map<string, { readonly visitor: Visitor; handlers: Handlers }>();

/**
 * Calls a handler for each node of its type, like oxc's Visitor. A Visitor retains its handlers forever, along with
 * everything they refer to. To avoid that leak, we keep one Visitor per set of node types and have it delegate to the
 * current handlers.
 */
export function walk(program: Program, visitor: VisitorObject): void {
  const handlers = visitor as Handlers;
  const found = walks.get(Object.keys(handlers).join()) ?? newWalk(handlers);
  const before = found.handlers;
  found.handlers = handlers;
  try {
    found.visitor.visit(program);
  } finally {
    found.handlers = before;
  }
}

function newWalk(template: Handlers): { readonly visitor: Visitor; handlers: Handlers } {
  const kinds = Object.keys(template);
  const delegates = kinds.map((kind) => [kind, (node: Node) => created.handlers[kind]?.(node)] as const);
  const created = {
    visitor: new Visitor(Object.fromEntries(delegates)),
    handlers: {} as Handlers,
  };
  walks.set(kinds.join(), created);
  return created;
}

/** The direct children of a node. */
export function childrenOf(node: object): readonly Node[] {
  return Object.values(node).flat().filter(isNode);
}

export function isNode(part: unknown): part is Node {
  return typeof part === "object" && part !== null && "type" in part && typeof part.type === "string";
}

/** An assignment to a name that is either declared at the top level of the cell or not declared in it at all. */
export interface TopLevelWrite {
  readonly name: string;
  readonly start: number;
}

/**
 * Finds the assignments that may target a constant of this or another cell.
 *
 * @param program parsed with ranges.
 */
export function possibleConstantWrites(program: Program): readonly TopLevelWrite[] {
  const { top, all } = scopesOf(program);
  return all.flatMap(({ references }) => references.filter(mayHitConstant(top)).map(writeOf));
}

/**
 * The offsets at which a program uses `name` without declaring it.
 *
 * @param program parsed with ranges.
 */
export function unresolvedUses(program: Program, name: string): readonly number[] {
  return topLevelUses(program).flatMap((use) => (use.name === name && !use.isDeclared ? use.start : []));
}

/** An occurrence of a name that the program declares at its top level, or not at all. */
export interface TopLevelUse extends TopLevelWrite {
  readonly isDeclared: boolean;
  readonly isWrite: boolean;
  readonly isInFunction: boolean;
}

/**
 * The uses of the wanted names, if scope analysis, which is slow, is not needed to tell that they are globals. That is so if
 * each occurs only as in `Math.max`, `new Map()` or `Number(text)`, or as a property, because then nothing declares it.
 */
export function evidentGlobals(
  program: Program,
  isWanted: (name: string) => boolean,
): readonly Pick<TopLevelUse, "name" | "start" | "isInFunction">[] | undefined {
  const uses: Pick<TopLevelUse, "name" | "start" | "isInFunction">[] = [];
  const [references, keys] = [new Set<Node>(), new Set<Node>()];
  const functions = trackFunctions();
  let [isEvident, fieldEnd] = [true, 0];
  walk(program, {
    MemberExpression: ({ object, property, computed }) => {
      references.add(object);
      (computed ? references : keys).add(property);
    },
    CallExpression: ({ callee }) => void references.add(callee),
    NewExpression: ({ callee }) => void references.add(callee),
    PropertyDefinition: ({ end }) => void (fieldEnd = Math.max(fieldEnd, end)),
    Identifier: (node) => {
      const { name, start } = node;
      // A class that has an alias still declares its own name inside itself.
      if (name.includes("$")) isEvident &&= withoutAliases(name) === name;
      if (!isWanted(name) || keys.has(node)) return;
      isEvident &&= references.has(node);
      uses.push({ name, start, isInFunction: functions.isInFunction() || start < fieldEnd });
    },
    ...functions.handlers,
  });
  return isEvident ? uses : undefined;
}

/** @param program parsed with ranges. */
export function topLevelUses(program: Program): readonly TopLevelUse[] {
  const { top, all } = scopesOf(program);
  const declarations = top.variables
    .flatMap(({ identifiers }) => identifiers)
    .map((identifier) => ({
      ...writeOf({ identifier }),
      isDeclared: true,
      isWrite: true,
      isInFunction: false,
    }));
  const references = all
    .flatMap(({ references }) => references)
    .filter(({ resolved }) => !resolved || resolved.scope === top)
    .map((reference) => ({
      ...writeOf(reference),
      isDeclared: reference.resolved !== null,
      isWrite: reference.isWrite(),
      isInFunction: reference.from.variableScope !== top,
    }));
  // A declaration with an initialiser is in both lists.
  return [...new Map([...declarations, ...references].map((use) => [use.start, use])).values()];
}

/** The names of the local variables that are in scope at the use of a global. @param program parsed with ranges. */
export function localsAt(program: Program, start: number): readonly string[] {
  const { top, all } = scopesOf(program);
  const inner = all.find(({ references }) => references.some((use) => writeOf(use).start === start));
  const namesIn = (scope: Scope | null | undefined): readonly string[] =>
    !scope || scope === top ? [] : [...scope.set.keys(), ...namesIn(scope.upper)];
  return namesIn(inner);
}

interface Scopes {
  readonly top: Scope;
  readonly all: readonly Scope[];
}

const analysed = new WeakMap<Program, Scopes>();

function scopesOf(program: Program): Scopes {
  const known = analysed.get(program);
  if (known) return known;
  const { scopes } = analyze(program as unknown as Parameters<typeof analyze>[0], {
    ecmaVersion: 2025,
    // In strict mode, `eval` cannot add variables to the scopes around it.
    ignoreEval: true,
    sourceType: "module",
  });
  const top = scopes.find(({ type }) => type === "module");
  if (!top) throw new Error("Scope analysis found no module scope.");
  analysed.set(program, { top, all: scopes });
  return { top, all: scopes };
}

function isConstant({ defs }: Variable): boolean {
  const [definition] = defs;
  if (definition?.type === "ImportBinding") return true;
  return definition?.type === "Variable" && isConstantKind(definition.parent?.kind ?? "");
}

function mayHitConstant(top: Scope): (reference: Reference) => boolean {
  return (reference) => {
    if (!reference.isWrite() || reference.init === true) return false;
    const { resolved } = reference;
    if (!resolved) return true;
    return resolved.scope === top && isConstant(resolved);
  };
}

function writeOf({ identifier }: Pick<Reference, "identifier">): TopLevelWrite {
  return { name: identifier.name, start: identifier.range?.[0] ?? 0 };
}
