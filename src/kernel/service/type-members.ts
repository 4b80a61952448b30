/**
 * Adds the members of a type to its hover text, for both the kernel's compiler and the browser's. The compiler does the
 * expanding; this file asks for the inherited fields too, and keeps the result short.
 */
import { truncateToFit } from "../../text/index.ts";

/** Returns the compiler's hover text for an offset in the code, with the types in it expanded by one level. */
export type Expand = (code: string, offset: number) => Promise<string | undefined>;

const maxLines = 12;
const maxLineLength = 160;
/** The limit for a type that is not listed line by line. */
const maxLength = 400;

/**
 * @param declaration the compiler's ordinary hover text for `offset`, such as `interface Ballot`. It is returned unchanged
 * unless it declares an interface or a type alias.
 */
export async function withMembers(
  declaration: string,
  code: string,
  offset: number,
  expand: Expand,
): Promise<string> {
  const kind = /^(interface|type) /.exec(declaration)?.[1];
  const expanded = kind && (await expand(code, offset));
  if (!expanded) return declaration;
  const plain = compact(declaration);
  if (kind === "type") return describeAlias(plain, compact(expanded));

  const own = splitOutside(compact(expanded), " ");
  const ownFields = fieldsOf(own.at(-1));
  // The compiler does not expand the interfaces of the standard library.
  if (!ownFields) return declaration;
  const all = fieldsOf(await expandAlias(plain, code, offset, expand));
  // The alias is at the top level, where the name of a local interface means nothing or something else.
  const isSameType = all && ownFields.slice(0, 1).every((field) => all.map(nameOf).includes(nameOf(field)));
  return isSameType ? block(plain, all) : block(own.slice(0, -1).join(" "), ownFields);
}

/** Expands an alias of the interface at `offset`. Unlike the interface itself, the alias lists the inherited fields. */
async function expandAlias(header: string, code: string, offset: number, expand: Expand): Promise<string> {
  const name = [...code.matchAll(/[\p{ID_Continue}$]+(?:\.[\p{ID_Continue}$]+)*/gu)].findLast(
    ({ index }) => index <= offset,
  )?.[0];
  const parameters = /<(.*)>$/.exec(header)?.[1];
  // Constraints and defaults are left out, because they may mention types that the code has not imported.
  const names =
    parameters && splitOutside(parameters, ", ").map((one) => /(?:(?:const|in|out) )*(\S+)/.exec(one)?.[1]);
  const list = names ? `<${names.join(", ")}>` : "";
  const expanded = await expand(`type __Members${list} = ${name}${list};\n${code}`, "type ".length);
  return definitionOf(compact(expanded ?? ""));
}

function describeAlias(plain: string, expanded: string): string {
  const [header = ""] = splitOutside(plain, " = ");
  const definition = definitionOf(plain);
  if (definition === "") return plain;
  const fields = fieldsOf(definition);
  if (fields) return block(`${header} =`, fields);
  const full = definitionOf(expanded);
  const count = membersOf(full).length;
  // The names of a large union's members say more than the fields of its first few.
  const fits = count <= maxLines && !/\.\.\.(?![\w$[])/.test(full);
  const shown = fits && (count > 1 || full.startsWith("{")) ? full : definition;
  const expandedFields = fieldsOf(shown);
  if (expandedFields) return block(`${header} =`, expandedFields);
  const members = membersOf(shown);
  if (members.length === 1 || !shown.includes("{")) return `${header} = ${truncateToFit(shown, maxLength)}`;
  return `${header} =\n${lines(members.map((member) => `| ${member}`))}`;
}

const definitionOf = (alias: string): string => splitOutside(alias, " = ").slice(1).join(" = ");

/** The members of a union. In a function or a conditional type, a `|` belongs to only a part of the type. */
const membersOf = (type: string): readonly string[] =>
  splitOutside(type, " ").some((word) => word === "=>" || word === "?") ? [type] : splitOutside(type, " | ");

/** The fields of an object type, or undefined for any other type. */
function fieldsOf(type = ""): readonly string[] | undefined {
  if (!type.startsWith("{") || splitOutside(type, " ").length > 1 || !type.endsWith("}")) return undefined;
  return splitOutside(type.slice(1, -1).trim(), "; ").filter((field) => field !== "");
}

const nameOf = (field: string): string => field.replace(/[?:(<].*/, "");

const block = (header: string, fields: readonly string[]): string =>
  fields.length === 0 ? `${header} {}` : `${header} {\n${lines(fields.map((field) => `${field};`))}\n}`;

function lines(items: readonly string[]): string {
  const shown = items.length > maxLines ? [...items.slice(0, maxLines - 1), "// …"] : items;
  return shown.map((item) => `  ${truncateToFit(item, maxLineLength)}`).join("\n");
}

/** Puts a declaration on one line. As in the API reference, `readonly` is left out before a field. */
const compact = (declaration: string): string =>
  declaration
    .replaceAll(/^\s+readonly /gm, " ")
    .replaceAll(/\s*\n\s*/g, " ")
    .replaceAll("; }", " }");

/** Splits a type at the separators that are outside of all brackets and strings. */
function splitOutside(text: string, separator: string): readonly string[] {
  const masked = text.replaceAll(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|=>/g, ({ length }) =>
    "_".repeat(length),
  );
  const parts: string[] = [];
  let [depth, start] = [0, 0];
  for (let index = 0; index < masked.length; index += 1) {
    if ("<({[".includes(masked.charAt(index))) depth += 1;
    else if (">)}]".includes(masked.charAt(index))) depth -= 1;
    else if (depth === 0 && masked.startsWith(separator, index)) {
      parts.push(text.slice(start, index));
      start = index + separator.length;
    }
  }
  return [...parts, text.slice(start)];
}
