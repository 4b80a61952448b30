import { fileURLToPath } from "node:url";
import type {
  Hover,
  Location,
  MarkupContent,
  SignatureHelp,
  SignatureInformation,
} from "vscode-languageserver-types";
import { readModule } from "../../platform/files/read-sync.ts";
import { withUnixLineEnds } from "../../platform/files/text.ts";
import { withCellLabels } from "./cell-diagnostics.ts";
import { withoutAlias } from "./completion.ts";
import { linesInFront } from "./notebook.ts";
import type { Draft, LanguageService } from "./service.ts";
import { withMembers } from "./type-members.ts";

/** Types and documentation at a position in the code. */
export interface Inspection {
  readonly markdown: string;
  readonly plain: string;
  readonly parts: InspectionParts;
}

/** The sections of an inspection as Markdown, for frontends that show only one of them. */
export interface InspectionParts {
  /** The signature of the enclosing call, with the current parameter. */
  readonly call?: string;
  /** The type and documentation of the name at the cursor. */
  readonly symbol?: string;
}

export interface InspectionOptions {
  /** Adds the location and the source of the declaration. */
  readonly withSource: boolean;
}

/** The maximum number of lines shown of a declaration. */
const shownLines = 20;

/** Describes the name at `cursor`, an offset in UTF-16 code units, and the enclosing call. */
export async function inspect(
  service: LanguageService,
  source: string,
  cursor: number,
  { withSource }: InspectionOptions,
): Promise<Inspection | undefined> {
  const parts = await service.withDraft(source, async (draft) => {
    const [hover, help, declaration] = await Promise.all([
      hoverAt(draft, source, cursor),
      draft.requestAt<SignatureHelp>("textDocument/signatureHelp", cursor),
      withSource ? declarationAt(draft, service, cursor) : undefined,
    ]);
    return [help ? formatSignature(help) : undefined, hover, declaration];
  });
  const [call, hover, declaration] = (parts ?? []).map(
    (part) => part && withoutAlias(withCellLabels(part, service)),
  );
  const symbol = hover && (await expandType(hover, service, source, cursor));
  const markdown = [call, symbol, declaration].filter(Boolean).join("\n\n");
  if (markdown === "") return undefined;
  const named = { ...(call ? { call } : {}), ...(symbol ? { symbol } : {}) };
  return { markdown, plain: plainText(markdown), parts: named };
}

/** The hover text at the cursor. The previous character is tried too, since the cursor may be just after a word. */
async function hoverAt(
  draft: Draft,
  source: string,
  cursor: number,
  verbosityLevel = 0,
): Promise<string | undefined> {
  const isAfterWord = cursor > 0 && !/^[\p{ID_Continue}$]/u.test(source.slice(cursor));
  const offsets = isAfterWord ? [cursor, cursor - 1] : [cursor];
  const hovers = await Promise.all(
    offsets.map(async (offset) => draft.requestAt<Hover>("textDocument/hover", offset, { verbosityLevel })),
  );
  return hovers
    .map((hover) => (hover?.contents as MarkupContent | undefined)?.value.trim())
    .find((text) => text !== undefined && text !== "" && !text.startsWith("```typescript\nany\n```"));
}

/** The declaration with which a hover text begins. */
const declarationPattern = /(?<=^```typescript\n)[^]*?(?=\n```)/;

/** If the hover text describes a type, adds its members. */
async function expandType(
  hover: string,
  service: LanguageService,
  source: string,
  cursor: number,
): Promise<string> {
  const declaration = declarationPattern.exec(hover)?.[0];
  if (declaration === undefined) return hover;
  const expanded = await withMembers(declaration, source, cursor, async (code, offset) => {
    const text = await service.withDraft(code, async (draft) => hoverAt(draft, code, offset, 1));
    return text && declarationPattern.exec(withoutAlias(withCellLabels(text, service)))?.[0];
  });
  return hover.replace(declarationPattern, () => expanded);
}

/** The signature that matches the arguments, with the documentation of the current parameter. */
function formatSignature({
  signatures,
  activeSignature,
  activeParameter,
}: SignatureHelp): string | undefined {
  const signature: SignatureInformation | undefined = signatures[activeSignature ?? 0];
  if (!signature) return undefined;
  const parameter = signature.parameters?.[signature.activeParameter ?? activeParameter ?? -1];
  const others = signatures.length > 1 ? [`(and ${signatures.length - 1} more)`] : [];
  return [
    `\`\`\`typescript\n${signature.label}\n\`\`\``,
    ...others,
    ...(parameter ? [`**${String(parameter.label)}** ${textOf(parameter.documentation)}`.trim()] : []),
    textOf(signature.documentation),
  ]
    .filter((line) => line !== "")
    .join("\n\n");
}

function textOf(documentation: string | MarkupContent | undefined): string {
  return typeof documentation === "object" ? documentation.value : (documentation ?? "");
}

async function declarationAt(
  draft: Draft,
  service: LanguageService,
  cursor: number,
): Promise<string | undefined> {
  const response = await draft.requestAt<Location | readonly Location[]>("textDocument/definition", cursor);
  const location = response === null || "uri" in response ? response : response[0];
  if (!location?.uri.startsWith("file:")) return undefined;
  const { start } = location.range;
  const path = fileURLToPath(location.uri);
  const slot = service.project.slotOf(path);
  if (slot === undefined) {
    // Compare only the file name, since the compiler writes drive letters in lower case and Node in upper case.
    if (path.includes(service.project.draft.name)) return undefined;
    const text = withUnixLineEnds(readModule(path));
    return quoteDeclaration(`${path}:${start.line + 1}`, text, start.line);
  }
  const cell = service.notebook.cellIn(slot);
  const line = start.line - linesInFront;
  return cell && quoteDeclaration(`${cell.label}:${line + 1}`, cell.source, line);
}

/** The lines of a declaration, up to the closing line with the same indentation. */
function quoteDeclaration(location: string, text: string, firstLine: number): string {
  const lines = text.split("\n").slice(firstLine, firstLine + shownLines);
  const indent = /^\s*/.exec(lines[0] ?? "")?.[0].length ?? 0;
  const last = lines.findIndex(
    (line, index) =>
      (index > 0 || /[;}]\s*$/.test(line)) && line.search(/\S/) === indent && /[;})\]]/.test(line),
  );
  const shown = last === -1 ? lines : lines.slice(0, last + 1);
  return `Declared at ${location}:\n\n\`\`\`typescript\n${shown.map((line) => line.slice(indent)).join("\n")}\n\`\`\``;
}

function plainText(markdown: string): string {
  return markdown
    .replaceAll(/^```.*\n?/gm, "")
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replaceAll(/\*\*|`/g, "")
    .replaceAll(/\n{3,}/g, "\n\n")
    .trim();
}
