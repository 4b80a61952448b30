import type { Node, Program } from "oxc-parser";
import type { Needs } from "../worker/protocol.ts";
import { namesIn } from "./declarations.ts";
import { positionAt } from "./position.ts";
import { isNode } from "./walk.ts";

/**
 * Finds the names and modules that a cell is certain to need: those used outside functions on every path through its
 * conditions and loops. The analysis stops at any code that might define globals.
 *
 * @param source the compiled JavaScript, followed by its syntax tree.
 * @param declared the names that the cell declares at its top level.
 */
export function findNeeds(source: string, { body }: Program, declared: Iterable<string>): Needs {
  const use = new CertainUse(declared);
  for (const statement of body) use.visit(statement);
  const names = [...use.firstUses].filter(([name]) => !use.declared.has(name));
  const firstOther = body.find(({ type }) => type !== "ImportDeclaration")?.start ?? Infinity;
  const imports = body.filter((statement) => statement.type === "ImportDeclaration");
  return {
    names: names.map(([name, start]) => ({ name, ...positionAt(source, start) })),
    modules: imports
      .filter(({ start }) => !mayCreateModules.test(source.slice(0, start)))
      .map(({ source: { value: specifier }, start }) => {
        return { specifier, isFirst: start < firstOther, ...positionAt(source, start) };
      }),
  };
}

/** Matches code that might write a file or install a package, which the cell could then import. */
const mayCreateModules = /write|copy|rename|install|exec|spawn|shell/i;

/** The names through which code can define new globals. */
const globalDefiners = new Set(["globalThis", "global", "self", "eval", "Function"]);

/** For each node type, the children that are always evaluated with the node. For unlisted types, all of them are. */
const certainParts: Readonly<Record<string, readonly string[]>> = {
  ArrowFunctionExpression: [],
  FunctionDeclaration: [],
  FunctionExpression: [],
  ClassDeclaration: ["superClass"],
  ClassExpression: ["superClass"],
  IfStatement: ["test"],
  ConditionalExpression: ["test"],
  LogicalExpression: ["left"],
  SwitchStatement: ["discriminant"],
  TryStatement: ["finalizer"],
  WhileStatement: ["test"],
  ForStatement: ["init", "test"],
  ForInStatement: ["right"],
  ForOfStatement: ["right"],
  LabeledStatement: [],
  AssignmentPattern: ["left"],
  BreakStatement: [],
  ContinueStatement: [],
  ImportDeclaration: [],
  ExportAllDeclaration: [],
  ExportNamedDeclaration: ["declaration"],
  MetaProperty: [],
};

/** Collects the names that code certainly reads or writes. */
class CertainUse {
  readonly declared: Set<string>;
  /** The offset of each name's first use. */
  readonly firstUses = new Map<string, number>();
  /** Set once the rest of the cell might not be reached, or might see new globals. */
  isDone = false;

  constructor(declared: Iterable<string>) {
    this.declared = new Set(declared);
  }

  visit(node: Node): void {
    if (this.isDone) return;
    switch (node.type) {
      case "Identifier":
        this.isDone = globalDefiners.has(node.name);
        if (!this.firstUses.has(node.name)) this.firstUses.set(node.name, node.start);
        return;
      case "ImportDeclaration":
        this.isDone = node.specifiers.length === 0;
        return;
      case "ThrowStatement":
        this.visit(node.argument);
        this.isDone = true;
        return;
      case "ExpressionStatement":
        this.visit(node.expression);
        this.isDone ||= isBareRequire(node.expression);
        return;
      case "UnaryExpression":
        // `typeof x` does not throw even if `x` is undeclared.
        if (node.operator !== "typeof" || node.argument.type !== "Identifier") this.visit(node.argument);
        return;
      case "MemberExpression":
        this.visit(node.object);
        if (node.computed) this.visit(node.property);
        return;
      case "Property":
        if (node.computed) this.visit(node.key);
        this.visit(node.value);
        return;
      case "ChainExpression":
        this.visit(startOfChain(node.expression));
        return;
      case "AssignmentExpression":
        this.visit(node.left);
        if (!/^(?:&&|\|\||\?\?)=$/.test(node.operator)) this.visit(node.right);
        return;
      case "VariableDeclarator":
        for (const name of namesIn(node.id)) this.declared.add(name);
        if (node.init) this.visit(node.init);
        return;
      case "FunctionDeclaration":
      case "ClassDeclaration":
        if (node.id) this.declared.add(node.id.name);
        break;
      default:
    }
    this.#visitParts(node);
  }

  #visitParts(node: Node): void {
    const parts = node as unknown as Readonly<Record<string, unknown>>;
    for (const key of certainParts[node.type] ?? Object.keys(parts)) {
      const part = parts[key];
      for (const child of Array.isArray(part) ? (part as readonly unknown[]) : [part]) {
        if (isNode(child)) this.visit(child);
      }
    }
  }
}

/** In `a?.b(c)`, only `a` is certain to be evaluated. */
function startOfChain(node: Node): Node {
  if (node.type === "MemberExpression") return startOfChain(node.object);
  return node.type === "CallExpression" ? startOfChain(node.callee) : node;
}

/**
 * Whether this is a `require` or `import()` whose result is unused, and which is therefore there for its side effects.
 */
function isBareRequire(node: Node): boolean {
  if (node.type === "AwaitExpression") return isBareRequire(node.argument);
  if (node.type === "ImportExpression") return true;
  return (
    node.type === "CallExpression" && node.callee.type === "Identifier" && node.callee.name === "require"
  );
}
