/** Compares the parameter lists of two versions of a function. */

import { typescript } from "./needed-cells.ts";

interface Parameter {
  readonly name: string;
  readonly isRequired: boolean;
}

/**
 * Whether calls that were written for one declaration pass the wrong arguments to another: it requires more of them, or
 * a parameter has moved. Renaming a parameter or adding an optional one breaks no call.
 */
export function breaksCalls(writtenFor: string, actual: string): boolean {
  const [before, now] = [parametersOf(writtenFor), parametersOf(actual)];
  if (!before || !now) return false;
  const required = (parameters: readonly Parameter[]): number =>
    parameters.filter(({ isRequired }) => isRequired).length;
  const hasMoved = ({ name }: Parameter, index: number): boolean =>
    now[index]?.name !== name && now.some((other) => other.name === name);
  return required(now) > required(before) || before.some(hasMoved);
}

const patterns = new Set(["VariableDefinition", "ObjectPattern", "ArrayPattern"]);

/** The parameters of `function f(…)` or `const f = (…) => …`, or undefined for any other statement. */
function parametersOf(statement: string): readonly Parameter[] | undefined {
  const declaration = typescript.parse(statement).topNode.firstChild;
  const list = (declaration?.getChild("ArrowFunction") ?? declaration)?.getChild("ParamList");
  if (!list) return undefined;
  const parameters: Parameter[] = [];
  for (let node = list.firstChild; node; node = node.nextSibling) {
    if (patterns.has(node.name))
      parameters.push({
        name: statement.slice(node.from, node.to),
        isRequired: node.prevSibling?.name !== "Spread",
      });
    else if (node.name === "Optional" || node.name === "Equals")
      parameters.push({ ...parameters.pop()!, isRequired: false });
  }
  return parameters;
}
