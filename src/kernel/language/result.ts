import type { Directive, ExpressionStatement, Statement } from "oxc-parser";

/**
 * The expression statements whose value becomes the result of a cell that ends in this statement: the last one of each
 * branch. A loop has no result, because the value of its last iteration is rarely wanted.
 */
export function resultStatements(
  statement: Statement | Directive | null | undefined,
): readonly (ExpressionStatement | Directive)[] {
  if (statement?.type === "ExpressionStatement") return [statement];
  if (statement?.type === "BlockStatement")
    return resultStatements(statement.body.findLast(({ type }) => type !== "EmptyStatement"));
  if (statement?.type === "IfStatement")
    return [statement.consequent, statement.alternate].flatMap(resultStatements);
  if (statement?.type === "TryStatement")
    return [statement.block, statement.handler?.body].flatMap(resultStatements);
  if (statement?.type !== "SwitchStatement") return [];
  return statement.cases.flatMap(({ consequent }, index, cases) => {
    const [only] = consequent;
    const body = consequent.length === 1 && only?.type === "BlockStatement" ? only.body : consequent;
    if (body.at(-1)?.type === "BreakStatement") return resultStatements(body.at(-2));
    // Any other case falls through to the next one.
    return index === cases.length - 1 ? resultStatements(body.at(-1)) : [];
  });
}
