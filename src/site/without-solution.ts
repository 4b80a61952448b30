/** Removes the solution from the judge of a custom exercise, for a course that hides it. */
import type { Node } from "oxc-parser";
import { programOf } from "../kernel/language/index.ts";

const unwrapped = (node: Node): Node =>
  /^(?:TS|Parenthesized).*Expression$/.test(node.type) && "expression" in node
    ? unwrapped(node.expression as Node)
    : node;

/**
 * The source of `judge.ts` with only the title and the checks, so that a bundler drops whatever these do not use. Null if the solution
 * is anything but the module `solution.ts`, because the checks could then use it unseen.
 *
 * @param functions the names of the solution's functions.
 */
export function withoutSolution(source: string, functions: readonly string[]): string | null {
  const { body = [] } = programOf(source) ?? {};
  const exported = body.find((one) => one.type === "ExportDefaultDeclaration");
  const exercise = exported && unwrapped(exported.declaration);
  if (exercise?.type !== "ObjectExpression") return null;
  const fields = exercise.properties.flatMap((one) =>
    one.type === "Property" && one.key.type === "Identifier" ? { ...one, name: one.key.name } : [],
  );
  const solution = fields.find(({ name }) => name === "solution")?.value;
  const isOfModule = body.some(
    (one) =>
      one.type === "ImportDeclaration" &&
      one.source.value === "./solution.ts" &&
      one.specifiers.some(({ local }) => solution?.type === "Identifier" && local.name === solution.name),
  );
  if (!isOfModule || fields.length < exercise.properties.length) return null;
  const kept = fields
    .filter(({ name }) => name === "title" || name === "cases")
    .map(({ start, end }) => source.slice(start, end));
  const hidden = functions.map(
    (name) => `${JSON.stringify(name)}() { throw new Error("The solution is hidden."); }`,
  );
  return `${source.slice(0, exercise.start)}{ ${kept.join()}, solution: { ${hidden.join()} }, wrong: {} }${source.slice(exercise.end)}`;
}
