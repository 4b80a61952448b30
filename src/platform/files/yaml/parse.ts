import { isScalar, visit, type Document, type ParseOptions, type SchemaOptions } from "yaml";
import { parseYamlDocument } from "./document.ts";
import { findConflictMarker } from "../../../text/index.ts";

/**
 * Parses handwritten YAML, or JSON.
 *
 * @throws RangeError with a message that says what is wrong and how to fix it.
 */
export function parseYaml(text: string, options: ParseOptions & SchemaOptions = {}): unknown {
  // Tolerate pasted text: no-break spaces from web pages and word processors, Markdown code fences from chats, and the
  // bare carriage returns of old Mac programs.
  const plain = text
    .replaceAll(/\r\n?/g, "\n")
    .replaceAll("\u00A0", " ")
    .replaceAll(/^```.*$/gm, "");
  const document = parseYamlDocument(plain, options);
  const [error] = document.errors;
  if (error !== undefined) {
    const conflict = findConflictMarker(plain);
    if (conflict) throw new RangeError(`It cannot be read: ${conflict.reason}.`);
    const line = error.linePos?.[0].line ?? 0;
    const quoted = needsQuotes.has(error.code) ? quoteValue(plain.split("\n")[line - 1] ?? "") : null;
    throw new RangeError(
      quoted === null
        ? error.message.split("\n")[0]!.replace(/:$/, ".")
        : `Line ${line}: put the text in quotes: ${quoted}`,
    );
  }
  rejectUnquotedCommas(document, plain);
  try {
    return document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    const line = lineOfBrokenAlias(document, plain);
    if (line !== null) {
      const quoted = quoteValue(plain.split("\n")[line - 1]!);
      const advice =
        quoted === null ? "a string that begins with * needs quotes." : `put the text in quotes: ${quoted}`;
      throw new RangeError(`Line ${line}: ${advice}`, { cause: error });
    }
    throw new RangeError(`It cannot be read: ${(error as Error).message}.`, { cause: error });
  }
}

/** The parser's error codes for an unquoted string that contains a colon or begins with a character such as `@`. */
const needsQuotes: ReadonlySet<string> = new Set([
  "BLOCK_AS_IMPLICIT_KEY",
  "BAD_SCALAR_START",
  "UNEXPECTED_TOKEN",
]);

/**
 * Rewrites a line such as `because: oral exam: explained it` with its value in quotes. Returns null unless the line is
 * a `key: value` pair.
 */
function quoteValue(line: string): string | null {
  const [, key, value] = /^[\s-]*([\w-]+): +([^"'{[|>].*?)\s*$/.exec(line) ?? [];
  return key === undefined || value === undefined ? null : `${key}: ${JSON.stringify(value)}`;
}

/**
 * Finds the line of the first alias that has no anchor, or returns null. YAML reads emphasis such as `*Welcome*` as an
 * alias.
 */
function lineOfBrokenAlias(document: Document, text: string): number | null {
  let line: number | null = null;
  const anchors = new Set<string | undefined>();
  visit(document, {
    Value: (_, { anchor }) => void anchors.add(anchor),
    Alias(_, alias) {
      if (anchors.has(alias.source)) return undefined;
      line = text.slice(0, alias.range?.[0] ?? 0).split("\n").length;
      return visit.BREAK;
    },
  });
  return line;
}

/**
 * Rejects unquoted commas in flow mappings, where a comma starts another key: `{ points: 12,5 }` has the keys `points`
 * and `5`.
 */
function rejectUnquotedCommas(document: Document, text: string): void {
  visit(document, {
    Map(_, { flow, items }) {
      if (flow !== true) return;
      for (const [index, { key, value }] of items.entries()) {
        const before = items[index - 1]?.value;
        if (value !== null || !isScalar(key) || !isScalar(before)) continue;
        const written = text.slice(before.range![0], key.range![1]);
        const line = text.slice(0, key.range![0]).split("\n").length;
        throw new RangeError(
          /^[+-]?\d+,\d+%?$/.test(written)
            ? `Line ${line}: ${written} has a comma; write ${written.replace(",", ".")}.`
            : `Line ${line}: a string that contains a comma needs quotes: ${JSON.stringify(written)}`,
        );
      }
    },
  });
}
