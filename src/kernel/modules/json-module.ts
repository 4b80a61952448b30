// Loaded lazily, when a cell imports JSON.
import { parse, type ParseError } from "jsonc-parser";
import { readModule } from "../../platform/files/read-sync.ts";
import { isRecord, findConflictMarker } from "../../text/index.ts";

/**
 * Compiles a JSON file to an ES module that exports the value as its default and each property by name.
 *
 * @throws SyntaxError
 */
export function jsonModule(path: string): string {
  const text = readModule(path).replace(/^\uFEFF/, "");
  const value = parseJsonc(text, path);
  const names = isRecord(value) ? Object.keys(value) : [];
  const exported = names
    .filter((name) => name !== "default" && name.isWellFormed())
    .map((name, index) => ({ local: `_${index}`, name: JSON.stringify(name) }));
  const lines = [
    `const value = JSON.parse(${JSON.stringify(JSON.stringify(value))});`,
    "export default value;",
  ];
  if (exported.length > 0) {
    lines.push(
      `const { ${exported.map(({ local, name }) => `${name}: ${local}`).join(", ")} } = value;`,
      `export { ${exported.map(({ local, name }) => `${local} as ${name}`).join(", ")} };`,
    );
  }
  return lines.join("\n");
}

/** Accepts comments and trailing commas, which TypeScript's own configuration files may contain. */
function parseJsonc(text: string, path: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    const errors: ParseError[] = [];
    const value: unknown = parse(text, errors, { allowTrailingComma: true });
    if (errors.length === 0) return value;
    (error as Error).message = `${path}: ${findConflictMarker(text)?.reason ?? (error as Error).message}`;
    throw error;
  }
}
