/** Finds the code in a file that the steps of a class can run. */
import type { Node, Program } from "oxc-parser";
import { childrenOf, namesIn } from "../../kernel/language/index.ts";

/** A declaration at the top level of a file. */
export interface Declaration {
  readonly name: string;
  readonly node: Node;
}

export function declarationsIn({ body }: Program): readonly Declaration[] {
  return body.flatMap((statement): readonly Declaration[] => {
    const node = "declaration" in statement ? statement.declaration : statement;
    if (node?.type === "ClassDeclaration" || node?.type === "FunctionDeclaration")
      return [{ name: node.id?.name ?? "default", node }];
    if (node?.type !== "VariableDeclaration") return [];
    return node.declarations.flatMap(({ id, init }) =>
      id.type === "Identifier" ? { name: id.name, node: init ?? id } : [],
    );
  });
}

/** The subclasses that have a handler, and the classes and functions that they refer to, directly or not. */
export function codeOfClasses(declarations: readonly Declaration[]): readonly Node[] {
  const code = new Set(declarations.map(({ node }) => node).filter(hasHandler));
  for (const node of code) {
    const names = new Set(outerNamesIn(node).map(({ name }) => name));
    for (const other of declarations)
      if (names.has(other.name) && /Class|Function/.test(other.node.type)) code.add(other.node);
  }
  return [...code];
}

const hasHandler = (node: Node): boolean =>
  (node.type === "ClassDeclaration" || node.type === "ClassExpression") &&
  node.superClass !== null &&
  node.body.body.some((member) => "key" in member && /^on[A-Z]/.test(nameOf(member.key) ?? ""));

export const nameOf = (node: Node): string | undefined =>
  node.type === "Identifier" ? node.name : node.type === "PrivateIdentifier" ? `#${node.name}` : undefined;

/** A node and everything in it but types. */
export function nodesIn(node: Node): readonly Node[] {
  if (node.type.startsWith("TS") && !node.type.endsWith("Expression") && node.type !== "TSParameterProperty")
    return [];
  return [node, ...childrenOf(node).flatMap(nodesIn)];
}

/** The uses of variables from outside. A name that the code declares anywhere counts as its own everywhere. */
export function outerNamesIn(code: Node): readonly Extract<Node, { type: "Identifier" }>[] {
  const nodes = nodesIn(code);
  const own = new Set(nodes.flatMap(patternsOf).flatMap((pattern) => namesIn(pattern as never)));
  const keys = new Set<Node>(
    nodes.flatMap((node) => {
      if (node.type === "LabeledStatement") return node.label;
      if (!("computed" in node) || node.computed || ("shorthand" in node && node.shorthand)) return [];
      return "key" in node ? node.key : "property" in node ? node.property : [];
    }),
  );
  return nodes.flatMap((node) =>
    node.type === "Identifier" && !keys.has(node) && !own.has(node.name) ? node : [],
  );
}

function patternsOf(node: Node): readonly Node[] {
  if (node.type === "VariableDeclarator") return [node.id];
  if (node.type === "CatchClause") return node.param ? [node.param] : [];
  if (!("params" in node)) return [];
  return node.params.map((param) => (param.type === "TSParameterProperty" ? param.parameter : param));
}
