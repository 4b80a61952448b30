import { withMembers } from "../../../../kernel/service/type-members.ts";
import { declarationsFile } from "../../../host/site-index.ts";
import { siteFile, solutionText } from "../storage.ts";
import {
  type TypeReply,
  type TypeRequest,
  type CodeInProgress,
  cellFiles,
  draft,
  type CellFiles,
} from "./cell-files.ts";
import ts from "typescript-6";
import type { Completions, Explanation, CompletionCandidate, TypeProblem } from "../../../host/kernel.ts";

/** The worker role that provides the language service: TypeScript itself, with the course's type declarations. */
const compiler = siteFile(declarationsFile).then(
  (text) => new Compiler(new Map(Object.entries(JSON.parse(text ?? "{}") as Record<string, string>))),
);

export const receive = (request: TypeRequest): void =>
  void handleRequest(request).then((answer) => postMessage({ id: request.id, answer } satisfies TypeReply));

async function handleRequest({ about, cursor, code, earlier }: TypeRequest): Promise<unknown> {
  const input = { code, earlier, solutions: await solutionsIn([...earlier, code]) };
  switch (about) {
    case "complete":
      return completions(await compiler, input, cursor);
    case "inspect":
      return explanation(await compiler, input, cursor);
    case "problems":
      return problems(await compiler, input);
  }
}

