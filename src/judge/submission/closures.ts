import type { Reference, Scope, Variable } from "eslint-scope";
import { Visitor, type Node, type Program } from "oxc-parser";

/**
 * Returns a function that tests whether a reference to a local variable escapes, that is, can still be evaluated after the
 * variable's function has returned. References in a callback, or in a named helper that is only called or passed as a
 * callback, are assumed not to escape. Those in any other inner function are assumed to, such as the methods of an object that
 * a factory returns.
 */
export function escapeAnalysis(program: Program): (reference: Reference, variable: Variable) => boolean {
  /** The offsets of expressions that are called or passed to a call. */
  const called = new Set<number>();
  new Visitor({
    CallExpression({ callee, arguments: args }) {
      for (const node of [callee, ...args].map(withoutParentheses))
        if (node.type === "Identifier" || node.type.endsWith("FunctionExpression")) called.add(node.start);
    },
  }).visit(program);

  const escapes = ({ from }: Reference, owner: Scope, visited: Set<Scope>): boolean => {
    const closure = outermostFunction(from, owner);
    if (closure === null || visited.has(closure) || called.has(startOf(closure.block))) return false;
    visited.add(closure);
    const helper = closure.upper?.variables.find(({ defs }) =>
      defs.some(({ node }) => node === closure.block || ("init" in node && node.init === closure.block)),
    );
    return (
      helper?.references.some(
        (use) => use.init !== true && (!called.has(startOf(use.identifier)) || escapes(use, owner, visited)),
      ) ?? true
    );
  };
  return (reference, { scope }) => escapes(reference, scope.variableScope, new Set());
}

/** The function directly inside `owner` that contains a scope. Null if the scope belongs to `owner` itself. */
function outermostFunction(scope: Scope, owner: Scope): Scope | null {
  let outermost: Scope | null = null;
  for (let current = scope.variableScope; current !== owner; current = current.upper!.variableScope)
    outermost = current;
  return outermost;
}

const withoutParentheses = (node: Node): Node =>
  node.type === "ParenthesizedExpression" ? withoutParentheses(node.expression) : node;

const startOf = ({ range }: { readonly range?: readonly number[] | undefined }): number => range?.[0] ?? -1;
