/**
 * Finds uses of APIs that one of the oldest supported browsers lacks. It reads JavaScript as it is shipped, so it sees
 * libraries too, but it has no types and goes by names.
 */
import { parseSync, Visitor, type MemberExpression, type Node, type Span } from "oxc-parser";
import { missingGlobals, missingIteratorMethods, missingMethods, type Gap } from "./compatibility-data.ts";

export interface Use extends Gap {
  /** The code around it. */
  readonly excerpt: string;
}

/** The uses that are not guarded by a feature test. @throws SyntaxError */
export function newerApisIn(code: string): readonly Use[] {
  const { program, errors } = parseSync("script.js", code, { preserveParens: false });
  if (errors[0]) throw new SyntaxError(errors[0].message);
  const found: { readonly gap: Gap; readonly node: Span; readonly isMethod: boolean }[] = [];
  /** Identifiers that name a property, and not a variable. */
  const keys = new Set<Node>();
  /** What this code defines itself. */
  const [ownMethods, ownVariables] = [new Set<string>(), new Set<string>()];
  /** Each condition, with the code that it guards. */
  const guards: { readonly test: Span; readonly scope: Span }[] = [];
  const note = (gap: Gap | undefined, node: Span, isMethod = false): void =>
    void (gap && found.push({ gap, node, isMethod }));
  const define = ({ key, computed }: { readonly key: Node; readonly computed: boolean }): void => {
    if (computed || key.type !== "Identifier") return;
    keys.add(key);
    ownMethods.add(key.name);
  };
  const declare = ({ id }: { readonly id: Node | null }): void =>
    void (id?.type === "Identifier" && ownVariables.add(id.name));
  const guard = (scope: Span & { readonly test: Span }): void =>
    void guards.push({ test: scope.test, scope });

  new Visitor({
    Property: define,
    MethodDefinition: define,
    PropertyDefinition: define,
    VariableDeclarator: declare,
    FunctionDeclaration: declare,
    ClassDeclaration: declare,
    AssignmentExpression: ({ left }) => {
      if (left.type === "MemberExpression") ownMethods.add(nameOf(left));
    },
    IfStatement: guard,
    ConditionalExpression: guard,
    LogicalExpression: (scope) => void guards.push({ test: scope.left, scope }),
    UnaryExpression: (scope) => void (scope.operator === "typeof" && guards.push({ test: scope, scope })),
    Identifier: (node) => {
      if (!keys.has(node)) note(missingGlobals.get(node.name), node);
    },
    MemberExpression: (node) => {
      if (!node.computed) keys.add(node.property);
      note(missingGlobals.get(globalPath(node) ?? ""), node);
    },
    CallExpression: (call) => {
      const { callee } = call;
      if (call.optional) guards.push({ test: callee, scope: callee });
      if (callee.type !== "MemberExpression" || missingGlobals.has(globalPath(callee) ?? "")) return;
      if (isIterator(callee.object)) note(missingIteratorMethods.get(nameOf(callee)), callee);
      else note(missingMethods.get(nameOf(callee)), callee, true);
    },
  }).visit(program);

  return found.flatMap(({ gap, node, isMethod }) => {
    const name = gap.api.split(".").at(-1)!;
    // A function may be called above its declaration, so this waits until all declarations are known.
    if (isMethod ? ownMethods.has(name) : ownVariables.has(code.slice(node.start, node.end))) return [];
    const isTested = new RegExp(`\\b${name}\\b`);
    const isGuarded = guards.some(
      ({ test, scope }) =>
        scope.start <= node.start && node.end <= scope.end && isTested.test(code.slice(test.start, test.end)),
    );
    return isGuarded ? [] : { ...gap, excerpt: code.slice(Math.max(0, node.end - 80), node.end + 40) };
  });
}

const nameOf = ({ computed, property }: MemberExpression): string =>
  !computed && property.type === "Identifier" ? property.name : "";

/** `Promise.try` for both `Promise.try` and `globalThis.Promise.try`; undefined unless it is a chain of names. */
function globalPath(node: Node): string | undefined {
  if (node.type === "Identifier") return node.name;
  if (node.type !== "MemberExpression") return undefined;
  const owner = globalPath(node.object);
  if (owner === undefined) return undefined;
  return /^(?:globalThis|window|self)$/.test(owner) ? nameOf(node) : `${owner}.${nameOf(node)}`;
}

/** Such as `map.values()` or `text.matchAll(pattern)`. `Object.values(object)` has an argument, and gives an array. */
function isIterator(node: Node): boolean {
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return false;
  const name = nameOf(node.callee);
  return name === "matchAll" || (/^(?:keys|values|entries)$/.test(name) && node.arguments.length === 0);
}
