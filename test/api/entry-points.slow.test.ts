import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript-5";
import { describe, expect, it } from "vitest";
import { readNotebook } from "../../src/notebook/ipynb/index.ts";
import { entryFiles } from "../source-of.ts";
import { listed } from "./entry-file.ts";
import { resolveExports, root, serviceFor } from "./program.ts";

const { checker, symbols } = resolveExports([...listed.keys()]);
const exported = [...listed].flatMap(([specifier, names]) => names.map((one) => ({ ...one, specifier })));
const supported = exported.filter(({ heading }) => heading === "Supported");
const symbolOf = (specifier: string, name: string): ts.Symbol => symbols.get(specifier)!.get(name)!;
const label = ({ specifier, name }: { specifier: string; name: string }): string => `${specifier} ${name}`;
const filesMatching = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: root }).map((file) => join(root, file));

describe("entry points", () => {
  it("are exactly the files of src/api", () => {
    expect([...entryFiles.values()].toSorted()).toEqual(filesMatching("src/api/**/*.ts").toSorted());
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

  it("no index file passes on a whole module", () => {
    const files = filesMatching("src/**/{index,browser}.ts");
    expect(files.filter((file) => /^export (?:type )?\*/m.test(readFileSync(file, "utf8")))).toEqual([]);
  });
});

describe("the supported API", () => {
  it("has a doc comment for every name", () => {
    const bare = supported.filter(
      ({ specifier, name }) => symbolOf(specifier, name).getDocumentationComment(checker).length === 0,
    );
    expect(bare.map(label)).toEqual([]);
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

  it("are not imported by any lesson, exercise stub, solution or page of the manual", async () => {
    const notebooks = await Promise.all(
      filesMatching("notebooks/*.ipynb").map(async (file) => readNotebook(file)),
    );
    const texts = [
      ...notebooks.flatMap(({ cells }) => cells.map(({ source }) => source)),
      ...filesMatching("README.md", "{docs,exercises,solutions}/**/*.{md,ts,js}")
        .filter((file) => !file.endsWith(".test.ts"))
        .map((file) => readFileSync(file, "utf8")),
    ];
    const imported = texts
      .flatMap((text) => [...text.matchAll(/import (?:type )?\{([^}]*)\} from "(paxoslab[^"]*)"/g)])
      .flatMap(([, names, specifier]) =>
        names!.split(",").map((name) => `${specifier} ${/(?:type )?(\w+)/.exec(name)?.[1]}`),
      );
    expect(imported).toContain("paxoslab/figures show");
    expect(imported.filter((one) => deprecated.includes(one))).toEqual([]);
  });
});
