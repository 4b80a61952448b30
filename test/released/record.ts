/**
 * Records what programs and users may rely on in a release: its types, its outputs and exit codes, a sample of each stored
 * format, the result of each call in the folder `calls`, and which of its functions take one argument.
 *
 *     git worktree add ../release COMMIT && (cd ../release && npm ci)
 *     node dev/launch.js test/released/record.ts ../release
 *
 * Samples that exist are kept. Without a folder, it only records what the sources give for calls that have no result yet.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import ts from "typescript-6";
import { globIn } from "../support/glob.ts";
import { format, parse, results, type Call } from "./calls.ts";
import { observeOutputs, recordOutputs } from "./outputs/observe.ts";
import { recordSamples } from "./record-samples.ts";
import { hasSamples } from "./samples.ts";
import { declarationsOf, entryPointsOf, recordDeclarations } from "./types/declarations.ts";

const here = import.meta.dirname;
const [folder] = process.argv.slice(2);
const root = folder === undefined ? join(here, "../..") : resolve(folder);

/** The file of each entry point, in `dist` or in `src`. */
function entryPoints(place: "dist" | "src"): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(entryPointsOf(root, "default")).map(([name, file]) => [
      name,
      join(root, place === "dist" ? file : file.replace("dist/", "src/").replace(/js$/, "ts")),
    ]),
  );
}

/** The exported functions that can be called with one argument, and take no more, by entry point. */
function takingOne(): Readonly<Record<string, readonly string[]>> {
  const files = entryPoints("src");
  const program = ts.createProgram([...files.values()], {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2024,
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  });
  const checker = program.getTypeChecker();
  const takesOne = (symbol: ts.Symbol): boolean => {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    const type = checker.getTypeOfSymbol(isAlias ? checker.getAliasedSymbol(symbol) : symbol);
    return type
      .getCallSignatures()
      .some(
        (signature) =>
          signature.parameters.length === 1 && !checker.signatureToString(signature).startsWith("(..."),
      );
  };
  return Object.fromEntries(
    [...files].map(([name, file]) => {
      const module = checker.getSymbolAtLocation(program.getSourceFile(file)!);
      const names = module === undefined ? [] : checker.getExportsOfModule(module).filter(takesOne);
      return [name, names.map((symbol) => symbol.name)];
    }),
  );
}

const modules = new Map<string, Record<string, unknown>>();
for (const [name, file] of entryPoints(folder === undefined ? "src" : "dist")) {
  // It needs vitest around it.
  if (name === "paxoslab/vitest") continue;
  modules.set(name, (await import(pathToFileURL(file).href)) as Record<string, unknown>);
}

const release = execFileSync("git", ["rev-parse", "--short=8", "HEAD"], {
  cwd: root,
  encoding: "utf8",
}).trim();

function noted(call: Call, result: string): Call {
  if (folder === undefined) return call.result === "" ? { ...call, result } : call;
  const { [release]: _, ...before } = call.before;
  const isOlder = result === "throws ReferenceError";
  return result === call.result || isOlder
    ? { ...call, before }
    : { ...call, before: { ...before, [release]: result } };
}

for (const file of globIn(here, "calls/*.txt")) {
  const sections = parse(readFileSync(file, "utf8"));
  for (const section of sections) {
    const given = await results(section, modules);
    section.calls.splice(0, Infinity, ...section.calls.map((call, nth) => noted(call, given[nth]!)));
  }
  writeFileSync(file, format(sections));
  for (const { expression, before, because } of sections.flatMap(({ calls }) => calls))
    if (Object.keys(before).length > 0 && because === "") console.log(`Say why: ${expression}`);
}

if (folder !== undefined) {
  const list = join(here, "one-argument.json");
  const known = JSON.parse(readFileSync(list, "utf8")) as Record<string, readonly string[]>;
  for (const [name, functions] of Object.entries(takingOne())) {
    // `export type *` gives a function a type, but no value.
    const callable = functions.filter((one) => one in (modules.get(name) ?? {}));
    known[name] = [...new Set([...(known[name] ?? []), ...callable])].sort();
  }
  writeFileSync(list, `${JSON.stringify(known, null, 2)}\n`);

  recordDeclarations(release, declarationsOf(root));
  const scratch = mkdtempSync(join(tmpdir(), "release-"));
  recordOutputs(release, await observeOutputs(root, scratch));
  if (!hasSamples(release)) await recordSamples(release, root, scratch);
  rmSync(scratch, { recursive: true });
}
process.exit();
