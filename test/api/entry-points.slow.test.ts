import { globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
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

const isInCompat = (path: string): boolean => path.startsWith(join(root, "src/api/compat", sep));

describe("entry points", () => {
  it("are exactly the files of src/api outside compat and deprecated", () => {
    const files = filesMatching("src/api/*.ts", "src/api/!(compat|deprecated)/**/*.ts");
    expect([...entryFiles.values()].toSorted()).toEqual(files.toSorted());
  });

  it("keep their deprecated and internal names, and no others, in src/api/compat with a matching tag", () => {
    const misplaced = exported.filter(({ heading, tag, path }) =>
      heading === "Deprecated" || heading === "Internal"
        ? !isInCompat(path) || !tag.startsWith(`@${heading.toLowerCase()}`)
        : isInCompat(path) || tag !== "",
    );
    expect(misplaced.map(label)).toEqual([]);
  });

  it.each([...listed.keys()])("%s has at run time exactly the values that it declares", async (specifier) => {
    const declared = [...symbols.get(specifier)!].filter(([, { flags }]) => flags & ts.SymbolFlags.Value);
    const built = (await import(
      `${root}/dist/api/${specifier.slice("paxoslab/".length) || "index"}.js`
    )) as object;
    const present = Object.entries(built).filter(([, value]) => value !== undefined);
    expect(present.map(([name]) => name).toSorted()).toEqual(declared.map(([name]) => name).toSorted());
  });

  it.each([
    ["paxoslab", ["core", "properties", "sim"]],
    ["paxoslab/protocols/core", ["core"]],
    ["paxoslab/protocols/properties", ["properties"]],
  ])("%s repeats %j", (specifier, parts) => {
    const lines = (one: string): string[] =>
      listed.get(one)!.map(({ name, heading }) => `${name}: ${heading}`);
    expect(lines(specifier).toSorted()).toEqual(
      parts.flatMap((part) => lines(`paxoslab/${part}`)).toSorted(),
    );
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

  it.each([
    ["core", "StateMachine", "Service"],
    ["core", "ProtocolTypes", "Vocabulary"],
    ["core", "formatData", "inWords"],
    ["check", "isQuiescent", "isAtRest"],
    ["sim", "describeTrace", "tell"],
    ["sim", "describeViolation", "problemIn"],
    ["sim", "assertNoViolation", "requireHeld"],
    ["sim", "reliableNetwork", "calmNetwork"],
    ["sim", "unreliableNetwork", "stormyNetwork"],
    ["experiments", "runSweep", "sweepHere"],
    ["protocols/single-decree", "PersistentState", "Durable"],
    ["protocols/multi-paxos", "PersistentState", "Durable"],
    ["protocols/multi-paxos", "defaultRules", "soundRules"],
    ["protocols/raft", "PersistentState", "Durable"],
    ["protocols/raft", "defaultRules", "soundRules"],
  ])("in paxoslab/%s, %s is the same declaration as %s", (entry, standard, released) => {
    const [one, other] = [standard, released].map((name) => symbolOf(`paxoslab/${entry}`, name));
    expect(one!.declarations).not.toHaveLength(0);
    expect(one === other).toBe(true);
  });
});

describe("deprecated names", () => {
  const deprecated = exported.filter(({ heading }) => heading === "Deprecated").map(label);

  it("are struck through in an editor, and no other name is", () => {
    const lines = exported.map(
      ({ specifier, name }, nth) => `import { ${name} as name${nth} } from "${specifier}";`,
    );
    const { service, path } = serviceFor(lines.join("\n"));
    const marked = service
      .getSuggestionDiagnostics(path)
      .filter(({ reportsDeprecated }) => reportsDeprecated)
      .map(({ file, start }) => label(exported[file.getLineAndCharacterOfPosition(start).line]!));
    expect(new Set(marked)).toEqual(new Set(deprecated));
  });

  it("each name a replacement that is neither deprecated nor internal, or say that there is none", () => {
    const current = new Set(exported.filter(({ path }) => !isInCompat(path)).map(label));
    const stranded = exported.filter(({ heading, tag, specifier }) => {
      if (tag === "@deprecated No supported replacement.") return false;
      const [, name = "", from = specifier] = /^@deprecated Use `(\w+)`(?: from `(.+)`)?\.$/.exec(tag) ?? [];
      return heading === "Deprecated" && !current.has(label({ specifier: from, name }));
    });
    expect(stranded.map((one) => `${label(one)}: ${one.tag}`)).toEqual([]);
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

describe("lessons, exercises, solutions and the manual", () => {
  const files = filesMatching("notebooks/*.ipynb", "README.md", "{docs,exercises,solutions}/**/*.{md,ts,js}");
  const importedBy = async (some: readonly string[]): Promise<typeof exported> => {
    const labels = new Set((await Promise.all(some.map(importsOf))).flat());
    return exported.filter((one) => labels.has(label(one)));
  };

  it("import no deprecated or internal name, except in an exercise's tests", async () => {
    const imported = await importedBy(files.filter((file) => !file.endsWith(".test.ts")));
    expect(imported.map(label)).toContain("paxoslab/figures show");
    expect(imported.filter(({ path }) => isInCompat(path)).map(label)).toEqual([]);
  });

  it('import every name that is listed under "Used by the course"', async () => {
    const used = new Set((await importedBy(files)).map(({ specifier, name }) => symbolOf(specifier, name)));
    const unused = exported.filter(
      ({ heading, specifier, name }) =>
        heading === "Used by the course" && !used.has(symbolOf(specifier, name)),
    );
    expect(unused.map(label)).toEqual([]);
  });
});