/** The sources of the learner's solutions that these cells import, by import path. */
async function solutionsIn(sources: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const paths = sources.flatMap((source) =>
    Array.from(source.matchAll(/["']\.\/(exercises\/([\w-]+)\/[\w-]+\.ts)["']/g)),
  );
  const solutions = new Map<string, string>();
  for (const [, path = "", slug = ""] of paths) solutions.set(path, (await solutionText(slug)) ?? "");
  return solutions;
}

/** Only lists up to this length get signatures, since each one needs a separate lookup. */
const maxSignatures = 6;

/** Whether a diagnostic is about an implicit `any`. As in the kernel, these are allowed in notebooks. */
const isImplicitAny = (code: number): boolean => code === 2683 || (code >= 7005 && code <= 7034);

function problems(compiler: Compiler, input: CodeInProgress): readonly TypeProblem[] {
  const { start, names } = compiler.open(input);
  const { service } = compiler;
  const found = [...service.getSyntacticDiagnostics(draft), ...service.getSemanticDiagnostics(draft)];
  return found.flatMap(({ category, code, start: at = 0, length = 0, messageText }) => {
    const from = at - start;
    if (category !== ts.DiagnosticCategory.Error || isImplicitAny(code)) return [];
    if (from < 0 || from > input.code.length) return [];
    const to = Math.min(from + length, input.code.length);
    const message = ts.flattenDiagnosticMessageText(messageText, "\n");
    // The compiler sees constants from earlier cells as imports, so correct its wording.
    const isConstant = names.get(input.code.slice(from, to)) === "constant";
    return [{ from, to, message: isConstant ? message.replace(/an import\.$/, "a constant.") : message }];
  });
}

function completions(compiler: Compiler, input: CodeInProgress, cursor: number): Completions | null {
  const { start } = compiler.open(input);
  const word = /#?[\p{ID_Continue}$]*$/u.exec(input.code.slice(0, cursor))?.[0] ?? "";
  const found = compiler.service.getCompletionsAtPosition(draft, start + cursor, {});
  const matching = (found?.entries ?? [])
    .filter(({ name }) => name.toLowerCase().startsWith(word.toLowerCase()))
    .toSorted((a, b) => a.sortText.localeCompare(b.sortText) || a.name.localeCompare(b.name));
  if (matching.length === 0) return null;
  const proposals = matching.map(({ name, kind, insertText = name }): CompletionCandidate => {
    const signature =
      matching.length > maxSignatures ? undefined : declarationOf(compiler, start + cursor, name);
    return { text: insertText, type: kinds[kind] ?? kind, signature };
  });
  // After a nullable value, a completion also replaces the dot with `?.`.
  const from = matching[0]?.replacementSpan?.start ?? start + cursor - word.length;
  return { proposals, start: from - start, end: cursor };
}

function declarationOf({ service }: Compiler, at: number, name: string): string | undefined {
  const details = service.getCompletionEntryDetails(draft, at, name, {}, undefined, {}, undefined);
  return details && withoutAlias(ts.displayPartsToString(details.displayParts));
}

/** Maps TypeScript's completion kinds to those that the kernel reports. */
const kinds: Readonly<Record<string, string>> = {
  const: "constant",
  let: "variable",
  var: "variable",
  "local var": "variable",
  parameter: "variable",
  alias: "variable",
  "local function": "function",
  type: "type-parameter",
};

async function explanation(
  compiler: Compiler,
  input: CodeInProgress,
  cursor: number,
): Promise<Explanation | null> {
  const { start } = compiler.open(input);
  const call = callAround(compiler, start + cursor);
  const symbol =
    (await nameAt(compiler, input, cursor)) ?? (await nameAt(compiler, input, Math.max(0, cursor - 1)));
  const whole = [call, symbol].filter((part) => part !== undefined).join("\n\n");
  return whole === "" ? null : { whole, call, symbol };
}

async function nameAt(compiler: Compiler, input: CodeInProgress, at: number): Promise<string | undefined> {
  const found = quickInfo(compiler, input, at, 0);
  if (!found || found.declaration === "any") return undefined;
  const declaration = await withMembers(found.declaration, input.code, at, (code, offset) =>
    Promise.resolve(quickInfo(compiler, { ...input, code }, offset, 1)?.declaration),
  );
  return inMarkdown(declaration, found.documentation);
}

/** TypeScript takes the `verbosityLevel` of its server's protocol here, but does not declare the parameter. */
interface ExpandingService {
  getQuickInfoAtPosition(
    file: string,
    at: number,
    maximumLength: undefined,
    verbosityLevel: number,
  ): ts.QuickInfo | undefined;
}

function quickInfo(compiler: Compiler, input: CodeInProgress, at: number, verbosityLevel: number) {
  const { start } = compiler.open(input);
  const service: ExpandingService = compiler.service;
  const found = service.getQuickInfoAtPosition(draft, start + at, undefined, verbosityLevel);
  return found && { ...found, declaration: withoutAlias(ts.displayPartsToString(found.displayParts)) };
}

/** Signature help for the enclosing call, with the current parameter. */
function callAround({ service }: Compiler, at: number): string | undefined {
  const help = service.getSignatureHelpItems(draft, at, undefined);
  const item = help?.items[help.selectedItemIndex];
  if (!help || !item) return undefined;
  const { prefixDisplayParts, separatorDisplayParts, suffixDisplayParts, parameters, documentation } = item;
  const text = ts.displayPartsToString;
  const list = parameters.map(({ displayParts }) => text(displayParts)).join(text(separatorDisplayParts));
  const label = `${text(prefixDisplayParts)}${list}${text(suffixDisplayParts)}`;
  const parameter = parameters[help.argumentIndex];
  const next = parameter && `**${parameter.name}** ${text(parameter.documentation)}`.trim();
  return [inMarkdown(label, []), next, text(documentation)].filter(Boolean).join("\n\n");
}

const inMarkdown = (declaration: string, documentation: ts.SymbolDisplayPart[] | undefined): string =>
  `\`\`\`typescript\n${declaration}\n\`\`\`\n\n${ts.displayPartsToString(documentation)}`.trim();

/** The compiler sees names from other cells as imports. This removes the resulting `(alias)` and `import` from its text. */
const withoutAlias = (text: string): string =>
  text.replaceAll("(alias) ", "").replaceAll(/\nimport [\p{ID_Continue}$]+$/gu, "");

const options: ts.CompilerOptions = {
  strict: true,
  useUnknownInCatchVariables: false,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  allowImportingTsExtensions: true,
  noEmit: true,
  skipLibCheck: true,
  types: [],
  paths: {
    paxoslab: ["/course/api/index.d.ts"],
    "paxoslab/*": ["/course/api/*.d.ts"],
  },
};

/** A TypeScript language service over virtual files: the course's declarations and the cells. */
class Compiler {
  readonly service: ts.LanguageService;
  readonly #declarations: ReadonlyMap<string, string>;
  readonly #snapshots = new Map<string, { readonly text: string; readonly version: number }>();
  #cells: CellFiles = { files: new Map(), start: 0, names: new Map() };

  /** @param declarations file contents by path. Those under `/library` are global. */
  constructor(declarations: ReadonlyMap<string, string>) {
    this.#declarations = declarations;
    const library = [...declarations.keys()].filter((path) => path.startsWith("/library/"));
    const read = (path: string): string | undefined =>
      this.#cells.files.get(path) ?? this.#declarations.get(path);
    this.service = ts.createLanguageService({
      getCompilationSettings: () => options,
      getScriptFileNames: () => [...library, draft],
      getScriptVersion: (path) => String(this.#snapshots.get(path)?.version ?? 0),
      getScriptSnapshot: (path) => {
        const text = read(path);
        return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
      },
      getCurrentDirectory: () => "/",
      getDefaultLibFileName: () => "/library/language.d.ts",
      fileExists: (path) => read(path) !== undefined,
      readFile: read,
    });
  }

  /** Updates the virtual files to match the code being edited. */
  open(input: CodeInProgress): CellFiles {
    this.#cells = cellFiles(input);
    for (const [path, text] of this.#cells.files) {
      const before = this.#snapshots.get(path);
      if (before?.text !== text) this.#snapshots.set(path, { text, version: (before?.version ?? 0) + 1 });
    }
    return this.#cells;
  }
}
