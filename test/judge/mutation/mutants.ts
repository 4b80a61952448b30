/** Generates mutants of a source text, with the operators of Stryker (stryker-mutator.io, "Supported mutators") and off-by-one errors. */
import { parseSync } from "oxc-parser";

export interface Mutant {
  /** `onPrepare: a < 0 → a <= 0`. It has no line number, so it survives edits elsewhere in the file. */
  readonly id: string;
  readonly text: string;
  /** `text` is the source with `replacement` in place of the characters from `start` up to `end`. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
  /** The name of the enclosing top-level declaration. */
  readonly owner: string;
}

/** The fields of ESTree nodes that the operators read. Each node has only those of its type. */
export interface Node
  extends
    Readonly<Record<"left" | "right" | "test" | "argument" | "callee" | "object" | "property", Node>>,
    Readonly<Record<"elements" | "properties" | "body" | "arguments", readonly Node[]>> {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly operator: string;
  readonly optional: boolean;
  readonly computed: boolean;
  readonly name?: string;
  readonly id?: Node | null;
  readonly value?: unknown;
  readonly regex?: { readonly pattern: string; readonly flags: string };
}

const operators: Readonly<Record<string, readonly string[]>> = {
  "+": ["-"],
  "-": ["+"],
  "*": ["/"],
  "/": ["*"],
  "%": ["*"],
  "**": ["*"],
  "<": ["<=", ">="],
  "<=": ["<", ">"],
  ">": [">=", "<="],
  ">=": [">", "<"],
  "===": ["!=="],
  "!==": ["==="],
  "&&": ["||"],
  "||": ["&&"],
  "??": ["&&", "||"],
  "+=": ["-="],
  "-=": ["+="],
  "*=": ["/="],
  "/=": ["*="],
  "??=": ["&&="],
  "++": ["--"],
  "--": ["++"],
};

const opposites: Readonly<Record<string, string>> = {
  every: "some",
  some: "every",
  min: "max",
  max: "min",
  floor: "ceil",
  ceil: "floor",
  find: "findLast",
  findLast: "find",
  findIndex: "findLastIndex",
  findLastIndex: "findIndex",
  startsWith: "endsWith",
  endsWith: "startsWith",
};

/** Calls that can be dropped without changing the type of their receiver. */
const removable = new Set([
  "filter",
  "slice",
  "sort",
  "toSorted",
  "reverse",
  "toReversed",
  "trim",
  "substring",
]);

const comparisons = new Set(["<", "<=", ">", ">=", "===", "!==", "&&", "||"]);

/** What may take the place of a node. */
export function replacements(node: Node, parent: Node, textOf: (node: Node) => string): readonly string[] {
  const without = (items: readonly Node[], open: string, close: string): readonly string[] =>
    items.map(
      (item) =>
        `${open}${items
          .filter((one) => one !== item)
          .map(textOf)
          .join(", ")}${close}`,
    );
  const isCondition =
    parent.test === node || (node.type !== "UnaryExpression" && comparisons.has(node.operator));
  const constants = isCondition ? ["true", "false"] : [];
  const others = (): readonly string[] => {
    switch (node.type) {
      case "BinaryExpression":
      case "LogicalExpression":
      case "AssignmentExpression": {
        const swapped = (operators[node.operator] ?? []).map((other) =>
          node.type === "LogicalExpression"
            ? `((${textOf(node.left)}) ${other} (${textOf(node.right)}))`
            : `${textOf(node.left)} ${other} ${textOf(node.right)}`,
        );
        return node.type === "LogicalExpression"
          ? [...swapped, textOf(node.left), textOf(node.right)]
          : swapped;
      }
      case "UpdateExpression":
        return [textOf(node).replace(node.operator, operators[node.operator]![0]!)];
      case "UnaryExpression":
        return ["!", "-"].includes(node.operator) ? [textOf(node.argument)] : [];
      case "Literal":
        return literals(node);
      case "ArrayExpression":
        return node.elements.length === 0 ? [`["mutant"]`] : ["[]", ...without(node.elements, "[", "]")];
      case "ObjectExpression":
        return node.properties.length === 0 ? [] : ["({})", ...without(node.properties, "({ ", " })")];
      case "BlockStatement":
        return node.body.length === 0 ? [] : ["{}"];
      case "ExpressionStatement":
        return [";"];
      case "MemberExpression":
        return node.optional
          ? [
              `${textOf(node.object)}${node.computed ? `[${textOf(node.property)}]` : `.${textOf(node.property)}`}`,
            ]
          : [];
      case "CallExpression": {
        const { object, property } = node.callee;
        const name: string = property?.name ?? "";
        if (removable.has(name)) return [textOf(object)];
        return Object.hasOwn(opposites, name)
          ? [`${textOf(object)}.${opposites[name]}(${node.arguments.map(textOf).join(", ")})`]
          : [];
      }
      default:
        return [];
    }
  };
  return [...constants, ...others()];
}

function literals({ value, regex }: Node): readonly string[] {
  if (regex !== undefined) {
    const { pattern, flags } = regex;
    return [...pattern.matchAll(/^\^|\$$|\\[dsw]|(?<![\\(])[+*?]/g)].map(({ 0: token, index }) => {
      const other = token.length === 2 ? token.toUpperCase() : "";
      return `/${pattern.slice(0, index)}${other}${pattern.slice(index + token.length)}/${flags}`;
    });
  }
  if (typeof value === "boolean") return [String(!value)];
  if (typeof value === "number") return [String(value + 1), `(${value - 1})`];
  return typeof value === "string" ? [value === "" ? `"mutant"` : `""`] : [];
}

const isNode = (value: unknown): value is Node =>
  typeof value === "object" && value !== null && "type" in value;

/** Types and imports do not run. */
const isRunTime = ({ type }: Node): boolean =>
  type !== "ImportDeclaration" && (!type.startsWith("TS") || type.endsWith("Expression"));

const brief = (text: string): string => {
  const line = text.replaceAll(/\/\/.*/g, "").replaceAll(/\s+/g, " ");
  return line.length > 100 ? `${line.slice(0, 60)}…${line.slice(-35)}` : line;
};

export function mutantsOf(source: string, replacementsOf = replacements): readonly Mutant[] {
  const { program } = parseSync("solution.ts", source, { lang: "ts", sourceType: "module" });
  const textOf = ({ start, end }: Node): string => source.slice(start, end);
  const mutants: Mutant[] = [];
  const ids = new Map<string, number>();
  const texts = new Set([source]);
  const visit = (node: Node, parent: Node, owner: string): void => {
    for (const replacement of replacementsOf(node, parent, textOf)) {
      const text = source.slice(0, node.start) + replacement + source.slice(node.end);
      if (texts.has(text)) continue;
      texts.add(text);
      const id = `${owner}: ${brief(textOf(node))} → ${brief(replacement)}`;
      const nth = (ids.get(id) ?? 0) + 1;
      ids.set(id, nth);
      const { start, end } = node;
      mutants.push({ id: nth === 1 ? id : `${id} #${nth}`, text, start, end, replacement, owner });
    }
    const name: string = owner === "" ? (node.id?.name ?? "") : owner;
    for (const child of Object.values(node).flat().filter(isNode).filter(isRunTime)) visit(child, node, name);
  };
  const root = program as unknown as Node;
  visit(root, root, "");
  return mutants;
}
