import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript-6";
import { describe, expect, it } from "vitest";
import { readNotebook } from "../../src/kernel/ipynb/index.ts";
import { entryFiles } from "../support/source-of.ts";
import { isRepeat, listed } from "./entry-file.ts";
import { isInternalField, mentionedBy, resolveExports, root, serviceFor } from "./program.ts";

const { checker, symbols } = resolveExports([...listed.keys()]);
const exported = [...listed].flatMap(([specifier, names]) => names.map((one) => ({ ...one, specifier })));
const supported = exported.filter(({ heading }) => heading === "Supported");
const symbolOf = (specifier: string, name: string): ts.Symbol => symbols.get(specifier)!.get(name)!;
const label = ({ specifier, name }: { specifier: string; name: string }): string => `${specifier} ${name}`;
const filesMatching = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: root }).map((file) => join(root, file));

describe("entry points", () => {
  it("are exactly the files of src/api", () => {
    const files = filesMatching("src/api/**/*.ts");
    expect([...entryFiles.values()].toSorted()).toEqual(files.toSorted());
  });

  it.each([...listed.keys()])("%s has at run time exactly the values that it declares", async (specifier) => {
    const declared = [...symbols.get(specifier)!].filter(([, { flags }]) => flags & ts.SymbolFlags.Value);
    const built = (await import(
      `${root}/dist/api/${specifier.slice("paxoslab/".length) || "index"}.js`
    )) as object;
    const present = Object.entries(built).filter(([, value]) => value !== undefined);
    expect(present.map(([name]) => name).toSorted()).toEqual(declared.map(([name]) => name).toSorted());
  });

  it("paxoslab repeats compare, core, properties and sim", () => {
    const parts = ["compare", "core", "properties", "sim"].flatMap((part) => listed.get(`paxoslab/${part}`)!);
    expect(listed.get("paxoslab")).toEqual(parts);
  });

  it("are the only index files that use `export *`", () => {
    const files = filesMatching("src/!(api)/**/{index,browser}.ts");
    expect(files).not.toEqual([]);
    expect(files.filter((file) => /^export (?:type )?\*/m.test(readFileSync(file, "utf8")))).toEqual([]);
  });
});

describe("the supported API", () => {
  const symbolsOf = (names: typeof exported): Set<ts.Symbol> =>
    new Set(names.map(({ specifier, name }) => symbolOf(specifier, name)));
  const reached = symbolsOf(supported);
  for (const symbol of reached)
    for (const other of mentionedBy(checker, symbol, isInternalField)) reached.add(other);

  it("mentions no export in its signatures that is not itself supported", () => {
    const documented = symbolsOf(supported.filter(({ specifier }) => !isRepeat(specifier)));
    const leaks = exported.filter(({ specifier, name }) => {
      const symbol = symbolOf(specifier, name);
      return reached.has(symbol) && !documented.has(symbol);
    });
    expect(leaks.map(label)).toEqual([]);
  });

  it("has a doc comment for every name, and for every type that its signatures mention", () => {
    const bare = [...reached].filter((symbol) => symbol.getDocumentationComment(checker).length === 0);
    expect(bare.map((symbol) => checker.getFullyQualifiedName(symbol))).toEqual([]);
  });

  it("has examples that compile", () => {
    const declarations = new Set(
      supported.flatMap(({ specifier, name }) => symbolOf(specifier, name).declarations!),
    );
    const examples = [...declarations]
      .flatMap((declaration) => ts.getJSDocTags(declaration))
      .filter(({ tagName }) => tagName.text === "example")
      .map(({ comment }) => `{\n${ts.getTextOfJSDocComment(comment)}\n}`);
    expect(examples.length).toBeGreaterThan(20);
    const imports = new Map(
      supported.map(({ specifier, name }) => [name, `import { ${name} } from "${specifier}";`]),
    );
    const source = [...imports.values(), "declare const run: Run<SingleDecree<string>>;", ...examples].join(
      "\n",
    );
    const { service, path } = serviceFor(source);
    const problems = [...service.getSyntacticDiagnostics(path), ...service.getSemanticDiagnostics(path)].map(
      ({ start = 0, messageText }) =>
        `${source.slice(start, start + 60)}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`,
    );
    expect(problems).toEqual([]);
  });
});

/** The labels of the names that a file imports from the package, directly or through a namespace. */
async function importsOf(file: string): Promise<readonly string[]> {
  const text = file.endsWith(".ipynb")
    ? (await readNotebook(file)).cells.map(({ source }) => source).join("\n")
    : readFileSync(file, "utf8");
  const imports = text.matchAll(/import (?:type )?(?:\{([^}]*)\}|\* as (\w+)) from "(paxoslab[^"]*)"/g);
  return [...imports].flatMap(([, list, namespace, specifier]) => {
    const names =
      list?.matchAll(/(?:^|,)\s*(?:type )?(\w+)/g) ??
      text.matchAll(new RegExp(`\\b${namespace}\\.(\\w+)`, "g"));
    return Array.from(names, ([, name]) => `${specifier} ${name}`);
  });
}

it("the package exports exactly the names that the reference lists, or that a lesson, an exercise or the manual imports", async () => {
  const files = filesMatching("notebooks/*.ipynb", "README.md", "{docs,exercises,solutions}/**/*.{md,ts,js}");
  const imported = (await Promise.all(files.map(importsOf))).flat();
  const shown = new Set([...imported, ...supported.map(label)]);
  const all = new Set(exported.map(label));
  const unshown = exported.filter((one) => !isRepeat(one.specifier) && !shown.has(label(one)));
  expect(imported).toContain("paxoslab/figures show");
  expect({ unshown: unshown.map(label), missing: [...shown.difference(all)] }).toEqual({
    unshown: [],
    missing: [],
  });
});
