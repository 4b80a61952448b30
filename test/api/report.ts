/** Lists the signature of every export of the built package, and of every type that those signatures reach. */
import { join } from "node:path";
import ts from "typescript-6";
import { headings, isRepeat, listed } from "./entry-file.ts";
import { mentionedBy, resolveExports } from "./program.ts";

export const reportFile = join(import.meta.dirname, "report.txt");

const preamble = `The public API of paxoslab. \`npm run api\` generates this file.
Each declaration is printed once; "= ENTRY NAME" refers to the place where it is.
"Reachable" lists unexported declarations that the signatures mention. Their names are not public, but their fields are.`;

const printer = ts.createPrinter({ removeComments: true, newLine: ts.NewLineKind.LineFeed });

/** Prints a declaration with its fields and unions sorted, because the compiler emits inferred types in no fixed order. */
function printSorted(declaration: ts.Node): string {
  const print = (node: ts.Node): string =>
    printer.printNode(ts.EmitHint.Unspecified, node, declaration.getSourceFile());
  const sorted = <Item extends ts.Node>(items: readonly Item[]): ts.NodeArray<Item> =>
    ts.factory.createNodeArray(items.toSorted((a, b) => (print(a) < print(b) ? -1 : 1)));
  const visit = (original: ts.Node): ts.Node => {
    const node = ts.visitEachChild(original, visit, undefined);
    if (ts.isUnionTypeNode(node)) return ts.factory.updateUnionTypeNode(node, sorted(node.types));
    return ts.isTypeLiteralNode(node) ? ts.factory.updateTypeLiteralNode(node, sorted(node.members)) : node;
  };
  return print(visit(declaration));
}

/** The declarations of a symbol on one line, without the paths of modules, which are not public. */
function signatureOf({ declarations = [] }: ts.Symbol): string {
  return declarations
    .map(printSorted)
    .map((text) => text.replace(/^(?:export )?(?:declare )?/, ""))
    .join(" ")
    .replaceAll(/import\("\.[^"]*"\)\./g, "")
    .replaceAll(/\s+/g, " ");
}

/** Entry points that others repeat come first, so that a signature appears under its usual entry point. */
const rank = (specifier: string): number => {
  if (isRepeat(specifier)) return 3;
  if (/^paxoslab\/(?:core|properties)$/.test(specifier)) return 0;
  return specifier.startsWith("paxoslab/protocols/") ? 1 : 2;
};

export function apiReport(): string {
  const specifiers = [...listed.keys()].toSorted().toSorted((a, b) => rank(a) - rank(b));
  const { checker, symbols } = resolveExports(specifiers);
  const printed = new Map<ts.Symbol, string>();
  const lines = [preamble];
  for (const specifier of specifiers) {
    lines.push(`\n# ${specifier}`);
    for (const heading of headings) {
      const names = listed.get(specifier)!.flatMap((one) => (one.heading === heading ? one.name : []));
      if (names.length > 0) lines.push(`## ${heading}`);
      for (const name of names.toSorted()) {
        const symbol = symbols.get(specifier)!.get(name)!;
        const place = printed.get(symbol);
        lines.push(place === undefined ? `${name}: ${signatureOf(symbol)}` : `${name} = ${place}`);
        printed.set(symbol, place ?? `${specifier} ${name}`);
      }
    }
  }
  const reached = new Set(printed.keys());
  for (const symbol of reached) for (const other of mentionedBy(checker, symbol)) reached.add(other);
  const unexported = [...reached].filter((symbol) => !printed.has(symbol));
  return `${[...lines, "\n# Reachable", ...unexported.map(signatureOf).toSorted()].join("\n")}\n`;
}
