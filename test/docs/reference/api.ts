/** Generates the API reference and model.md from the declarations and doc comments of the built package. */
import { basename } from "node:path";
import { format } from "oxfmt";
import ts from "typescript-6";
import { isRepeat, listed } from "../../api/entry-file.ts";
import {
  isInternalField,
  mentionedBy,
  resolveExports,
  symbolNamedBy,
  type Resolved,
} from "../../api/program.ts";
import { exampleOf, outputOf } from "./example.ts";

const supportedIn = (specifier: string): readonly string[] =>
  listed.get(specifier)!.flatMap(({ name, heading }) => (heading === "Supported" ? name : []));

/** The entry points that have a page. A name that several of them export is linked to the first. */
export const specifiers = [...listed.keys()]
  .filter((one) => !isRepeat(one) && supportedIn(one).length > 0)
  .toSorted((a, b) => Number(a.includes("/protocols/")) - Number(b.includes("/protocols/")));

let resolved: Resolved | undefined;
const compiled = (): Resolved => (resolved ??= resolveExports(specifiers));
const symbolOf = (specifier: string, name: string): ts.Symbol =>
  compiled().symbols.get(specifier)!.get(name)!;
const typesIn = (symbol: ts.Symbol): readonly ts.Symbol[] =>
  [...new Set(mentionedBy(compiled().checker, symbol, isInternalField))].filter((other) => other !== symbol);

const withoutLinks = (text: string): string => text.replaceAll(/\{@link\s+([^\s}]+)\s*\}/g, "`$1`");
const textOf = (comment: ts.JSDoc["comment"]): string =>
  withoutLinks(ts.getTextOfJSDocComment(comment) ?? "").trim();
const commentsOf = (node: ts.Node): readonly ts.JSDoc[] =>
  ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc);
const code = (text: string): string => `\`\`\`ts\n${text}\n\`\`\``;

const printer = ts.createPrinter({ newLine: ts.NewLineKind.LineFeed });

/** Drops internal fields, and calls each declaration by its name in the reference, whatever the source calls it. */
function asDocumented(node: ts.Node, entries: readonly Entry[]): ts.Node {
  const symbol = symbolNamedBy(compiled().checker, node);
  const named = entries.filter((entry) => entry.symbol === symbol).map(({ name }) => name);
  if (named.length > 0 && !named.includes(node.getText())) return ts.factory.createIdentifier(named[0]!);
  return ts.visitEachChild(
    node,
    (child) => (isInternalField(child) ? undefined : asDocumented(child, entries)),
    undefined,
  );
}

