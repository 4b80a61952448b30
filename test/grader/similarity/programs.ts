/** Honest solutions, and ten ways to hide that a program is a copy. */
import { readFileSync } from "node:fs";
import ts from "typescript-6";
import { stubText } from "../../../src/judge/study/stubs.ts";

const { factory: make, SyntaxKind: Kind } = ts;
const parse = (text: string): ts.SourceFile =>
  ts.createSourceFile("a.ts", text, ts.ScriptTarget.Latest, true);
const nameOf = (node: ts.Node): string | undefined =>
  ts.isFunctionDeclaration(node) ? node.name?.text : undefined;
const fromCore = "compareBallots highestBallot nextBallot sameBallot withNode".split(" ");

/** The model-made solutions of an exercise, each written into the stub. */
export async function honestSolutions(
  slug: string,
  set: "tuning" | "held-out" = "tuning",
): Promise<readonly string[]> {
  const stub = parse(await stubText(slug)).statements;
  const sections = readFileSync(new URL(`${set}.txt`, import.meta.url), "utf8").split(/^## /m);
  const own = sections.filter((text) => text.startsWith(slug)).map((text) => text.slice(slug.length));
  return own.map((text) => {
    const names = parse(text).statements.map(nameOf);
    const kept = stub.filter((one) => !names.includes(nameOf(one))).map((one) => one.getFullText());
    const used = fromCore.filter((name) => text.includes(name) && !names.includes(name)).join(", ");
    return rewritten(`import { ${used} } from "paxoslab/core";\n${kept.join("")}${text}`, (node) => node);
  });
}

/** Changes each node, the innermost first. `before` is the node as it was parsed. */
function rewritten(
  text: string,
  change: (node: ts.Node, before: ts.Node) => ts.Node,
  removeComments = false,
): string {
  const visit = (node: ts.Node): ts.Node => change(ts.visitEachChild(node, visit, undefined), node);
  return ts.createPrinter({ removeComments }).printFile(visit(parse(text)) as ts.SourceFile);
}

const not = (condition: ts.Expression) => make.createLogicalNot(condition);
const declare = (
  name: ts.Identifier | string,
  value: ts.Expression,
  modifiers?: readonly ts.ModifierLike[],
) =>
  make.createVariableStatement(
    modifiers,
    make.createVariableDeclarationList(
      [make.createVariableDeclaration(name, undefined, undefined, value)],
      ts.NodeFlags.Const,
    ),
  );

function renamed(text: string): string {
  const own = new Set<string>();
  rewritten(text, (node) => {
    const isLocal = ts.isVariableDeclaration(node) || ts.isParameter(node) || ts.isBindingElement(node);
    if (isLocal && ts.isIdentifier(node.name)) own.add(node.name.text);
    return node;
  });
  return rewritten(text, (node, { parent }) => {
    const other = (name: ts.Identifier) => make.createIdentifier(`my_${name.text}`);
    if (ts.isShorthandPropertyAssignment(node) && own.has(node.name.text))
      return make.createPropertyAssignment(node.name, other(node.name));
    if (ts.isBindingElement(node) && ts.isObjectBindingPattern(parent) && !node.propertyName)
      return make.createBindingElement(undefined, (node.name as ts.Identifier).text.slice(3), node.name);
    if (!ts.isIdentifier(node) || !own.has(node.text)) return node;
    const hasKey =
      ts.isPropertyAccessExpression(parent) || ts.isObjectLiteralElement(parent) || ts.isTypeElement(parent);
    const isKey = hasKey ? parent.name === node : ts.isBindingElement(parent) && parent.propertyName === node;
    return isKey ? node : other(node);
  });
}

const mirrored = new Map([
  [Kind.LessThanToken, Kind.GreaterThanToken],
  [Kind.GreaterThanToken, Kind.LessThanToken],
  [Kind.LessThanEqualsToken, Kind.GreaterThanEqualsToken],
  [Kind.GreaterThanEqualsToken, Kind.LessThanEqualsToken],
  [Kind.EqualsEqualsEqualsToken, Kind.EqualsEqualsToken],
  [Kind.ExclamationEqualsEqualsToken, Kind.ExclamationEqualsToken],
] as const);

/** Gives each condition, and each argument and property that is computed in a statement of a block, a variable. */
function withVariables(text: string): string {
  let count = 0;
  const waiting = new Map<ts.Node, ts.Statement[]>();
  return rewritten(text, (node, before) => {
    if (ts.isBlock(node))
      return make.createBlock(
        (before as ts.Block).statements.flatMap((one, nth) => [
          ...(waiting.get(one) ?? []),
          node.statements[nth]!,
        ]),
        true,
      );
    const { parent } = before;
    const isComputed =
      ts.isCallExpression(node) ||
      ts.isBinaryExpression(node) ||
      ts.isObjectLiteralExpression(node) ||
      ts.isArrayLiteralExpression(node);
    if (
      !isComputed ||
      !(ts.isIfStatement(parent) || ts.isPropertyAssignment(parent) || ts.isCallExpression(parent))
    )
      return node;
    // What is computed only sometimes cannot move up.
    const owner = ts.findAncestor(
      parent,
      (one) =>
        ts.isStatement(one) ||
        ts.isArrowFunction(one) ||
        ts.isConditionalExpression(one) ||
        ts.isBinaryExpression(one),
    )!;
    if (!ts.isBlock(owner.parent)) return node;
    const name = make.createIdentifier(`part${++count}`);
    waiting.set(owner, [...(waiting.get(owner) ?? []), declare(name, node)]);
    return name;
  });
}

const unusedLines = [
  "const unused = 1;",
  "let steps = [0].length + 1;",
  "void String(2 * 3).trim();",
  "if (Math.abs(-1) > 2) throw new Error('never');",
];
const unusedFunctions = `
function describe(items) { return items.map((item, at) => at + ": " + JSON.stringify(item)).join("\\n").toUpperCase(); }
function median(list) { const all = list.slice().sort(); return all.length % 2 ? all[all.length >> 1] : (all[0] + all.at(-1)) / 2; }
function tally(words) { const seen = {}; for (const word of words.split(" ")) seen[word] = (seen[word] || 0) + 1; return Object.entries(seen); }`;

export const disguises: Readonly<Record<string, (text: string) => string>> = {
  "other comments and layout": (text) =>
    `// My own work.\n${rewritten(text, (node) => node, true).replaceAll(/,\s+/g, ",\n")}`,
  "no types": (text) => ts.transpile(text, { target: ts.ScriptTarget.ESNext, module: ts.ModuleKind.ESNext }),
  "other names": renamed,
  "functions and properties in another order": (text) =>
    rewritten(text, (node) => {
      if (ts.isSourceFile(node)) return make.updateSourceFile(node, node.statements.toReversed());
      const isFree = ts.isObjectLiteralExpression(node) && !node.properties.some(ts.isSpreadAssignment);
      return isFree ? make.createObjectLiteralExpression(node.properties.toReversed()) : node;
    }),
  "comparisons turned round": (text) =>
    rewritten(text, (node) => {
      if (!ts.isBinaryExpression(node)) return node;
      const operator = mirrored.get(node.operatorToken.kind as never);
      return operator ? make.createBinaryExpression(node.right, operator, node.left) : node;
    }),
  "branches exchanged": (text) =>
    rewritten(text, (node) => {
      if (ts.isIfStatement(node))
        return make.createIfStatement(
          not(node.expression),
          make.createBlock(node.elseStatement ? [node.elseStatement] : []),
          node.thenStatement,
        );
      if (!ts.isConditionalExpression(node)) return node;
      return make.createConditionalExpression(
        not(node.condition),
        undefined,
        node.whenFalse,
        undefined,
        node.whenTrue,
      );
    }),
  "arrows for functions": (text) =>
    rewritten(text, (node) =>
      ts.isFunctionDeclaration(node)
        ? declare(
            node.name!,
            make.createArrowFunction(
              undefined,
              node.typeParameters,
              node.parameters,
              node.type,
              undefined,
              node.body!,
            ),
            node.modifiers,
          )
        : node,
    ),
  "variables for parts of expressions": withVariables,
  "unused lines between": (text) => {
    let count = 0;
    return rewritten(text, (node) => node).replaceAll(
      /^ +(?:const|return|for) /gm,
      (line, at: number, all: string) =>
        /[;{}]\s*$/.test(all.slice(0, at))
          ? `{ ${unusedLines[count++ % unusedLines.length]} }\n${line}`
          : line,
    );
  },
  "unused functions": (text) => text + unusedFunctions,
};

export const withAllDisguises = (text: string): string =>
  Object.values(disguises).reduce((copy, hide) => hide(copy), text);
