import { MagicString } from "magic-string";
import type { Class, Node } from "oxc-parser";
import { programOf } from "./parse.ts";
import { childrenOf } from "./walk.ts";

/**
 * Turns each `#count` into an ordinary property of that name, which a model checker can copy. Every line keeps its number.
 *
 * @returns the source itself if it has a syntax error, which whoever runs it will report.
 */
export function withoutPrivateNames(source: string, lang: "ts" | "js"): string {
  const program = programOf(source, lang);
  if (program === undefined) return source;
  const script = new MagicString(source);
  const visit = (node: Node, keys: ReadonlyMap<string, string>): void => {
    if (node.type === "PrivateIdentifier") {
      const key = keys.get(node.name);
      if (key !== undefined) script.overwrite(node.start, node.end, key);
      return;
    }
    if (node.type === "MemberExpression" && node.property.type === "PrivateIdentifier") {
      const { object, property, optional } = node;
      const key = keys.get(property.name);
      if (key === undefined) return;
      if (!optional) script.remove(...dotBetween(source, object.end, property.start));
      script.overwrite(property.start, property.end, `[${key}]`);
      return visit(object, keys);
    }
    const isClass = node.type === "ClassDeclaration" || node.type === "ClassExpression";
    for (const child of childrenOf(node))
      visit(child, isClass && child === node.body ? new Map([...keys, ...keysOf(node)]) : keys);
  };
  visit(program, new Map());
  return script.toString();
}

/** A subclass may declare a private name of its superclass again, so its keys include its own name. */
function keysOf({ id, superClass, body, start }: Class): readonly (readonly [name: string, key: string])[] {
  const isFirst = superClass === null || (superClass.type === "Identifier" && superClass.name === "Process");
  const owner = isFirst ? "" : ` of ${id?.name ?? `the class at ${start}`}`;
  return body.body.flatMap((member) =>
    "key" in member && member.key.type === "PrivateIdentifier"
      ? [[member.key.name, JSON.stringify(`#${member.key.name}${owner}`)] as const]
      : [],
  );
}

/** Only spaces, comments and parentheses can surround the dot. */
function dotBetween(source: string, start: number, end: number): readonly [start: number, end: number] {
  const between = source
    .slice(start, end)
    .replaceAll(/\/\/.*|\/\*[^]*?\*\//g, ({ length }) => " ".repeat(length));
  const dot = start + between.indexOf(".");
  return [dot, dot + 1];
}