/** A declaration under its exported name, with the comments of its members but without its own. */
async function signatureOf(
  declaration: ts.Declaration,
  entry: Entry,
  entries: readonly Entry[],
): Promise<string> {
  const printed = printer.printNode(
    ts.EmitHint.Unspecified,
    asDocumented(declaration, [entry, ...entries.filter(({ symbol }) => symbol !== entry.symbol)]),
    declaration.getSourceFile(),
  );
  const signature = withoutLinks(`${ts.isVariableDeclaration(declaration) ? "const " : ""}${printed}`)
    .replace(/^(?:\/\*[^]*?\*\/\s*)*(?:export )?(?:declare )?/, "")
    .replaceAll(/import\("\.[^"]*"\)\./g, "");
  const formatted = await format("signature.d.ts", `declare ${signature}`, {
    printWidth: 120,
  });
  if (formatted.errors.length > 0) throw new Error(`${formatted.errors[0]!.message} in:\n${signature}`);
  return formatted.code
    .slice("declare ".length)
    .replaceAll(/^(\s*)readonly (?=\S+[:?]|\[\w+(?::| in))/gm, "$1")
    .trimEnd();
}

function describeTag(tag: ts.JSDocTag): string {
  const text = textOf(tag.comment);
  if (tag.tagName.text === "example") return `For example:\n\n${code(text)}`;
  if (ts.isJSDocParameterTag(tag)) return `\`${tag.name.getText()}\`: ${text.replace(/^- /, "")}`;
  return `**${tag.tagName.text.replace(/^./, (first) => first.toUpperCase())}** ${text}`;
}

/** A declaration on a page of the reference. A helper is one that signatures mention, but no entry point exports. */
interface Entry {
  readonly page: string;
  readonly name: string;
  readonly symbol: ts.Symbol;
  readonly kind: "value" | "type" | "helper";
}

const exportsOf = (specifier: string): readonly Entry[] =>
  supportedIn(specifier).map((name) => {
    const symbol = symbolOf(specifier, name);
    return {
      page: basename(specifier),
      name,
      symbol,
      kind: symbol.flags & ts.SymbolFlags.Value ? "value" : "type",
    };
  });

/** Anchors ignore case, so the prefix keeps `raft` and `Raft` apart. */
const headingOf = ({ kind, name }: Entry): string => (kind === "value" ? name : `${kind} ${name}`);

const linkTo = (entry: Entry, file: string): string =>
  `[\`${entry.name}\`](${file}#${headingOf(entry).toLowerCase().replace(" ", "-")})`;

async function describeEntry(entry: Entry, entries: readonly Entry[]): Promise<readonly string[]> {
  const { declarations = [] } = entry.symbol;
  const signatures = await Promise.all(declarations.map(async (one) => signatureOf(one, entry, entries)));
  const comments = declarations.flatMap(commentsOf);
  const links = typesIn(entry.symbol)
    .map((type) => entries.find(({ symbol }) => symbol === type)!)
    .map((other) => linkTo(other, other.page === entry.page ? "" : `${other.page}.md`));
  return [
    `### ${headingOf(entry)}`,
    ...comments.map(({ comment }) => textOf(comment)),
    code(signatures.join("\n")),
    ...comments.flatMap(({ tags = [] }) => tags.map(describeTag)),
    ...(links.length > 0 ? [`See ${links.toSorted().join(", ")}.`] : []),
  ];
}

const sections = {
  value: "## Functions and constants",
  type: "## Types",
  helper:
    "## Helper types\n\nThe signatures above mention these declarations. You can rely on their fields, but you cannot import them by name.",
};

export async function entryPointPage(specifier: string): Promise<string> {
  const page = basename(specifier);
  const exported = specifiers.flatMap(exportsOf);
  const own = [...exportsOf(specifier)];
  for (const entry of own)
    for (const symbol of typesIn(entry.symbol))
      if (![...own, ...exported].some((known) => known.symbol === symbol))
        own.push({ page, name: symbol.name, symbol, kind: "helper" });
  own.sort((a, b) => a.name.localeCompare(b.name, "en"));
  const clash = own.map(headingOf).find((heading, index, all) => all.indexOf(heading) < index);
  if (clash !== undefined)
    throw new Error(`${specifier} has two sections called "${clash}". Rename one of the types.`);

  const descriptions = new Map<Entry, readonly string[]>();
  for (const entry of own) descriptions.set(entry, await describeEntry(entry, [...own, ...exported]));
  const { summary, source } = exampleOf(page);
  const output = outputOf(page);
  return [
    `# ${specifier}`,
    summary,
    code(source),
    ...(output === null ? [] : [`This prints:\n\n\`\`\`text\n${output}\n\`\`\``]),
    ...Object.entries(sections).flatMap(([kind, heading]) => {
      const entries = own.filter((entry) => entry.kind === kind);
      if (entries.length === 0) return [];
      const contents = entries.length > 3 ? [entries.map((entry) => linkTo(entry, "")).join(", ")] : [];
      return [heading, ...contents, ...entries.flatMap((entry) => descriptions.get(entry)!)];
    }),
  ].join("\n\n");
}

export function apiPage(): string {
  const first = ["core", "sim", "check", "verify", "properties", "figures"].map((name) => `paxoslab/${name}`);
  const rowOf = (specifier: string): string => {
    const page = basename(specifier);
    return `| [\`${specifier}\`](api/${page}.md) | ${exampleOf(page).summary} |`;
  };
  const tableOf = (some: readonly string[]): string =>
    ["| import from | contents |", "|---|---|", ...some.map(rowOf)].join("\n");
  return [
    "# The supported API",
    "With these six entry points you write a protocol, and then simulate, verify and draw it. Each page begins with a complete example. The entry point\n`paxoslab` combines `compare`, `core`, `properties` and `sim`.",
    tableOf(first),
    "The others add further tools, and the protocols of the course.",
    tableOf(specifiers.filter((specifier) => !first.includes(specifier))),
    "All data is immutable, so the signatures leave out `readonly` before a field. They also leave out fields that only the package itself uses; if a type shows no\nfields, pass its values on without looking inside.",
    "The lessons and exercises import further names, such as those of `paxoslab/levels` and `paxoslab/systems/etcd`, which are documented only in your editor.\n`paxoslab/lessons` is private to the lessons, and may change in any release. [The upgrade notes](../upgrading.md) say which names later releases keep.",
  ].join("\n\n");
}

export function modelPage(): string {
  const model = symbolOf("paxoslab/check", "Model").declarations!.find(ts.isInterfaceDeclaration)!;
  const keys = model.members.filter(ts.isPropertySignature).flatMap((member) => {
    const type = member.type!.getText();
    const links = ["paxoslab/check", "paxoslab/core"]
      .flatMap(exportsOf)
      .filter(({ name }) => new RegExp(String.raw`\b${name}\b`).test(type))
      .map((entry) => linkTo(entry, `api/${entry.page}.md`));
    return [
      `## ${member.name.getText()}`,
      code(`${member.name.getText()}${member.questionToken ? "?" : ""}: ${type}`),
      ...commentsOf(member).map(({ comment }) => textOf(comment)),
      ...(links.length > 0 ? [`See ${links.join(", ")}.`] : []),
    ];
  });
  return [
    "# The keys of a model",
    ...commentsOf(model).map(({ comment }) => textOf(comment)),
    "A file for `paxoslab verify` exports these keys by name, or as one default export. Only `protocol` and `nodes` are required.\n[The model checker](../checker.md) and [the page on modelling](../modelling.md) show them in use.",
    ...keys,
  ].join("\n\n");
}
