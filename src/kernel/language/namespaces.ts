import type { MagicString } from "magic-string";
import type { Program } from "oxc-parser";
import { kernelGlobal } from "../worker/protocol.ts";
import { withoutExport } from "./declarations.ts";

/**
 * Lets a namespace continue one of an earlier cell. A namespace compiles to `let N; (function (N) { … })(N || (N = {}))`,
 * in which this replaces the empty object by the one that the kernel keeps for that name.
 *
 * @returns the names of the cell's namespaces.
 */
export function continueNamespaces(script: MagicString, { body }: Program): readonly string[] {
  const statements = body.map(withoutExport);
  const uninitialised = statements
    .flatMap((node) => (node.type === "VariableDeclaration" ? node.declarations : []))
    .flatMap(({ id, init }) => (!init && id.type === "Identifier" ? id.name : []));
  const names = new Set<string>();
  for (const node of statements) {
    if (node.type !== "ExpressionStatement" || node.expression.type !== "CallExpression") continue;
    const [argument] = node.expression.arguments;
    if (!argument) continue;
    const text = script.original.slice(argument.start, argument.end);
    const name = uninitialised.find((candidate) => text === `${candidate} || (${candidate} = {})`);
    if (name === undefined) continue;
    script.overwrite(
      argument.end - "{})".length,
      argument.end - ")".length,
      `${kernelGlobal}.namespace("${name}")`,
    );
    names.add(name);
  }
  return [...names];
}
