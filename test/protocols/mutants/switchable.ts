import { mutantsOf, replacements, type Mutant, type Node } from "../../judge/mutation/mutants.ts";

const isSpread = ({ type }: Node): boolean => type === "SpreadElement";

/** The exercises' operators, without those that mostly give type errors or a coarser form of another mutant. */
const typedReplacements: typeof replacements = (node, parent, textOf) => {
  const all = replacements(node, parent, textOf);
  const constants = parent.test === node && parent.type !== "SwitchCase" ? ["true", "false"] : [];
  switch (node.type) {
    case "LogicalExpression":
      return node.operator === "??" ? [] : [textOf(node.left), textOf(node.right)];
    case "BinaryExpression": {
      if (["+", "-"].includes(node.operator)) return [textOf(node.left)];
      const boundary = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" }[node.operator];
      return [
        // Dropping an operand of && or || already makes that operand constant.
        ...all.filter((text) => ["true", "false"].includes(text) && parent.type !== "LogicalExpression"),
        ...(boundary === undefined ? [] : [`${textOf(node.left)} ${boundary} ${textOf(node.right)}`]),
      ];
    }
    case "ObjectExpression":
      // `{ ...state, promised }` forgets one of its updates.
      return node.properties.slice(0, 1).some(isSpread) ? all.slice(2) : [];
    case "ArrayExpression":
      return all.slice(1);
    case "CallExpression":
      return all;
    default:
      return typeof node.value === "boolean" ? all : constants;
  }
};

export const typedMutantsOf = (source: string): readonly Mutant[] => mutantsOf(source, typedReplacements);

/** Puts all mutants into one source, each as `(isMutant(n) ? replacement : original)`, with n counting from `first`. */
export function withSwitches(source: string, mutants: readonly Mutant[], first: number): string {
  const characters = source.split("");
  // An expression comes before its parts in the list, so going backwards wraps the innermost first.
  for (const [index, { start, end, replacement }] of [...mutants.entries()].reverse()) {
    characters[start] = `(isMutant(${first + index}) ? (${replacement}) : ${characters[start]}`;
    characters[end - 1] += ")";
  }
  return characters.join("");
}
